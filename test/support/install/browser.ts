// Finds or installs the Chrome, Edge or Chromium that tests and benchmarks use.
import { spawnSync } from 'node:child_process';
import { chromium, type Browser, type LaunchOptions } from 'playwright';
import which from 'which';
import { aptInstall, isDebian, providePrograms } from './apt-install.ts';

/** Chromium without a user interface. It has the same engine, and tests take a third less processor time with it. */
const HEADLESS_SHELL = 'chromium-headless-shell';
const PROGRAMS = [
	'chromium',
	'chromium-browser',
	'google-chrome',
	'google-chrome-stable',
	'chrome',
	'microsoft-edge',
	'microsoft-edge-stable',
	'msedge'
];
/** Playwright knows where these are installed on each system. Its channel 'chromium' is the build that it downloads. */
const CHANNELS = ['chrome', 'msedge', 'chromium', 'chrome-beta', 'msedge-beta', 'chrome-dev', 'msedge-dev'];
/** Chromium's own installers for macOS and Windows, which Playwright has no channel for. */
const INSTALLED_CHROMIUM: Partial<Record<NodeJS.Platform, string>> = {
	darwin: '/Applications/Chromium.app/Contents/MacOS/Chromium',
	win32: `${process.env['LOCALAPPDATA']}\\Chromium\\Application\\chrome.exe`
};

/** Flags for running Chromium in a container and without internet access. Playwright adds --no-sandbox itself. */
export const CHROMIUM_FLAGS = [
	'--disable-dev-shm-usage',
	'--disable-background-networking',
	'--disable-component-update',
	'--disable-sync',
	'--disable-quic',
	// The headless shell would otherwise round the width of each letter to whole pixels.
	'--font-render-hinting=none',
	'--no-first-run'
];

/** 'any' prefers the headless shell. 'full' excludes it, for features that it lacks, such as the back/forward cache. */
type Kind = 'any' | 'full';

function candidates(kind: Kind): LaunchOptions[] {
	const shell = kind === 'any' ? [HEADLESS_SHELL] : [];
	const names = [process.env['CHROMIUM'], ...shell, ...PROGRAMS, INSTALLED_CHROMIUM[process.platform]];
	const paths = names.flatMap((name) => (name ? (which.sync(name, { nothrow: true }) ?? []) : []));
	return [
		...paths.map((executablePath) => ({ executablePath })),
		...[...shell, ...CHANNELS].map((channel) => ({ channel }))
	];
}

/**
 * Calls `launch` with each installed browser until one starts. An executable file isn't enough: Ubuntu's
 * `chromium-browser` may only be a script that tells you to install a snap.
 */
export async function withFirstBrowser<T>(kind: Kind, launch: (browser: LaunchOptions) => Promise<T>): Promise<T> {
	const failures: string[] = [];
	for (const candidate of candidates(kind)) {
		try {
			return await launch(candidate);
		} catch (error) {
			const { message } = error as Error;
			const isAbsent = /is not found|is not supported|Executable doesn't exist/.test(message);
			if (!isAbsent) failures.push(`${candidate.executablePath ?? candidate.channel} doesn't start: ${message}`);
		}
	}
	const wanted = kind === 'full' ? 'a full Chrome, Edge or Chromium' : 'Chrome, Edge or Chromium';
	throw new Error(failures.join('\n') || `Can't find ${wanted}.`);
}

export const launchBrowser = (kind: Kind, options: LaunchOptions = {}): Promise<Browser> =>
	withFirstBrowser(kind, (browser) => chromium.launch({ args: CHROMIUM_FLAGS, ...options, ...browser }));

async function canLaunch(kind: Kind): Promise<boolean> {
	try {
		await withFirstBrowser(kind, async (candidate) => {
			const browser = await chromium.launch({ args: CHROMIUM_FLAGS, ...candidate });
			console.log(`Browser: ${candidate.executablePath ?? candidate.channel} ${browser.version()}`);
			await browser.close();
		});
		return true;
	} catch (error) {
		console.log((error as Error).message);
		return false;
	}
}

/** Installs a browser only if none starts: Debian's if we're root there, and otherwise Playwright's, which needs no root. */
export async function provideBrowser(kind: Kind = 'any'): Promise<boolean> {
	if (await canLaunch(kind)) return true;
	const packages = kind === 'any' ? [[HEADLESS_SHELL, 'fonts-dejavu-core'], 'chromium'] : ['chromium'];
	return ((isDebian() && aptInstall('Chromium', packages)) || downloadBrowser(kind)) && canLaunch(kind);
}

/** The whole browser suite needs a full browser for one file. The headless shell is optional, but saves it many minutes. */
export function provideBothChromiums(): Promise<boolean> {
	if (isDebian() && !process.env['CHROMIUM']) providePrograms({ [HEADLESS_SHELL]: HEADLESS_SHELL });
	return provideBrowser('full');
}

function downloadBrowser(kind: Kind): boolean {
	console.log("Downloading Playwright's Chromium into your cache folder.");
	const args = [
		'node_modules/playwright/cli.js',
		'install',
		kind === 'any' ? '--only-shell' : '--no-shell',
		'chromium'
	];
	const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
	if (status !== 0) console.log(`The download failed. ${/Error: .*/.exec(stderr + stdout)?.[0] ?? ''}`);
	return status === 0;
}
