// Installs Debian packages if we're root.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import which from 'which';

/** This file's modification time records our last `apt-get update`. */
const UPDATED = join(tmpdir(), 'swarmlab-apt-updated');
const RECENT_MS = 600_000;

function isUpdated(): boolean {
	const file = statSync(UPDATED, { throwIfNoEntry: false });
	return file !== undefined && Date.now() - file.mtimeMs < RECENT_MS;
}

/**
 * Installs something that the tests need and npm doesn't have. Does nothing unless we're root.
 *
 * @param what name to show, such as 'Chromium'
 * @param packages alternatives; the first one that can be installed is used. A list is installed as a whole.
 * @returns whether one of them was installed
 */
export function aptInstall(what: string, packages: readonly (string | readonly string[])[]): boolean {
	if (process.getuid?.() !== 0 || !which.sync('apt-get', { nothrow: true })) return false;
	const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
	// Another apt-get may be running, such as Debian's own updates.
	const wait = ['-o', 'DPkg::Lock::Timeout=300'];
	const apt = (...args: string[]): Buffer =>
		execFileSync('apt-get', [...wait, ...args], { env, stdio: ['ignore', 'ignore', 'inherit'] });
	console.log(`Installing ${what} with apt-get, which can take a minute.`);
	try {
		if (!isUpdated()) apt('update', '-qq');
		writeFileSync(UPDATED, '');
	} catch (error) {
		console.error(String(error));
		return false;
	}
	for (const names of packages) {
		try {
			apt('install', '-y', '-qq', '--no-install-recommends', ...[names].flat());
			return true;
		} catch (error) {
			console.error(String(error));
		}
	}
	return false;
}

/** Installs the programs that aren't on the PATH. @param packages the Debian package of each program */
export function providePrograms(packages: Readonly<Record<string, string>>): boolean {
	const missing = Object.keys(packages).filter((program) => !which.sync(program, { nothrow: true }));
	return missing.length === 0 || aptInstall(missing.join(', '), [missing.map((program) => packages[program]!)]);
}

/** False on derived distributions such as Ubuntu, whose browser packages only install snaps. */
export const isDebian = (): boolean =>
	existsSync('/etc/os-release') && /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'));
