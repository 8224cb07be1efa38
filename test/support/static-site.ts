import { existsSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, posix } from 'node:path';
import type { Browser } from 'playwright';
import { launchBrowser } from './install/browser.ts';

export const TYPES: Readonly<Record<string, string>> = {
	'.html': 'text/html; charset=utf-8',
	'.js': 'text/javascript',
	'.css': 'text/css',
	'.svg': 'image/svg+xml',
	'.txt': 'text/plain',
	'.woff2': 'font/woff2',
	'.json': 'application/json',
	'.png': 'image/png'
};

export interface StaticSite {
	origin: string;
	/** The path of each request, in order. */
	requested: string[];
	close(): void;
}

/** Serves a folder on a free port of 127.0.0.1, like any static host. If a file doesn't exist, the response is a plain 404. */
export async function serveStatic(directory: string): Promise<StaticSite> {
	const requested: string[] = [];
	const server = createServer((request, response) => {
		const path = posix.normalize(decodeURIComponent((request.url ?? '/').split('?')[0]!).replaceAll('\\', '/'));
		requested.push(path);
		const file = join(directory, path === '/' ? 'index.html' : path);
		const type = TYPES[extname(file)];
		if (!type || !existsSync(file) || !statSync(file).isFile()) return void response.writeHead(404).end();
		response.writeHead(200, { 'content-type': type, 'cache-control': 'no-store' }).end(readFileSync(file));
	}).listen(0, '127.0.0.1');
	await new Promise((listening) => server.once('listening', listening));
	return {
		origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
		requested,
		close: () => server.close()
	};
}

/** Launches Chromium. Throws if it isn't installed. */
export const launchChromium = (): Promise<Browser> => launchBrowser('full');

/**
 * A script that defines `__name` in a page. tsx adds calls to this helper to functions, including those that we evaluate
 * in the page.
 */
export const KEEP_NAMES = 'globalThis.__name = (given) => given';
