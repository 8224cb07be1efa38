/** Names of the sandbox's example stacks. Their files are in example-stacks.ts, which is loaded on demand. */
export const EXAMPLE_NAMES = ['website', 'wordpress', 'voting', 'traefik'] as const;
export type ExampleName = (typeof EXAMPLE_NAMES)[number];
