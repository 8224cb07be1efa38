// Finds the real client of Docker 29, which tests compare with ours. Debian doesn't have it.
// When run as a program, installs conda-forge's build with micromamba if it's missing.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { v29 } from '../../../src/core/era/v29.ts';
import { dockerClient } from './docker-client.ts';

const FOLDER = fileURLToPath(new URL('../../../node_modules/.cache/docker-29', import.meta.url));
export const CLIENT_29 = join(FOLDER, 'bin', 'docker');

export function hasClient29(): boolean {
	return dockerClient(CLIENT_29)?.version === v29.client.version;
}

if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) {
	const wanted = `docker-cli=${v29.client.version}`;
	try {
		if (!hasClient29())
			execFileSync('micromamba', ['create', '-q', '-y', '-p', FOLDER, '-c', 'conda-forge', wanted], {
				stdio: ['ignore', 'ignore', 'inherit']
			});
	} catch (error) {
		console.error(String(error));
	}
	if (!hasClient29()) {
		console.error(`The tests need ${wanted} from conda-forge to compare with. Install micromamba, and they'll get it.`);
		process.exit(1);
	}
	console.log(`docker client: ${v29.client.version}`);
}
