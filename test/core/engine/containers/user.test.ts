// Tests the user that a container runs as. Messages and exit codes come from Docker 20.10.
import { expect, test } from 'vitest';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { run } from '../../../real/replay/play.ts';

function machine(): (command: string, seconds?: number) => { output: string; code: number } {
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: '28.2',
		cluster: { machines: numberedMachines(1, 1), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs: [],
		end: 0
	});
	return (command, seconds = 0) => {
		const { stdout, stderr, code } = run(world, 'mgr1', command);
		world.sim.runUntil(world.sim.now + seconds * 1000);
		return { output: stdout + stderr, code };
	};
}

const NO_USER = 'unable to find user nosuch: no matching entries in passwd file';

test('run and start refuse users and groups that the image does not have', () => {
	const shell = machine();
	for (const [user, text] of [
		['nosuch', NO_USER],
		['nosuch:1', NO_USER],
		['0:nogrp', 'unable to find group nogrp: no matching entries in group file'],
		['99999999999', 'uids and gids must be in range 0-2147483647'],
		['-1', 'uids and gids must be in range 0-2147483647']
	] as const) {
		const { output, code } = shell(`docker run --rm --user=${user} alpine id`);
		expect(output).toContain(`docker: Error response from daemon: ${text}\n`);
		expect(code).toBe(125);
	}
	expect(shell('docker create --name cc -u nosuch alpine id').code).toBe(0);
	expect(shell('docker start cc')).toEqual({
		output: `Error response from daemon: ${NO_USER}\nError: failed to start containers: cc\n`,
		code: 1
	});
	expect(shell("docker inspect -f '{{.State.Status}} {{.State.ExitCode}} {{.State.Error}}' cc").output).toBe(
		`created 128 ${NO_USER}\n`
	);
});

test('exec refuses unknown users and groups, and runs programs as a known user', () => {
	const shell = machine();
	shell('docker run -d --name xx alpine sleep 1000');
	expect(shell('docker exec -u nosuch xx id')).toEqual({ output: `${NO_USER}\r\n`, code: 126 });
	expect(shell('docker exec -d -u nosuch xx id')).toEqual({
		output: `Error response from daemon: ${NO_USER}\n`,
		code: 1
	});
	expect(shell('docker exec --user 12 xx sh -c "id; whoami 2>&1; echo \\$HOME"').output).toBe(
		'uid=12 gid=0(root) groups=0(root)\nwhoami: unknown uid 12\n/\n'
	);
	expect(shell('docker exec xx sh -c "id; whoami 2>&1; echo \\$HOME"').output).toBe(
		'uid=0(root) gid=0(root) groups=0(root)\nroot\n/root\n'
	);
	expect(shell('docker run --rm --user 12:34 alpine id').output).toBe('uid=12 gid=34 groups=34\n');
	expect(shell('docker run --rm --user :1 alpine id').output).toMatch(/^uid=0\(root\) gid=1/);
	expect(shell('docker run --rm -u nobody alpine whoami').output).toBe('nobody\n');
});

test('a task whose user is missing fails with the reason', () => {
	const shell = machine();
	shell('docker service create -d --name s --user nosuch alpine sleep 1000', 8);
	const { output } = shell("docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' s");
	expect(output).toMatch(new RegExp(`Failed .* "starting container failed: ${NO_USER}"`));
});

test('public images have the users that their guides name', () => {
	const shell = machine();
	const users: readonly (readonly [image: string, user: string])[] = [
		['postgres:16', 'postgres'],
		['mysql', 'mysql'],
		['mariadb', 'mysql'],
		['mongo', 'mongodb'],
		['redis', 'redis'],
		['redis:alpine', 'redis'],
		['nginx', 'nginx'],
		['nginx', 'www-data'],
		['node', 'node'],
		['wordpress', 'www-data'],
		['nextcloud', 'www-data'],
		['jenkins/jenkins', 'jenkins'],
		['memcached', 'memcache'],
		['elasticsearch:8.15.0', 'elasticsearch'],
		['somebody/something', 'somebody']
	];
	for (const [image] of users) shell(`docker pull ${image}`);
	for (const [image, user] of users)
		expect(shell(`docker run --rm --entrypoint whoami -u ${user} ${image}`), image).toEqual({
			output: `${user}\n`,
			code: 0
		});
	console.log(`${users.length} users`);
});
