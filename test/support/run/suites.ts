// The suites, in the order they run. test/README.md describes them.
import type { Need } from './needs.ts';
import type { Gap } from './not-run.ts';
import { TAGS, withoutTags, type Tag } from './tags.ts';

interface Suite {
	/** The suite doesn't run unless all of these are available. */
	needs: readonly Need[];
	/** The tags that the suite's tests use. If a tag's need is missing, only those tests are left out. */
	tags?: readonly Tag[];
	/** Vitest's configuration file and projects, if Vitest runs the suite. */
	vitest?: { config: string; projects: readonly string[] };
}

/** Node's arguments for one run of Vitest. */
export const VITEST = ['node_modules/vitest/vitest.mjs', 'run'];
export const BROWSER_CONFIG = 'test/browser/vitest.config.ts';

export type SuiteName = 'quick' | 'package' | 'long' | 'browser' | 'lab';

export const SUITES: Readonly<Record<SuiteName, Suite>> = {
	quick: {
		needs: ['site'],
		tags: ['git', 'unix', 'gnu'],
		vitest: { config: 'vitest.config.ts', projects: ['quick', 'page'] }
	},
	package: { needs: ['browser', 'git', 'site'] },
	long: {
		needs: ['git', 'gnu', 'tools', 'docker-client', 'site'],
		tags: ['docker-28', 'docker-29', 'actionlint'],
		vitest: { config: 'vitest.config.ts', projects: ['long', 'public', 'shared'] }
	},
	browser: {
		needs: ['browser', 'all-browsers', 'chinese-font', 'gnu', 'tools', 'docker-client', 'site'],
		vitest: { config: BROWSER_CONFIG, projects: ['others', 'alone'] }
	},
	lab: { needs: ['docker-29', 'site'] }
};

/** The Vitest projects that need more than the rest of their suite. If that's missing, only they are left out. */
const PROJECT_NEEDS: Readonly<Record<string, Gap>> = {
	page: { tests: 'the lesson in a browser', need: 'browser' },
	public: { tests: "the comparisons with etcd's Raft scripts and Docker's API description", need: 'public-data' },
	shared: {
		tests: "the comparisons with SwarmKit, docker/cli, classic Swarm, the official images and the page's design",
		need: 'shared'
	}
};

/** What the suite `lab` runs on real engines, as arguments of `npm run lab`. */
export const LAB_CHECKS: readonly (readonly string[])[] = [
	['lessons/deep-dive-services'],
	['test/real/lab/checks/connect-page.ts'],
	['test/real/lab/checks/imported-swarm.ts'],
	['test/real/lab/checks/exported-scripts.ts'],
	['test/real/lab/checks/firewall/scan.ts'],
	['test/real/lab/checks/shop/play.ts', 'test/output/shop.json', 'lessons/ship-stack']
];

/** Returns everything that a suite needs, each with the tests that need it. */
export function needsOf(name: SuiteName): Gap[] {
	const { needs, tags = [], vitest } = SUITES[name];
	return [
		...needs.map((need) => ({ tests: `the suite ${name}`, need })),
		...tags.map((need) => ({ tests: TAGS[need], need })),
		...(vitest?.projects ?? []).flatMap((project) => PROJECT_NEEDS[project] ?? [])
	];
}

/** Returns Vitest's options for those tests of a suite that can run without the missing needs. */
export function vitestOptions(name: SuiteName, missing: ReadonlySet<Need>): string[] {
	const { tags = [], vitest } = SUITES[name];
	const projects = vitest!.projects.filter((project) => {
		const gap = PROJECT_NEEDS[project];
		return !gap || !missing.has(gap.need);
	});
	return [
		`--config=${vitest!.config}`,
		...projects.map((project) => `--project=${project}`),
		...withoutTags(tags.filter((tag) => missing.has(tag)))
	];
}
