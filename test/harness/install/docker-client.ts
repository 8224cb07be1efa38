// Finds the real docker client, which tests compare with ours, and python3, which controls the client's clock.
// When run as a program, installs Debian's packages if they're missing and we're root.
import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { aptInstall } from './apt-install.ts';

function hasPython(): boolean {
	try {
		execFileSync('python3', ['--version'], { stdio: 'ignore' });
		return true;
	} catch {
		return false;
	}
}

/**
 * @param program its path, or its name on the PATH
 * @returns what a docker client says about itself, such as '28.2.2' and 'e6534b4'; undefined if there is none
 */
export function dockerClient(program = 'docker'): { version: string; commit: string } | undefined {
	try {
		const text = execFileSync(program, ['--version'], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
		const [, version, commit = ''] = /version ([^,\s]+)(?:, build (\S+))?/.exec(text) ?? [];
		return version === undefined ? undefined : { version, commit };
	} catch {
		return undefined;
	}
}

/** Neither Debian nor conda-forge has this version, so it's never installed. @returns undefined if it's on the PATH */
export function lackOfClient28(): string | undefined {
	const version = dockerClient()?.version ?? 'none';
	return version.startsWith('28.2.') ? undefined : `It needs the docker client 28.2 on the PATH, which has ${version}.`;
}

if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) {
	// Debian 13 has a package for the client. In Debian 12, it's part of the engine's package, which we don't start.
	if (!dockerClient()) aptInstall('docker client', ['docker-cli', 'docker.io']);
	const version = dockerClient()?.version;
	if (!version) {
		console.error(
			'The tests need a real docker client to compare with. Install one (on Debian: apt-get install docker-cli, or docker.io).'
		);
		process.exit(1);
	}
	if (!hasPython()) aptInstall('python3', ['python3']);
	if (!hasPython()) {
		console.error(
			'The tests need python3 to control the clock of the real docker client. Install it (on Debian: apt-get install python3).'
		);
		process.exit(1);
	}
	console.log(`docker client: ${version}`);
}
