// Finds or installs Firefox and WebKitGTK, which the tests use besides Chromium.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import which from 'which';
import { aptInstall } from './apt-install.ts';

const onPath = (name: string | undefined): string | undefined =>
	name ? (which.sync(name, { nothrow: true }) ?? undefined) : undefined;

/** Returns $FIREFOX, or else the Firefox on the PATH. */
export function findFirefox(): string | undefined {
	return onPath(process.env['FIREFOX']) ?? onPath('firefox-esr') ?? onPath('firefox');
}

/** WebKitGTK's driver, its small browser, and the X server that gives it a screen. */
export function findWebKit(): { driver: string; browser: string; xvfb: string } | undefined {
	const driver = onPath('WebKitWebDriver');
	const xvfb = onPath('Xvfb');
	const browser = libraryFolders()
		.flatMap((folder) => ['webkit2gtk-4.1', 'webkitgtk-6.0'].map((name) => join(folder, name, 'MiniBrowser')))
		.find(existsSync);
	return driver && browser && xvfb ? { driver, browser, xvfb } : undefined;
}

/** /usr/lib/x86_64-linux-gnu and the like. */
function libraryFolders(): string[] {
	try {
		return readdirSync('/usr/lib')
			.filter((name) => name.endsWith('-linux-gnu'))
			.map((name) => join('/usr/lib', name));
	} catch {
		return [];
	}
}

/** WebKitGTK is only available on Linux. */
export const hasWebKit = process.platform === 'linux';

export function provideFirefoxAndWebKit(): boolean {
	const missing = [
		...(findFirefox() ? [] : ['firefox-esr']),
		...(findWebKit() || !hasWebKit ? [] : ['webkit2gtk-driver', 'xvfb'])
	];
	return missing.length === 0 || aptInstall(missing.join(', '), [missing]);
}
