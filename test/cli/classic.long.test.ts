import { spawn } from 'node:child_process';
import { resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Served } from './served.ts';

/** A classic Swarm 1.2.5 manager with two Docker 1.12 engines, served to the real docker client. */
const served = new Served(
	'--era',
	'1.12.3',
	'--script',
	resolve('test/cli/classic-swarm.txt'),
	'--publish',
	'swarm:4000'
);
let manager: string;

beforeAll(async () => {
	manager = (await served.ready())['swarm:4000']![0]!;
}, 120_000);
afterAll(async () => {
	await served.stop();
});

interface Ended {
	code: number | null;
	stdout: string;
	stderr: string;
}

/**
 * An error that a current `docker run -d` sometimes prints with an API older than 1.30. The client starts waiting for the
 * container to exit and then cancels the wait, which may log an error before the process ends.
 */
const GAVE_UP_LISTENING = /^time="[^"]*" level=error msg="error getting events from daemon: context canceled"\n/;

/** Runs `docker -H tcp://127.0.0.1:PORT …`, and stops it after `limitMs` or as soon as stdout matches `until`. */
function client(argv: readonly string[], until?: RegExp, limitMs = 60_000): Promise<Ended> {
	return new Promise((resolve) => {
		// The manager uses API 1.22, which current clients reject unless DOCKER_API_VERSION is set.
		const env = { ...process.env, HOME: served.dir, DOCKER_API_VERSION: '1.24' };
		const child = spawn('docker', ['-H', `tcp://${manager}`, ...argv], { stdio: 'pipe', env });
		const text = { stdout: '', stderr: '' };
		const timer = setTimeout(() => child.kill('SIGINT'), limitMs);
		child.stdout.on('data', (bytes: Buffer) => {
			text.stdout += bytes.toString();
			if (until?.test(text.stdout)) child.kill('SIGINT');
		});
		child.stderr.on('data', (bytes: Buffer) => (text.stderr += bytes.toString()));
		child.on('close', (code) => {
			clearTimeout(timer);
			resolve({ code, ...text });
		});
		child.stdin.end();
	});
}

describe('the real docker client connected to a classic Swarm manager', () => {
	test('docker info shows the cluster as a single engine', async () => {
		const { code, stdout, stderr } = await client(['info']);
		expect(stderr).not.toMatch(/error/i);
		expect(code).toBe(0);
		for (const line of [
			'Server Version: swarm/1.2.5',
			'Role: primary',
			'Strategy: spread',
			'Nodes: 2',
			'node-1: 192.168.0.42:2375',
			'└ Status: Healthy'
		])
			expect(stdout).toContain(line);
	});

	test('run, ps, logs, inspect, images and rm work through the manager', async () => {
		const ran = await client(['run', '-d', '--name', 'web', '-e', 'constraint:storage==ssd', 'nginx']);
		expect(ran.stderr.replace(GAVE_UP_LISTENING, '')).toBe('');
		expect(ran.stdout).toMatch(/^[0-9a-f]{64}\n$/);
		expect((await client(['ps'])).stdout).toMatch(/nginx .*node-1\/web/);
		expect((await client(['logs', 'web'])).code).toBe(0);
		const [found] = JSON.parse((await client(['inspect', 'web'])).stdout) as { Name: string; Node: { Name: string } }[];
		expect(found).toMatchObject({ Name: '/web', Node: { Name: 'node-1', Addr: '192.168.0.42:2375' } });
		expect((await client(['images'])).stdout).toMatch(/^nginx +latest/m);
		const again = await client(['run', '-d', '--name', 'web', 'nginx']);
		expect(again.stderr).toContain('Conflict: The name web is already assigned.');
		expect((await client(['rm', '-f', 'web'])).stdout).toBe('web\n');
		expect((await client(['ps', '-aq'])).stdout).toBe('');
	});

	test('events from all engines arrive in one stream and name their node', async () => {
		const started = /container start .*node\.name=node-[12]/;
		let isTold = false;
		const listening = client(['events'], started).finally(() => (isTold = true));
		// We can't tell when `docker events` has connected, so run containers until it reports one.
		while (!isTold) await client(['run', '-d', 'nginx']);
		expect((await listening).stdout).toMatch(started);
	});
});
