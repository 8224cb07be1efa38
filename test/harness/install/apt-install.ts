// Installs Debian packages if we're allowed to. Nothing else calls apt-get.
import { execFileSync } from 'node:child_process';
import { statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Its date tells when we last updated the lists of packages. */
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
 */
export function aptInstall(what: string, packages: readonly (string | readonly string[])[]): void {
	if (process.getuid?.() !== 0) return;
	const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
	// Another apt-get may be running, such as Debian's own updates.
	const wait = ['-o', 'DPkg::Lock::Timeout=300'];
	const apt = (...args: string[]): Buffer =>
		execFileSync('apt-get', [...wait, ...args], { env, stdio: ['ignore', 'ignore', 'inherit'] });
	console.log(`Can't find ${what}. Installing it with apt-get, which takes about a minute.`);
	try {
		if (!isUpdated()) apt('update', '-qq');
		writeFileSync(UPDATED, '');
	} catch (error) {
		console.error(String(error));
		return;
	}
	for (const names of packages) {
		try {
			apt('install', '-y', '-qq', '--no-install-recommends', ...[names].flat());
			return;
		} catch (error) {
			console.error(String(error));
		}
	}
}
