// The programs and data that tests need, besides Node.js and the npm packages.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { provideActionlint } from '../install/actionlint.ts';
import { provideBothChromiums, provideBrowser } from '../install/browser.ts';
import { provideChineseFont } from '../install/chinese-font.ts';
import { provideClient29 } from '../install/docker-29.ts';
import { lackOfClient28, provideDockerClient } from '../install/docker-client.ts';
import { provideFirefoxAndWebKit } from '../install/firefox-webkit.ts';
import { providePrograms } from '../install/apt-install.ts';
import { hasShared, publicData } from '../../real/reference/paths.ts';
import { SOURCES } from '../../real/reference/sources.ts';

interface Requirement {
	/** Completes the sentence "That needs …". */
	what: string;
	/** Tells the reader how to get it. */
	remedy: string;
	/** Looks for the program or data, and installs it if that's possible. Returns whether it's available. */
	provide(): boolean | Promise<boolean>;
	/** True for something that we only compare with, and that a plain clone can't install. */
	isReference?: true;
	/** True if the tests that need this don't apply to Windows. */
	isUnixOnly?: true;
}

const outputOf = (program: string, ...args: string[]): string =>
	spawnSync(program, args, { encoding: 'utf8' }).stdout ?? '';

const INSTALL_MICROMAMBA = 'Install micromamba, and the tests will get it from conda-forge.';

export const NEEDS = {
	site: {
		what: 'a build of the site',
		remedy: "Fix the build's error above.",
		// SWARMLAB_DIST names a site that's already built.
		provide: () =>
			!!process.env['SWARMLAB_DIST'] ||
			spawnSync(process.execPath, ['src/clone/update-site.mjs'], { stdio: 'inherit' }).status === 0
	},
	browser: {
		what: 'Chrome, Edge or Chromium',
		remedy: 'Install one, run `npx playwright install chromium`, or set CHROMIUM to the path of one.',
		provide: provideBrowser
	},
	'all-browsers': {
		what: 'a full Chromium, Firefox and WebKitGTK',
		remedy:
			'On Debian, install chromium, firefox-esr, webkit2gtk-driver and xvfb. You can also set CHROMIUM and FIREFOX.',
		provide: async () => (await provideBothChromiums()) && provideFirefoxAndWebKit()
	},
	'chinese-font': {
		what: 'a Chinese font',
		remedy: 'On Debian, install fontconfig and fonts-noto-cjk.',
		provide: provideChineseFont
	},
	git: {
		what: 'git and a clone',
		remedy: 'Install git, and get Swarmlab with `git clone`.',
		provide: () => outputOf('git', 'ls-files', 'package.json') !== ''
	},
	unix: {
		what: 'Linux or macOS',
		remedy: 'On Windows, use WSL.',
		provide: () => true,
		isUnixOnly: true
	},
	gnu: {
		what: "bash 5 and GNU's coreutils",
		remedy: 'On macOS, run `brew install bash coreutils`, and put the gnubin folder on your PATH. On Windows, use WSL.',
		provide: () =>
			Number(outputOf('bash', '-c', 'echo $BASH_VERSINFO')) >= 5 &&
			outputOf('mktemp', '--version').includes('(GNU coreutils)'),
		isUnixOnly: true
	},
	tools: {
		what: 'python3, curl, ssh and script',
		remedy: 'On Debian, install python3, curl, openssh-client and bsdutils.',
		provide: () => providePrograms({ python3: 'python3', curl: 'curl', ssh: 'openssh-client', script: 'bsdutils' })
	},
	'docker-client': {
		what: 'a docker client',
		remedy: 'On Debian, install docker-cli or docker.io.',
		provide: provideDockerClient
	},
	'docker-28': {
		what: 'the docker client 28.2',
		remedy: 'Get it from https://download.docker.com/linux/static/stable/, and put it first on your PATH.',
		provide: () => lackOfClient28() === undefined,
		isReference: true
	},
	'docker-29': {
		what: 'the docker client 29',
		remedy: INSTALL_MICROMAMBA,
		provide: provideClient29,
		isReference: true
	},
	actionlint: { what: 'actionlint', remedy: INSTALL_MICROMAMBA, provide: provideActionlint, isReference: true },
	'public-data': {
		what: 'public test data',
		remedy: 'Run `npm run test:data`.',
		provide: () => Object.keys(SOURCES).every((name) => existsSync(publicData(name))),
		isReference: true
	},
	shared: {
		what: 'the extracts in ../shared',
		remedy: "They aren't published (docs/contributing/maintaining.md).",
		provide: hasShared,
		isReference: true
	}
} satisfies Record<string, Requirement>;
export type Need = keyof typeof NEEDS;

/** Whether a need can't be met on this operating system at all. */
export const isUnsupported = (need: Need, platform = process.platform): boolean =>
	platform === 'win32' && 'isUnixOnly' in NEEDS[need];

/** Tries to meet each need, and returns those that are still missing. */
export async function provideAll(needs: readonly Need[]): Promise<Set<Need>> {
	const missing = new Set<Need>();
	for (const need of new Set(needs)) if (isUnsupported(need) || !(await NEEDS[need].provide())) missing.add(need);
	return missing;
}
