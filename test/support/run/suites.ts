// The suites of `npm run test:full`, in the order they run. Short suites come first, because `.ci/run` stops at a failure.
import type { Need } from './needs.ts';
import type { Tag } from './tags.ts';

interface Suite {
	/** The suite doesn't run unless all of these are available. */
	needs: readonly Need[];
	/** The tags that the suite's tests use. If a tag's need is missing, only those tests are left out. */
	tags?: readonly Tag[];
	/** Describes the suite in the list of what wasn't run. */
	title?: string;
	/** The options that select the suite's files, if Vitest runs it. */
	vitest?: readonly string[];
	/** The arguments of `npm run lab`, if the suite runs on real engines. */
	inLab?: readonly string[];
	/** An earlier suite to run in parallel with, because this one only uses one core. */
	startsWith?: string;
	/** True if `.ci/run` leaves the suite out. Such a suite has no test files, or only those of `npm test`. */
	isOnlyInFull?: true;
}

/** Node's arguments for one run of Vitest. */
export const VITEST = ['node_modules/vitest/vitest.mjs', 'run'];
/** The Vitest projects of `npm test`. */
export const QUICK_PROJECTS = { inNode: '--project=quick', inBrowser: '--project=page' };

export const IN_BROWSERS = '--config=test/browser/vitest.config.ts';

export const SUITES: Readonly<Record<string, Suite>> = {
	quick: { needs: ['site'], tags: ['git', 'unix', 'gnu'], vitest: [QUICK_PROJECTS.inNode], isOnlyInFull: true },
	'browser-main': { needs: ['browser', 'site'], vitest: [IN_BROWSERS, '--project=main'], isOnlyInFull: true },
	'client-28': {
		title: 'the comparison with the real client 28.2',
		needs: ['tools', 'docker-28'],
		vitest: ['--project=client-28']
	},
	public: {
		title: "the comparisons with etcd's Raft scripts and Docker's API description",
		needs: ['public-data'],
		vitest: ['--project=public']
	},
	shared: {
		title: "the comparisons with SwarmKit, docker/cli, classic Swarm, the official images and the page's design",
		needs: ['shared'],
		vitest: ['--project=shared']
	},
	package: { needs: ['browser', 'git', 'site'], startsWith: 'client-28' },
	long: {
		needs: ['git', 'gnu', 'tools', 'docker-client', 'site'],
		tags: ['docker-29', 'actionlint'],
		vitest: ['--project=long']
	},
	browser: {
		needs: ['browser', 'all-browsers', 'chinese-font', 'gnu', 'tools', 'docker-client', 'site'],
		vitest: [IN_BROWSERS, '--project=others']
	},
	'browser-lessons': { needs: ['browser', 'chinese-font', 'site'], vitest: [IN_BROWSERS, '--project=alone'] },
	'package-from-git': { needs: ['browser', 'git'], isOnlyInFull: true },
	lab: { needs: [], inLab: ['lessons/deep-dive-services'], isOnlyInFull: true },
	'lab-connect': { needs: ['site'], inLab: ['test/real/lab/checks/connect-page.ts'], isOnlyInFull: true },
	'lab-import': { needs: [], inLab: ['test/real/lab/checks/imported-swarm.ts'], isOnlyInFull: true },
	'lab-export': { needs: [], inLab: ['test/real/lab/checks/exported-scripts.ts'], isOnlyInFull: true },
	'lab-firewall': { needs: [], inLab: ['test/real/lab/checks/firewall/scan.ts'], isOnlyInFull: true },
	'lab-shop': {
		needs: ['docker-29'],
		inLab: ['test/real/lab/checks/shop/play.ts', 'test/output/shop.json', 'lessons/ship-stack'],
		isOnlyInFull: true
	}
};
