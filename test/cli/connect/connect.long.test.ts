import { afterAll, beforeAll, expect, test } from 'vitest';
import { connectCommand, showSwarm } from '../../../src/cli/connect/command.ts';
import { hostEndpoint } from '../../../src/cli/real/endpoint.ts';
import { Engines } from '../real/engines.ts';
import { ask, TestTab } from './page.ts';

const engines = new Engines('1m2w', 5);
let address: string;
let close: () => void;

beforeAll(async () => {
	await engines.open();
	const endpoints = ['mgr1', 'wrk1', 'wrk2'].map((name) => hostEndpoint(`${name}=${engines.host(name)}`));
	({ address, close } = await showSwarm(endpoints, {
		port: 0,
		lessons: ['lessons/first-swarm'],
		connect: { everyMs: 200 }
	}));
});
afterAll(() => {
	close();
	engines.close();
});

test('the server only answers its own page, and only at the full URL', async () => {
	const { origin, host, port } = new URL(address);
	const post = (path: string, headers: Record<string, string>): ReturnType<typeof ask> =>
		ask(`${address}${path}`, { method: 'POST', headers, body: '[]' });
	expect((await ask(address)).status).toBe(200);
	expect((await post('do', { origin })).status).toBe(200);
	const refused = [
		await ask(`${origin}/`),
		await ask(`${origin}/events`),
		await ask(`${address.slice(0, -2)}/`),
		await ask(`${address}events`, { headers: { host: `attacker.example:${port}` } }),
		await ask(`${address}events`, { headers: { host: '127.0.0.1' } }),
		await ask(`${address}events`, { headers: { origin: 'https://attacker.example' } }),
		await ask(`${address}events`, { headers: { 'sec-fetch-site': 'cross-site' } }),
		await post('do', {}),
		await post('do', { origin: 'null' }),
		await post('do', { origin: 'https://attacker.example' }),
		await post('do', { origin: `https://${host}` }),
		await ask(`${address}do`, { method: 'OPTIONS', headers: { origin: 'https://attacker.example' } })
	];
	expect(refused.map(({ status }) => status)).toEqual(refused.map(() => 403));
	for (const { text, headers } of refused) {
		expect(text).toMatch(/only answers|whole one/);
		expect(headers['access-control-allow-origin']).toBeUndefined();
	}
	const { headers } = await ask(address);
	expect(headers['content-security-policy']).toContain("frame-ancestors 'none'");
	expect((await ask(`${address}../../package.json`)).status).toBeGreaterThanOrEqual(400);
});

test('a terminal runs lines on its machine as they are typed, and all tabs see it', async () => {
	const tab = new TestTab(address, 'a');
	await expect.poll(() => tab.last('whole')?.machines.map(({ name }) => name)).toEqual(['mgr1', 'wrk1', 'wrk2']);
	await tab.act({ type: 'resize', machine: 'mgr1', columns: 91, rows: 17 });
	await expect.poll(() => tab.printed['mgr1']).toContain('this computer (docker: mgr1)');
	expect(tab.printed['mgr1']).not.toContain('@mgr1');
	expect(tab.last('whole')?.localShells).toEqual(['mgr1', 'wrk1', 'wrk2']);
	await tab.type('mgr1', 'stty size; docker info -f "{{.Name}} it is"\r');
	await expect.poll(() => tab.printed['mgr1']).toMatch(/17 91\r\n[^]*mgr1 it is\r\n/);
	// Check that output streams while a program runs, and that Ctrl+C stops the program.
	// A single process both prints and waits, because bash can miss a Ctrl+C between two commands.
	await tab.type('mgr1', `node -e "setTimeout(Date, 1e6), console.log('begun' + 2)"; echo not reached$((1+1))\r`);
	await expect.poll(() => tab.printed['mgr1']).toContain('begun2\r\n');
	await expect.poll(() => JSON.stringify(tab.heard)).toContain('"type":"command"');
	await tab.type('mgr1', '\x03');
	await tab.type('mgr1', 'echo still$((1+1))\r');
	await expect.poll(() => tab.printed['mgr1']).toContain('still2\r\n');
	expect(tab.printed['mgr1']).not.toContain('not reached2');
	const second = new TestTab(address, 'b');
	await expect.poll(() => second.printed['mgr1']).toContain('still2\r\n');
	await tab.type('mgr1', 'exit\r');
	await expect.poll(() => second.last('ended')?.machine).toBe('mgr1');
	await second.type('mgr1', '\r');
	await second.type('mgr1', 'echo again$((1+1))\r');
	await expect.poll(() => tab.printed['mgr1']).toContain('again2\r\n');
	tab.close();
	second.close();
});

test('the page gets no tokens, but can type them', async () => {
	const { workerToken } = engines.world.view.bestStore()!.swarm!;
	const tab = new TestTab(address, 'c');
	await expect.poll(() => tab.last('whole')?.view).toBeDefined();
	expect(tab.text).toContain('SWMTKN-1-•••-worker');
	expect(tab.text).not.toContain(workerToken);
	await tab.act({ type: 'resize', machine: 'wrk1', columns: 200, rows: 20 });
	await tab.type('wrk1', 'x=SWMTKN-1-•••-worker; echo "${#x} characters"\r');
	await expect.poll(() => tab.printed['wrk1']).toContain(`\r${workerToken.length} characters`);
	tab.close();
});

test("a lesson's goals are checked as the user works, and its faults require confirmation", async () => {
	const tab = new TestTab(address, 'd');
	await tab.act({ type: 'lesson', id: 'first-swarm' });
	await expect.poll(() => tab.last('whole')?.lesson?.lesson).toBe('first-swarm');
	expect((await tab.act({ type: 'lesson', id: 'nothing' })).error).toMatch(/no lesson called nothing/);
	expect((await tab.act({ type: 'fault', text: 'kill task web.1' })).error).toMatch(/first confirm/);
	await tab.act({ type: 'allow faults' });
	await expect.poll(() => tab.last('whole')?.mayBreak).toBe(true);
	expect((await tab.act({ type: 'fault', text: 'kill task web.1' })).error).toMatch(/no running task/);
	expect((await tab.act({ type: 'fault', text: 'power off wrk1' })).error).toMatch(/--faults/);
	tab.close();
});

test('the oldest tab is disconnected when too many are open', async () => {
	const tabs = ['1', '2', '3', '4', '5'].map((name) => new TestTab(address, name));
	await expect.poll(() => tabs.filter(({ isOver }) => isOver).length).toBe(1);
	expect(tabs.filter((tab) => tab.last('replaced')).length).toBe(1);
	for (const tab of tabs) tab.close();
});

test('without an engine, the command says what is missing', async () => {
	await expect(connectCommand(['--host', 'unix:///nowhere/docker.sock'])).rejects.toThrow(
		/^can't reach the Docker engine at unix:\/\/\/nowhere\/docker.sock/
	);
});
