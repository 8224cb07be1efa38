// Finds or installs a real docker client, which tests compare with ours.
import { execFileSync } from 'node:child_process';
import { aptInstall } from './apt-install.ts';

/**
 * @param program the client's path, or its name on the PATH
 * @returns the client's version and commit, such as '28.2.2' and 'e6534b4'; undefined if it isn't installed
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

/** Returns an error message unless the client 28.2 is on the PATH. Neither Debian nor conda-forge has that version. */
export function lackOfClient28(): string | undefined {
	const version = dockerClient()?.version ?? 'none';
	return version.startsWith('28.2.') ? undefined : `It needs the docker client 28.2 on the PATH, which has ${version}.`;
}

export function provideDockerClient(): boolean {
	// Debian 13 has a package for the client. In Debian 12, the client is part of the engine's package.
	return dockerClient() !== undefined || aptInstall('a docker client', ['docker-cli', 'docker.io']);
}
