import { existsSync, readFileSync, statSync } from 'node:fs';
import { createServer, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, posix } from 'node:path';
import { InputError } from './input-error.ts';

const TYPES: Readonly<Record<string, string>> = {
	'.avif': 'image/avif',
	'.css': 'text/css',
	'.gif': 'image/gif',
	'.html': 'text/html; charset=utf-8',
	'.jpeg': 'image/jpeg',
	'.jpg': 'image/jpeg',
	'.js': 'text/javascript',
	'.json': 'application/json',
	'.png': 'image/png',
	'.svg': 'image/svg+xml',
	'.txt': 'text/plain; charset=utf-8',
	'.webp': 'image/webp',
	'.woff2': 'font/woff2'
};

export function mimeTypeOf(path: string): string {
	return TYPES[extname(path).toLowerCase()] ?? 'application/octet-stream';
}

/**
 * Serves a folder on 127.0.0.1.
 * @param intercept called first with the path (without a leading slash); returns true if it handled the request
 * @throws InputError if the port is in use
 */
export async function serveFolder(
	folder: string,
	port: number,
	intercept: (path: string, response: ServerResponse) => boolean = () => false
): Promise<{ address: string; server: Server }> {
	const server = createServer((request, response) => {
		// Treat backslashes as separators, as Windows would, so that `..\` can't leave the folder.
		const requested = pathOf(request.url ?? '/').replaceAll('\\', '/');
		const path = posix.normalize(requested.replace(/\/$/, '/index.html')).replace(/^\//, '');
		// Disable caching, so that authors always see their latest edits.
		response.setHeader('cache-control', 'no-cache');
		try {
			if (intercept(path, response)) return;
		} catch (error) {
			return void response.writeHead(500, { 'content-type': 'text/plain; charset=utf-8' }).end(String(error));
		}
		const file = join(folder, path);
		const isThere = !path.startsWith('..') && existsSync(file) && statSync(file).isFile();
		if (!isThere) return void response.writeHead(404).end();
		response.setHeader('content-type', mimeTypeOf(path)).end(readFileSync(file));
	});
	return { address: `http://127.0.0.1:${await listen(server, port, '127.0.0.1')}/`, server };
}

/**
 * Starts listening, and returns the actual port. Port 0 picks a free one.
 * @throws InputError if the port can't be used
 */
export async function listen(server: Server, port: number, host: string): Promise<number> {
	server.listen(port, host);
	await new Promise<void>((resolve, reject) => {
		server.once('listening', resolve);
		server.once('error', (error: NodeJS.ErrnoException) =>
			reject(
				error.code === 'EADDRINUSE'
					? new InputError(`port ${port} is already in use. Choose another one with --port.`)
					: error.code === 'EACCES'
						? new InputError(`you aren't allowed to use port ${port}. Choose another one with --port.`)
						: error
			)
		);
	});
	return (server.address() as AddressInfo).port;
}

export function pathOf(url: string): string {
	try {
		return decodeURIComponent(url.replace(/[?#].*/, ''));
	} catch {
		return '';
	}
}

/** Waits for Ctrl-C. */
export function untilStopped(): Promise<void> {
	return new Promise((resolve) => {
		for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => resolve());
	});
}
