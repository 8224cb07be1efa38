import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { findWebKit } from '../../support/install/firefox-webkit.ts';
import { WebDriver, type Command, type Connection } from './webdriver.ts';

/** Starts WebKitGTK's MiniBrowser on a virtual display. Safari has the same engine. */
export async function startWebKit(): Promise<WebDriver> {
	const found = findWebKit();
	if (!found) throw new Error("can't find WebKitGTK. Install webkit2gtk-driver and xvfb.");
	const home = mkdtempSync(join(tmpdir(), 'swarmlab-webkit-'));
	const started: ChildProcess[] = [];
	const stop = async (): Promise<void> => {
		for (const child of started.reverse()) {
			const ended = once(child, 'exit');
			if (child.exitCode === null && child.kill()) await ended;
		}
		rmSync(home, { recursive: true, force: true, maxRetries: 5 });
	};
	try {
		const screen = spawn(found.xvfb, ['-displayfd', '3', '-screen', '0', '1440x1000x24', '-nolisten', 'tcp'], {
			stdio: ['ignore', 'ignore', 'ignore', 'pipe']
		});
		started.push(screen);
		const [display] = (await once(screen.stdio[3] as Readable, 'data')) as [Buffer];
		const port = await freePort();
		const env = {
			...process.env,
			DISPLAY: `:${String(display).trim()}`,
			HOME: home,
			XDG_DATA_HOME: home,
			XDG_CACHE_HOME: home,
			GDK_BACKEND: 'x11',
			NO_AT_BRIDGE: '1',
			// Disable compositing, because the virtual display has no GPU.
			WEBKIT_DISABLE_COMPOSITING_MODE: '1'
		};
		started.push(spawn(found.driver, [`--port=${port}`], { env, stdio: 'ignore' }));
		return new WebDriver(await openSession(`http://127.0.0.1:${port}`, found.browser, stop));
	} catch (error) {
		await stop();
		throw error;
	}
}

async function freePort(): Promise<number> {
	const server = createServer().listen(0, '127.0.0.1');
	await once(server, 'listening');
	const { port } = server.address() as AddressInfo;
	server.close();
	await once(server, 'close');
	return port;
}

/** Each WebDriver command's HTTP method and path, relative to the session's URL. */
const PATHS: Record<Command, readonly [method: string, path: string]> = {
	SetTimeouts: ['POST', 'timeouts'],
	Navigate: ['POST', 'url'],
	Refresh: ['POST', 'refresh'],
	ExecuteAsyncScript: ['POST', 'execute/async'],
	FindElement: ['POST', 'element'],
	ElementClick: ['POST', 'element/{id}/click'],
	SwitchToFrame: ['POST', 'frame'],
	PerformActions: ['POST', 'actions'],
	TakeScreenshot: ['GET', 'screenshot']
};

async function openSession(driver: string, browser: string, stop: () => Promise<void>): Promise<Connection> {
	while (!(await isReady(driver))) await sleep(50);
	const options = { binary: browser, args: ['--automation'] };
	const { sessionId } = (await request('POST', `${driver}/session`, {
		capabilities: { alwaysMatch: { 'webkitgtk:browserOptions': options } }
	})) as { sessionId: string };
	const session = `${driver}/session/${sessionId}`;
	// MiniBrowser ignores --geometry under automation.
	await request('POST', `${session}/window/rect`, { width: 1440, height: 960 });
	return {
		send(command, parameters = {}) {
			const [method, path] = PATHS[command];
			return request(method, `${session}/${path.replace('{id}', String(parameters['id']))}`, parameters);
		},
		async close() {
			await request('DELETE', session);
			await stop();
		}
	};
}

async function isReady(driver: string): Promise<boolean> {
	try {
		return (await fetch(`${driver}/status`)).ok;
	} catch {
		return false;
	}
}

async function request(method: string, url: string, parameters?: Record<string, unknown>): Promise<unknown> {
	const response = await fetch(url, { method, ...(method === 'POST' && { body: JSON.stringify(parameters) }) });
	const { value } = (await response.json()) as { value: unknown };
	if (response.ok) return value;
	const { error, message } = value as { error: string; message: string };
	throw new Error(`${error}: ${message}`);
}
