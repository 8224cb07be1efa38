// Finds Firefox and WebKitGTK, which the tests use besides Chromium. When run as a program, installs
// Debian's packages if something's missing and we're root.
import { readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { aptInstall } from './apt-install.ts';
import { isProgram } from './is-program.ts';

/** @returns path of the first program that's on the PATH */
function onPath(...names: string[]): string | undefined {
	const folders = (process.env.PATH ?? '').split(delimiter);
	return names.flatMap((name) => folders.map((folder) => join(folder, name))).find(isProgram);
}

/** @returns path of a Firefox: $FIREFOX, else the one on the PATH */
export function findFirefox(): string | undefined {
	return isProgram(process.env.FIREFOX) ? process.env.FIREFOX : onPath('firefox-esr', 'firefox');
}

/** WebKitGTK's driver, its small browser, and the X server that gives it a screen. */
export function findWebKit(): { driver: string; browser: string; xvfb: string } | undefined {
	const driver = onPath('WebKitWebDriver');
	const xvfb = onPath('Xvfb');
	const browser = libraryFolders()
		.flatMap((folder) => ['webkit2gtk-4.1', 'webkitgtk-6.0'].map((name) => join(folder, name, 'MiniBrowser')))
		.find(isProgram);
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

/** There's no WebKitGTK for other systems. */
export const hasWebKit = process.platform === 'linux';

if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) {
	const missing = (): string[] => [
		...(findFirefox() ? [] : ['firefox-esr']),
		...(findWebKit() || !hasWebKit ? [] : ['webkit2gtk-driver', 'xvfb'])
	];
	if (missing().length > 0) aptInstall('Firefox or WebKitGTK', [missing()]);
	const packages = missing();
	if (packages.length > 0) {
		console.error(
			`The browser tests need Firefox${hasWebKit ? ' and WebKitGTK' : ''}. Install what's missing (on Debian: apt-get install ${packages.join(' ')}). If Firefox isn't on your PATH, set $FIREFOX to its path.`
		);
		process.exit(1);
	}
	console.log(`Firefox: ${findFirefox()}\nWebKitGTK: ${findWebKit()?.browser ?? "none: it's only there for Linux"}`);
}
