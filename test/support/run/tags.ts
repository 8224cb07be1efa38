import type { Need } from './needs.ts';

/** Vitest tags for tests that need more than the rest of their suite. Each is named after a need, and describes its tests. */
export const TAGS = {
	git: 'the tests that run git',
	unix: 'the tests of Unix sockets, file modes and symbolic links',
	gnu: 'the tests that run our shell scripts',
	'docker-28': 'the comparisons with the real client 28.2',
	'docker-29': 'the comparisons with the real client 29',
	actionlint: "the check of GitHub's workflows"
} satisfies Partial<Record<Need, string>>;
export type Tag = keyof typeof TAGS;

/** The tags as Vitest's configuration defines them. */
export const ALL_TAGS = Object.entries(TAGS).map(([name, description]) => ({ name, description }));

/** Returns the Vitest options that skip all tests with any of these tags. */
export const withoutTags = (tags: readonly Tag[]): string[] => tags.map((tag) => `--tags-filter=!${tag}`);
