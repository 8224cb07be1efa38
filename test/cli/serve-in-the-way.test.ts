// Tests that `swarmlab serve` prints a one-line error if it can't use its port, socket or folder, and leaves other servers running.
// @module-tag unix
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { publishedPorts } from '../../src/cli/serve/setup.ts';
import { startServing } from '../../src/cli/serve.ts';
import { swarmlab } from './swarmlab.ts';

let dir: string;
beforeEach(() => (dir = mkdtempSync(join(tmpdir(), 'swl-way-'))));
afterEach(() => rmSync(dir, { recursive: true, force: true }));

const SMALL = ['--cluster', '1m0w'] as const;

/** Asks the engine on a socket for the name of its machine. */
async function machineOn(socketPath: string): Promise<string> {
	const [response] = (await once(get({ socketPath, path: '/info', agent: false }), 'response')) as [IncomingMessage];
	return ((await json(response)) as { Name: string }).Name;
}

/** Runs `swarmlab serve`, and expects it to fail with a one-line error. */
async function refusal(...argv: string[]): Promise<string> {
	const { code, stdout, stderr } = await swarmlab('serve', ...SMALL, ...argv);
	expect(code).toBe(1);
	expect(stdout).toBe('');
	expect(stderr).toMatch(/^swarmlab serve: .+\n$/);
	return stderr;
}

it('leaves the socket of another server alone', async () => {
	const first = await startServing([...SMALL, '--dir', dir]);
	const socket = join(dir, 'mgr1.sock');
	expect(await refusal('--dir', dir)).toBe(
		`swarmlab serve: another server is already using ${socket}. Stop it, or choose another folder with --dir.\n`
	);
	expect(await machineOn(socket)).toBe('mgr1');
	first.close();
	const second = await startServing([...SMALL, '--dir', dir]);
	expect(await machineOn(socket)).toBe('mgr1');
	second.close();
});

it('replaces a socket that a killed server has left behind', async () => {
	const socket = join(dir, 'mgr1.sock');
	const killed = spawn(process.execPath, [
		'-e',
		`require('net').createServer().listen(${JSON.stringify(socket)}, () => console.log())`
	]);
	await once(killed.stdout, 'data');
	killed.kill('SIGKILL');
	await once(killed, 'exit');
	expect(existsSync(socket)).toBe(true);
	const serving = await startServing([...SMALL, '--dir', dir]);
	expect(await machineOn(socket)).toBe('mgr1');
	serving.close();
});

it("doesn't delete a regular file at the socket's path", async () => {
	const file = join(dir, 'mgr1.sock');
	writeFileSync(file, 'my notes');
	expect(await refusal('--dir', dir)).toContain("there's already a file with this name");
	expect(readFileSync(file, 'utf8')).toBe('my notes');
	expect(await refusal('--dir', file)).toBe(
		`swarmlab serve: can't create the folder ${file}: there's a file with this name. Choose another one with --dir.\n`
	);
});

it("reports a port that's in use, and closes the listeners it has opened", async () => {
	const other = createServer().listen(0, '127.0.0.1');
	await once(other, 'listening');
	const { port } = other.address() as AddressInfo;
	expect(await refusal('--dir', dir, '--publish', `mgr1:2375=${port}`)).toBe(
		`swarmlab serve: port ${port} on 127.0.0.1 is already in use. Choose another one.\n`
	);
	expect(existsSync(join(dir, 'mgr1.sock'))).toBe(false);
	other.close();
	const { code, stderr } = await swarmlab('serve', '--publish', 'mgr1:2375=70000');
	expect([code, stderr]).toEqual([
		2,
		"swarmlab serve: can't read --publish mgr1:2375=70000. The highest port is 65535.\n"
	]);
});

it('says that the path of a socket is too long', async () => {
	const long = join(dir, 'a-folder-with-a-long-name'.repeat(5));
	expect(await refusal('--dir', long)).toMatch(
		/can't be longer than 10\d bytes, but .+\/mgr1\.sock has 1\d\d\. Choose a shorter/
	);
});

it('merges repeated --publish options, and the later port wins a conflict', () => {
	const ports = publishedPorts(['a:1=10,b:1=11,c:1', 'd:1=11', 'a:1=12,e:1']);
	expect(ports.map(({ machine, outside }) => `${machine}=${outside}`)).toEqual(['c=0', 'd=11', 'a=12', 'e=0']);
});
