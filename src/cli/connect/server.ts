import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ClientAction, ActionResponse } from '../../common/connect-protocol.ts';
import { InputError } from '../../site/input-error.ts';
import { listen } from '../serve/listen.ts';
import { mimeTypeOf } from '../../site/file-server.ts';
import { admit, newToken } from './guard.ts';
import { POLICY } from './page-files.ts';
import type { SharedSwarm, Tab } from './shared-swarm.ts';

const HEADERS = {
	'content-security-policy': POLICY,
	'cache-control': 'no-store',
	'cross-origin-opener-policy': 'same-origin',
	'cross-origin-resource-policy': 'same-origin',
	'referrer-policy': 'no-referrer',
	'x-content-type-options': 'nosniff'
};
/** Maximum size of a request body, large enough for any reasonable paste. */
const MAX_BODY_BYTES = 5_000_000;

/**
 * Serves the page for a real swarm on 127.0.0.1.
 * @param port the port to listen on, or 0 for any free port
 * @throws InputError if the port can't be used
 */
export async function serveSwarm(
	shared: SharedSwarm,
	files: ReadonlyMap<string, string | Uint8Array>,
	port: number
): Promise<{ address: string; close(): void }> {
	const token = newToken();
	const tabs = new Map<string, Tab>();
	const server = createServer((request, response) => {
		for (const [name, value] of Object.entries(HEADERS)) response.setHeader(name, value);
		const admitted = admit(request, token, (server.address() as AddressInfo).port);
		if ('refusal' in admitted) return refuse(response, 403, admitted.refusal);
		const { path } = admitted;
		if (path === 'events' && request.method === 'GET') return join(request, response);
		if (path === 'do' && request.method === 'POST') return void act(request, response);
		const content = files.get(path || 'index.html');
		if (content === undefined || request.method !== 'GET') return refuse(response, 404, "there's nothing here");
		response.setHeader('content-type', mimeTypeOf(path || 'index.html')).end(content);
	});

	/** Streams events to a tab in one response, which stays open until the tab closes. */
	function join(request: IncomingMessage, response: ServerResponse): void {
		const id = tabOf(request);
		response.writeHead(200, { 'content-type': 'application/x-ndjson' });
		const tab: Tab = { send: (line) => response.write(`${line}\n`), close: () => response.end() };
		tabs.set(id, tab);
		const leave = shared.join(tab);
		response.on('close', () => {
			leave();
			if (tabs.get(id) === tab) tabs.delete(id);
		});
	}

	async function act(request: IncomingMessage, response: ServerResponse): Promise<void> {
		const done: ActionResponse = {};
		try {
			const actions = JSON.parse(await readBody(request)) as ClientAction[];
			for (const one of actions) await shared.perform(one, tabs.get(tabOf(request)));
		} catch (error) {
			done.error = (error as Error).message;
			if (!(error instanceof InputError)) process.stderr.write(`swarmlab connect: ${done.error}\n`);
		}
		response.setHeader('content-type', 'application/json').end(JSON.stringify(done));
	}

	await listen(server, port);
	return {
		address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/${token}/`,
		close() {
			shared.close();
			server.close();
			server.closeAllConnections();
		}
	};
}

const tabOf = ({ url = '' }: IncomingMessage): string => /\?tab=(\w+)/.exec(url)?.[1] ?? '';

function refuse(response: ServerResponse, status: number, why: string): void {
	response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${why}\n`);
}

async function readBody(request: IncomingMessage): Promise<string> {
	const parts: Buffer[] = [];
	let size = 0;
	for await (const part of request as AsyncIterable<Buffer>) {
		size += part.length;
		if (size > MAX_BODY_BYTES) throw new InputError("that's too much at once");
		parts.push(part);
	}
	return Buffer.concat(parts).toString();
}
