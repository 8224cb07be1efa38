import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { findFirefox } from '../../support/install/firefox-webkit.ts';
import { WebDriver, type Command, type Connection } from './webdriver.ts';

/**
 * Starts Firefox, and controls it directly over its Marionette protocol, because Debian doesn't package geckodriver.
 * https://firefox-source-docs.mozilla.org/testing/marionette/Protocol.html
 */
export async function startFirefox(): Promise<Firefox> {
	const program = findFirefox();
	if (program === undefined) throw new Error("can't find Firefox. Install it, or set $FIREFOX to its path.");
	const profile = mkdtempSync(join(tmpdir(), 'swarmlab-firefox-'));
	const preferences = {
		// Firefox picks a free port, and writes it to a file.
		'marionette.port': 0,
		// Keeps Firefox from looking for updates and the like.
		'network.dns.disabled': true
	};
	writeFileSync(
		join(profile, 'user.js'),
		Object.entries(preferences)
			.map(([name, value]) => `user_pref(${JSON.stringify(name)}, ${JSON.stringify(value)});\n`)
			.join('')
	);
	const browser = spawn(
		program,
		[
			'--marionette',
			'--remote-allow-system-access',
			'--headless',
			'--no-remote',
			'--profile',
			profile,
			'--width',
			'1440',
			'--height',
			'900'
		],
		{ env: { ...process.env, HOME: profile }, stdio: 'ignore' }
	);
	const ended = once(browser, 'exit');
	const stop = async (): Promise<void> => {
		browser.kill();
		await ended;
		rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
	};
	try {
		const connection = new Marionette(
			await connectTo(join(profile, 'MarionetteActivePort'), () => browser.exitCode),
			stop
		);
		await connection.greeted;
		await connection.send('NewSession', { capabilities: { alwaysMatch: {} } });
		return new Firefox(connection);
	} catch (error) {
		await stop();
		throw error;
	}
}

export class Firefox extends WebDriver {
	constructor(private readonly marionette: Marionette) {
		super(marionette);
	}

	/** Blocks cookies, as one can in Firefox's settings. Pages then have no storage of any kind. */
	async blockCookies(which: 'all' | 'of other sites' = 'all'): Promise<void> {
		await this.marionette.call('Marionette:SetContext', { value: 'chrome' });
		const script = `Services.prefs.setIntPref('network.cookie.cookieBehavior', ${which === 'all' ? 2 : 1})`;
		await this.marionette.call('WebDriver:ExecuteScript', { script, args: [] });
		await this.marionette.call('Marionette:SetContext', { value: 'content' });
	}
}

async function connectTo(portFile: string, exitCode: () => number | null): Promise<Socket> {
	for (;;) {
		if (exitCode() !== null) throw new Error(`Firefox ended with exit code ${exitCode()}`);
		try {
			const port = Number(readFileSync(portFile, 'utf8'));
			if (port > 0) return connect(port, '127.0.0.1');
		} catch {
			// Firefox is still starting, so try again.
		}
		await sleep(50);
	}
}

interface Refusal {
	/** The error's code in the WebDriver standard. */
	error: string;
	message: string;
}

interface Waiting {
	resolve(value: unknown): void;
	reject(error: Error): void;
}

/** A client for Firefox's Marionette protocol. Each message has the form `LENGTH:JSON`, with the length in bytes. */
class Marionette implements Connection {
	readonly greeted: Promise<void>;
	private greet = (): void => {};
	private received: Buffer = Buffer.alloc(0);
	private readonly waiting = new Map<number, Waiting>();
	private sent = 0;

	constructor(
		private readonly socket: Socket,
		private readonly stop: () => Promise<void>
	) {
		this.greeted = new Promise((greet) => (this.greet = greet));
		socket.on('data', (bytes: Buffer) => this.read(bytes));
		socket.on('error', (error) => this.fail(error));
		socket.on('close', () => this.fail(new Error('Firefox has closed the connection')));
	}

	send(command: Command | 'NewSession', parameters: Record<string, unknown> = {}): Promise<unknown> {
		return this.call(`WebDriver:${command}`, forMarionette(command, parameters));
	}

	/** Sends a command by its Marionette name. */
	async call(name: string, parameters: Record<string, unknown>): Promise<unknown> {
		const id = ++this.sent;
		const message = JSON.stringify([0, id, name, parameters]);
		const answer = new Promise((resolve, reject) => this.waiting.set(id, { resolve, reject }));
		this.socket.write(`${Buffer.byteLength(message)}:${message}`);
		return ((await answer) as { value?: unknown }).value;
	}

	async close(): Promise<void> {
		this.socket.destroy();
		await this.stop();
	}

	private read(bytes: Buffer): void {
		this.received = Buffer.concat([this.received, bytes]);
		for (;;) {
			const start = this.received.indexOf(':') + 1;
			const end = start + Number(this.received.toString('latin1', 0, Math.max(0, start - 1)));
			if (start === 0 || this.received.length < end) return;
			const message = JSON.parse(this.received.toString('utf8', start, end)) as unknown;
			this.received = this.received.subarray(end);
			if (Array.isArray(message)) this.settle(message as [1, number, Refusal | null, unknown]);
			else this.greet();
		}
	}

	private settle([, id, error, value]: [1, number, Refusal | null, unknown]): void {
		const waiting = this.waiting.get(id);
		this.waiting.delete(id);
		if (error) waiting?.reject(new Error(`${error.error}: ${error.message}`));
		else waiting?.resolve(value);
	}

	private fail(error: Error): void {
		for (const { reject } of this.waiting.values()) reject(error);
		this.waiting.clear();
	}
}

/** Converts WebDriver parameters for Marionette, whose SwitchToFrame takes `element` instead of `id`. */
function forMarionette(command: Command | 'NewSession', parameters: Record<string, unknown>): Record<string, unknown> {
	const { id } = parameters;
	if (command !== 'SwitchToFrame' || typeof id !== 'object' || id === null) return parameters;
	return { element: Object.values(id)[0] as unknown };
}
