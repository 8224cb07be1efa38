import { request } from 'node:http';
import {
	decodeMessage,
	type ClientAction,
	type ActionResponse,
	type FromServer
} from '../../../src/common/connect-protocol.ts';

/** Sends an arbitrary request, including ones that no browser would send. */
export function ask(
	address: string,
	options: { method?: string; headers?: Record<string, string>; body?: string } = {}
): Promise<{ status: number; text: string; headers: Record<string, string | string[] | undefined> }> {
	return new Promise((resolve, reject) => {
		const { method = 'GET', headers = {}, body } = options;
		const call = request(address, { method, headers }, (response) => {
			let text = '';
			response.setEncoding('utf8').on('data', (part: string) => (text += part));
			response.on('end', () => resolve({ status: response.statusCode!, text, headers: response.headers }));
		});
		call.on('error', reject);
		call.end(body);
	});
}

/** A client that talks to the `swarmlab connect` server as a browser tab would. */
export class TestTab {
	readonly heard: FromServer[] = [];
	/** The raw text of everything that the server has sent. */
	text = '';
	/** What each terminal has printed. */
	readonly printed: Record<string, string> = {};
	isOver = false;
	private readonly call;

	constructor(
		readonly address: string,
		private readonly name: string
	) {
		this.call = request(`${address}events?tab=${name}`, (response) => {
			let rest = '';
			response.setEncoding('utf8').on('data', (part: string) => {
				this.text += part;
				const lines = (rest + part).split('\n');
				rest = lines.pop()!;
				for (const line of lines) this.hear(decodeMessage(line) as FromServer);
			});
			response.on('close', () => (this.isOver = true));
			response.on('error', () => {});
		});
		this.call.on('error', () => {});
		this.call.end();
	}

	async act(...acts: ClientAction[]): Promise<ActionResponse> {
		const origin = new URL(this.address).origin;
		const body = JSON.stringify(acts);
		const { text } = await ask(`${this.address}do?tab=${this.name}`, { method: 'POST', headers: { origin }, body });
		return JSON.parse(text) as ActionResponse;
	}

	type(machine: string, text: string): Promise<ActionResponse> {
		return this.act({ type: 'input', machine, text });
	}

	last<Type extends FromServer['type']>(type: Type): Extract<FromServer, { type: Type }> | undefined {
		return this.heard.findLast((one): one is Extract<FromServer, { type: Type }> => one.type === type);
	}

	close(): void {
		this.call.destroy();
	}

	private hear(message: FromServer): void {
		this.heard.push(message);
		if (message.type === 'whole') Object.assign(this.printed, message.output);
		if (message.type === 'output') this.printed[message.machine] = (this.printed[message.machine] ?? '') + message.text;
	}
}
