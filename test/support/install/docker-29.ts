// Finds or installs the real Docker 29 client, which tests compare with ours. Debian doesn't have it.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { v29 } from '../../../src/core/era/v29.ts';
import { condaInstall } from './conda-install.ts';
import { dockerClient } from './docker-client.ts';

const FOLDER = fileURLToPath(new URL('../../../node_modules/.cache/docker-29', import.meta.url));
export const CLIENT_29 = join(FOLDER, 'bin', 'docker');
export const NO_CLIENT_29 = 'The client 29 is missing. `npm run test:full -- --install long` installs it.';

export function hasClient29(): boolean {
	return dockerClient(CLIENT_29)?.version === v29.client.version;
}

export function provideClient29(): boolean {
	return hasClient29() || condaInstall(`docker-cli=${v29.client.version}`, FOLDER);
}
