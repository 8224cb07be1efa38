// Runs the commands in test/support/data/proxies with the real nginx, haproxy and traefik, and saves their output:
//   tsx test/core/images/record.ts NAME...
// Needs root, because it mounts over /srv and /etc/nginx in a private namespace.
// For traefik-swarm.txt, DOCKER_HOST must be the Unix socket of a manager.
import { execSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { NGINX_FILES } from '../../../src/core/images/nginx/image.ts';
import { recordedCommands } from './catalog/recording.ts';
import { comparable, givenFiles, isDefinition, RECORDINGS } from './recorded.ts';

/** Shell functions that the recorded commands call. recordings.long.test.ts defines equivalents that use containers. */
const FUNCTIONS = `
once() { if [ $1 = nginx ]; then shift; set -- nginx -p /etc/nginx/ -e /var/log/nginx/error.log "$@"; fi; \${EXEC:-timeout 3} env -u DOCKER_HOST "$@"; }
start() { name=$1; shift; EXEC=exec once "$@" >> /run/$name.log 2>&1 & echo $! > /run/$name.job; sleep 2; }
inside() { shift; once "$@"; }
logs() { cat /run/$1.log; }
signal() { kill -$2 $(cat /run/$1.job); sleep 1; }
stop() { signal $1 TERM; rm /run/$1.job /run/$1.log; }
`;

if (!process.env.HAS_NAMESPACES) {
	const again = ['--mount', '--net', process.execPath, ...process.execArgv, ...process.argv.slice(1)];
	process.exit(spawnSync('unshare', again, { stdio: 'inherit', env: { ...process.env, HAS_NAMESPACES: '1' } }).status);
}
// Use the same address as the simulated mgr1, so that addresses in the output match.
execSync('ip link set lo up && ip address add 10.0.0.1/32 dev lo');
for (const name of process.argv.slice(2)) {
	for (const folder of ['/srv', '/run', '/etc/nginx', '/var/log/nginx'])
		execSync(`mount -t tmpfs -o mode=755 none ${folder}`);
	const ofImage = Object.entries(NGINX_FILES).filter(([path]) => path.startsWith('/etc/'));
	for (const [path, text] of [...ofImage, ...givenFiles()]) {
		mkdirSync(dirname(path), { recursive: true });
		writeFileSync(path, text.replace(/^user +nginx;/, 'user nobody nogroup;'));
	}
	execSync('ln -s /dev/stderr /var/log/nginx/error.log');
	if (process.env.DOCKER_HOST) execSync('ln -s "${DOCKER_HOST#unix://}" /run/docker.sock');
	const file = join(RECORDINGS, name);
	const text = readFileSync(file, 'utf8');
	const lines = text.split('\n').filter((line) => line.startsWith('#'));
	let functions = FUNCTIONS;
	for (const { command } of recordedCommands(text)) {
		// Pipe through cat, because /dev/stderr can't be opened again if it's one of Node's sockets.
		const script = `${functions}\nset -o pipefail; { (set +o pipefail; ${command}) 2>&1 >&3 3>&- | cat >&2; } 3>&1`;
		const { stdout, stderr, status } = spawnSync('bash', ['-c', script], { encoding: 'utf8', input: '' });
		lines.push(`$ ${command}`, ...comparable({ stdout, stderr, code: status ?? -1 }));
		if (isDefinition(command)) functions += `${command}\n`;
	}
	spawnSync('sh', ['-c', 'kill $(cat /run/*.job); sleep 1']);
	writeFileSync(file, `${lines.join('\n')}\n`);
}
