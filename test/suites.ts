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
	isLeftToGitHub?: true;
}

const IN_BROWSERS = '--config=test/browser/vitest.config.ts';

export const SUITES: Readonly<Record<string, Suite>> = {
	long: { needs: ['docker-client', 'docker-29', 'site'], vitest: ['--project=long'] },
	'client-28': { needs: ['docker-client', 'docker-28'], vitest: ['--project=client-28'] },
	shared: { needs: ['shared'], vitest: ['--project=shared'] },
	browser: {
		needs: ['chromium', 'firefox-webkit', 'docker-client', 'site'],
		vitest: [IN_BROWSERS, '--project=others']
	},
	'browser-lessons': { needs: ['chromium', 'site'], vitest: [IN_BROWSERS, '--project=alone'] },
	package: { needs: ['chromium', 'site'] },
	'package-from-git': { needs: ['chromium'], isLeftToGitHub: true },
	lab: { needs: [] }
};
