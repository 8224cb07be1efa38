/** The stacks that the sandbox suggests. Their files are in examples.ts, which is loaded when somebody chooses one. */
export const EXAMPLE_NAMES = ['website', 'wordpress', 'voting', 'traefik'] as const;
export type ExampleName = (typeof EXAMPLE_NAMES)[number];
