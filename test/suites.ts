// The suites of `npm run test:full`, in the order they run.

/** What a suite can't run without. Most are named after the script in harness/install that finds them. */
export const NEEDS = {
	'docker-client': 'a docker client and python3',
	'docker-28': 'the docker client 28.2 on the PATH',
	'docker-29': 'the docker client 29, which micromamba installs',
	chromium: 'Chromium',
	'firefox-webkit': 'Firefox and WebKitGTK',
	shared: "other projects' test data in ../shared (docs/test-data.md)",
	site: 'a build of the site'
};
export type Need = keyof typeof NEEDS;

interface Suite {
	needs: readonly Need[];
	/** The options that choose its files, if Vitest runs it. */
	vitest?: readonly string[];
	/** What it runs in the lab: lessons, or a script with its arguments. */
	inLab?: readonly string[];
	/** An earlier suite that it runs next to, because it would leave a core idle by itself. */
	startsWith?: string;
	/** `.ci/run` leaves it out. It has no test files of its own, or only those of `npm test`. */
	isOnlyInFull?: true;
}

const IN_BROWSERS = '--config=test/browser/vitest.config.ts';

export const SUITES: Readonly<Record<string, Suite>> = {
	quick: { needs: ['site'], vitest: ['--project=quick'], isOnlyInFull: true },
	'browser-main': { needs: ['chromium', 'site'], vitest: [IN_BROWSERS, '--project=main'], isOnlyInFull: true },
	long: { needs: ['docker-client', 'docker-29', 'site'], vitest: ['--project=long'] },
	'client-28': { needs: ['docker-client', 'docker-28'], vitest: ['--project=client-28'], startsWith: 'long' },
	shared: { needs: ['shared'], vitest: ['--project=shared'] },
	browser: {
		needs: ['chromium', 'firefox-webkit', 'docker-client', 'site'],
		vitest: [IN_BROWSERS, '--project=others']
	},
	'browser-lessons': { needs: ['chromium', 'site'], vitest: [IN_BROWSERS, '--project=alone'] },
	package: { needs: ['chromium', 'site'], startsWith: 'shared' },
	'package-from-git': { needs: ['chromium'], isOnlyInFull: true },
	lab: { needs: [], inLab: ['lessons/deep-dive-services'], isOnlyInFull: true },
	'lab-connect': { needs: ['site'], inLab: ['test/cli/real/connect-page.ts'], isOnlyInFull: true },
	'lab-import': { needs: [], inLab: ['test/cli/real/imported-swarm.ts'], isOnlyInFull: true },
	'lab-export': { needs: [], inLab: ['test/cli/real/exported-scripts.ts'], isOnlyInFull: true },
	'lab-firewall': { needs: [], inLab: ['test/cli/real/firewall/scan.ts'], isOnlyInFull: true },
	'lab-shop': {
		needs: ['docker-29'],
		inLab: ['test/cli/real/shop/play.ts', 'test/output/shop.json', 'lessons/ship-stack'],
		isOnlyInFull: true
	}
};
