// @module-tag unix
import { createHash } from 'node:crypto';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { connect } from '../../../src/cli/real/connect.ts';
import { contextEndpoint, currentContext, hostEndpoint } from '../../../src/cli/real/endpoint.ts';
import { swarmlab } from '../swarmlab.ts';
import { FakeEngine, swarmAnswers } from './fake-engine.ts';

let engine: FakeEngine;

beforeEach(async () => {
	engine = await new FakeEngine(swarmAnswers()).open();
});
afterEach(() => {
	vi.unstubAllEnvs();
	engine.close();
});

/** Returns the name that the engine at this address reports. */
async function nameAt(...given: Parameters<typeof hostEndpoint>): Promise<string | undefined> {
	const swarm = await connect([hostEndpoint(...given)]);
	swarm.close();
	return swarm.machines[0]?.name;
}

test('the default engine is the one that the docker client uses', () => {
	const host = (environment: Record<string, string>, platform: NodeJS.Platform = 'linux'): string =>
		contextEndpoint('default', { DOCKER_CONFIG: engine.dir, ...environment }, platform).host;
	expect(host({})).toBe('unix:///var/run/docker.sock');
	expect(host({}, 'win32')).toBe('npipe:////./pipe/docker_engine');
	expect(host({ DOCKER_HOST: 'npipe://' }, 'win32')).toBe('npipe:////./pipe/docker_engine');
	expect(host({ DOCKER_HOST: 'unix://' })).toBe('unix:///var/run/docker.sock');
	expect(host({ DOCKER_HOST: ' build.example ' })).toBe('tcp://build.example:2375');
	expect(host({ DOCKER_HOST: ':2380' })).toBe('tcp://localhost:2380');
	expect(host({ DOCKER_HOST: 'tcp://[::1]:80' })).toBe('tcp://[::1]:80');
	expect(host({ DOCKER_TLS_VERIFY: '1' })).toBe('tcp://localhost:2376');
});

test("Docker Desktop's context on Windows leads to its named pipe", async () => {
	const Host = 'npipe:////./pipe/dockerDesktopLinuxEngine';
	const folder = join(engine.dir, 'contexts/meta', createHash('sha256').update('desktop-linux').digest('hex'));
	mkdirSync(folder, { recursive: true });
	writeFileSync(join(folder, 'meta.json'), JSON.stringify({ Endpoints: { docker: { Host } } }));
	// PowerShell saves files with a byte order mark.
	writeFileSync(join(engine.dir, 'config.json'), '\ufeff{ "currentContext": "desktop-linux" }\r\n');
	const environment = { DOCKER_CONFIG: engine.dir };
	expect(contextEndpoint(currentContext(environment), environment, 'win32').host).toBe(Host);
	expect(() => hostEndpoint(Host, {}, 'linux')).toThrow(/only exist on Windows/);
	// Node opens named pipes like sockets, so a symlink with the pipe's name can stand in for one.
	symlinkSync(engine.socket, join(engine.dir, String.raw`\\.\pipe\dockerDesktopLinuxEngine`));
	const before = process.cwd();
	process.chdir(engine.dir);
	try {
		expect(await nameAt(Host, {}, 'win32')).toBe('mgr1');
	} finally {
		process.chdir(before);
	}
});

test('reports a corrupt config file of the docker client by name, and tolerates a missing one', () => {
	const environment = { DOCKER_CONFIG: engine.dir };
	expect(currentContext(environment)).toBe('default');
	writeFileSync(join(engine.dir, 'config.json'), '');
	expect(currentContext(environment)).toBe('default');
	writeFileSync(join(engine.dir, 'config.json'), '{ "auths": hunter2');
	expect(() => currentContext(environment)).toThrow(/^[^\n]*config\.json isn't valid JSON$/);
});

test('the path of an ssh address chooses the engine, for requests and for shells', { tags: 'gnu' }, async () => {
	const rootless = await new FakeEngine({ ...swarmAnswers(), '/info': { Name: 'rootless', Swarm: {} } }).open();
	const socket = join(engine.dir, "it's mine.sock");
	symlinkSync(rootless.socket, socket);
	const program = (name: string, text: string): void => writeFileSync(join(engine.dir, name), text, { mode: 0o755 });
	// Like the real ssh, this fake passes the arguments after the hostname to a shell.
	program('ssh', '#!/bin/sh\nwhile [ "$1" != -- ]; do shift; done\nshift 2\nexec sh -c "$*"\n');
	program(
		'docker',
		`#!${process.execPath}
const host = process.argv.find((word) => word.startsWith('--host='))?.slice(7) ?? ${JSON.stringify(engine.host)};
process.stdin.pipe(require('node:net').connect(host.slice(7))).pipe(process.stdout);`
	);
	vi.stubEnv('PATH', `${engine.dir}:${process.env['PATH']}`);
	const swarm = await connect([hostEndpoint(`ssh://me@far.invalid${encodeURI(socket)}`)]);
	try {
		expect(swarm.machines[0]!.name).toBe('rootless');
		expect((await swarm.run('rootless', 'echo "$DOCKER_HOST"')).stdout).toBe(`unix://${socket}\n`);
		expect(engine.asked).toEqual([]);
	} finally {
		swarm.close();
		rootless.close();
	}
});

test("a line talks to its machine's engine, whichever one ~/.bashrc chooses", { tags: 'gnu' }, async () => {
	writeFileSync(join(engine.dir, '.bashrc'), `export DOCKER_HOST=unix://${engine.dir}/other.sock\n`);
	vi.stubEnv('HOME', engine.dir);
	// Pretend that Swarmlab wasn't started from a shell. With SHLVL=0, bash reads ~/.bashrc if its stdin is a socket.
	vi.stubEnv('SHLVL', '0');
	const swarm = await connect([hostEndpoint(engine.host)]);
	try {
		expect((await swarm.run('mgr1', 'echo "$DOCKER_HOST"')).stdout).toBe(`${engine.host}\n`);
	} finally {
		swarm.close();
	}
});

test("the path of a tcp address is prepended to each request's path", async () => {
	const behind = Object.entries(swarmAnswers()).map(([path, answer]) => [`/swarm-a${path}`, answer] as const);
	const proxy = new FakeEngine({ ...Object.fromEntries(behind), '/info': { Name: 'other', Swarm: {} } });
	await new Promise<void>((resolve) => proxy.server.listen(0, '127.0.0.1', resolve));
	try {
		expect(await nameAt(`tcp://127.0.0.1:${(proxy.server.address() as AddressInfo).port}/swarm-a/`, {})).toBe('mgr1');
	} finally {
		proxy.close();
	}
});

test.each([
	['ssh://h:abc', /port/],
	['ssh://h:99999', /port/],
	['tcp://h:abc', /port/],
	['tcp://[::1', /address of an engine/],
	['ssh://h h', /address of an engine/],
	['ssh://me@', /address of an engine/],
	['ssh://me@-h', /address of an engine/],
	['ssh://%zz@h', /address of an engine/],
	['ssh://h/docker.sock?a=b', /\?/],
	['ssh://me:hunter2@h', /password/],
	['ssh://me:hunter2@x/y@h:abc', /password/]
])('%s is rejected with a one-line error', async (host, why) => {
	expect(() => hostEndpoint(host, {})).toThrow(why);
	const { code, stderr } = await swarmlab('import', '--host', host);
	expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringMatching(/^swarmlab import: [^\n]+\n$/) });
	expect(stderr).not.toContain('hunter2');
});
