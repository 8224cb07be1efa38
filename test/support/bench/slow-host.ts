import { existsSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, normalize } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { TYPES } from '../static-site.ts';
import { FOR_OFFLINE } from './whole-lesson.ts';

/** A simulated network connection, shared by all downloads. */
export interface Line {
	latencyMs: number;
	/** Bandwidth. 0 means unlimited. */
	bytesPerMs: number;
}

export const FAST: Line = { latencyMs: 0, bytesPerMs: 0 };
/** 1.6 Mbit/s with 150 ms latency. */
export const SLOW: Line = { latencyMs: 150, bytesPerMs: 200 };

export interface Host {
	origin: string;
	directory: string;
	/**
	 * Returns the compressed bytes sent since the last call.
	 * @param until ignore bytes sent after this Unix time, in milliseconds
	 */
	sent(until?: number): number;
	/** Resolves when nothing has been sent for half a second. */
	rest(): Promise<void>;
	close(): void;
}

/** Cache of compressed files, because compression competes with the page for the CPU. */
const packed = new Map<string, Buffer>();

function pack(file: string): Buffer {
	const known = packed.get(file);
	if (known) return known;
	const plain = readFileSync(file);
	const content = extname(file) === '.woff2' ? plain : gzipSync(plain, { level: 9 });
	packed.set(file, content);
	return content;
}

/**
 * Serves a folder with gzip over a throttled connection. The browser's own throttling misses workers' downloads and
 * per-request latency.
 */
export async function hostOver(directory: string, line: Line): Promise<Host> {
	let sent: { at: number; bytes: number }[] = [];
	let sentAt = 0;
	/** The time at which the connection finishes its queued transfers. */
	let freeAt = 0;
	const server = createServer((request, response) => {
		const path = normalize(decodeURIComponent((request.url ?? '/').split('?')[0]!));
		const file = join(directory, path === '/' ? 'index.html' : path);
		const type = TYPES[extname(file)];
		if (!type || !existsSync(file) || !statSync(file).isFile()) return void response.writeHead(404).end();
		const content = pack(file);
		const encoding = extname(file) === '.woff2' ? {} : { 'content-encoding': 'gzip' };
		response.setHeader('content-type', type);
		const begin = performance.now() + line.latencyMs;
		freeAt = Math.max(freeAt, begin) + (line.bytesPerMs === 0 ? 0 : content.length / line.bytesPerMs);
		setTimeout(
			() => {
				sentAt = performance.now();
				if (!FOR_OFFLINE.test(path)) sent.push({ at: Date.now(), bytes: content.length });
				// Without caching, Chromium would request the icon again at each step.
				const cache = path.includes('favicon') ? 'max-age=600' : 'no-store';
				response.writeHead(200, { 'cache-control': cache, ...encoding }).end(content);
			},
			Math.max(0, freeAt - performance.now())
		);
	})
		.listen(0, '127.0.0.1')
		.unref();
	await new Promise((listening) => server.once('listening', listening));
	return {
		origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
		directory,
		sent(until = Infinity) {
			const counted = sent.filter(({ at }) => at <= until);
			sent = sent.filter(({ at }) => at > until);
			return counted.reduce((sum, { bytes }) => sum + bytes, 0);
		},
		async rest() {
			while (performance.now() - sentAt < 500) await sleep(50);
		},
		close: () => server.close()
	};
}
