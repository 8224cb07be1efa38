// Finds Chromium for the browser tests. When run as a program, installs Debian's if it's missing
// and we're root.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { aptInstall } from './apt-install.ts';
import { isProgram } from './is-program.ts';

const USUAL = [
	'/usr/bin/chromium',
	'/usr/bin/chromium-browser',
	'/usr/bin/google-chrome',
	'/usr/bin/google-chrome-stable'
];
/** Debian's Chromium without windows. With the same engine, tests take a third less processor time. */
const SHELL = '/usr/bin/chromium-headless-shell';

/** Flags for running Chromium as root and without access to the internet. */
export const CHROMIUM_FLAGS = [
	'--no-sandbox',
	'--disable-dev-shm-usage',
	'--disable-background-networking',
	'--disable-component-update',
	'--disable-sync',
	'--disable-quic',
	// Without windows, letters would otherwise be as wide as whole pixels.
	'--font-render-hinting=none',
	'--no-first-run'
];

/** @returns path of a whole Chromium: $CHROMIUM, else the usual places */
export function findChromium(): string | undefined {
	return [process.env.CHROMIUM, ...USUAL].find(isProgram);
}

/** @returns path of a Chromium for pages that nobody sees: $CHROMIUM, else the one without windows, else a whole one */
export function findHeadlessChromium(): string | undefined {
	return [process.env.CHROMIUM, SHELL].find(isProgram) ?? findChromium();
}

/** Other distributions don't have the package. */
function isDebian(): boolean {
	try {
		return /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'));
	} catch {
		return false;
	}
}

/** Without one, Chinese is drawn as boxes that are narrower than its characters. */
export function installChineseFont(): void {
	if (spawnSync('fc-list', [':lang=zh']).stdout?.length === 0) aptInstall('a Chinese font', ['fonts-noto-cjk']);
}

if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) {
	const isShellMissing = isDebian() && !process.env.CHROMIUM && !isProgram(SHELL);
	if (!findChromium() || isShellMissing) aptInstall('Chromium', [['chromium', 'chromium-headless-shell'], 'chromium']);
	const path = findHeadlessChromium();
	if (!path) {
		console.error(
			'The browser tests need Chromium. Install it (on Debian: apt-get install chromium), or set $CHROMIUM to its path.'
		);
		process.exit(1);
	}
	installChineseFont();
	console.log(`Chromium: ${path}`);
}
