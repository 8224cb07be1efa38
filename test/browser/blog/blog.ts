import { existsSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, normalize } from 'node:path';
import { TYPES } from '../../support/static-site.ts';

/** A test server and its request log. */
export interface Served {
	origin: string;
	requested: string[];
	close(): void;
}

/** The CSP nonce that a post's script tag needs if its labs run inline instead of in a frame. */
export const NONCE = 'c3dhcm0';

type Answer = { type: string; content: string | Buffer; headers?: Record<string, string> };

async function serve(answer: (path: string) => Answer | undefined, host = '127.0.0.1'): Promise<Served> {
	const requested: string[] = [];
	const server = createServer((request, response) => {
		const path = normalize(decodeURIComponent(request.url!.split('?')[0]!));
		requested.push(path);
		const found = answer(path);
		if (!found) return void response.writeHead(404).end();
		response.writeHead(200, { 'content-type': found.type, 'cache-control': 'no-store', ...found.headers });
		response.end(found.content);
	}).listen(0, host);
	await new Promise((listening) => server.once('listening', listening));
	return {
		origin: `http://${host}:${(server.address() as AddressInfo).port}`,
		requested,
		close: () => void (server.closeAllConnections(), server.close())
	};
}

/** Serves a built site with the CORS header that a sandboxed frame needs (docs/bloggers.md). */
export function serveLab(folder: string): Promise<Served> {
	return serve((path) => {
		const file = join(folder, path.replace(/\/$/, '/index.html'));
		const type = { ...TYPES, '.md': 'text/markdown' }[extname(file)];
		if (!type || !existsSync(file) || !statSync(file).isFile()) return undefined;
		return { type, content: readFileSync(file), headers: { 'access-control-allow-origin': '*' } };
	});
}

/**
 * Serves a blog whose Content Security Policy only allows itself and the lab.
 * @param lab origin of the site with the lessons
 * @param posts the embed markup, by post name
 * @param host the address to listen on. Browsers treat each address as a separate site.
 */
export function serveBlog(lab: string, posts: Readonly<Record<string, string>>, host?: string): Promise<Served> {
	const read = (name: string): string => readFileSync(join(import.meta.dirname, name), 'utf8');
	const framed = `default-src 'none'; style-src 'self'; img-src 'self' ${lab}; script-src ${lab}; frame-src ${lab}`;
	// The Content Security Policy that docs/bloggers.md gives for inline labs.
	const inline = `default-src 'none'; style-src 'self' ${lab} 'nonce-${NONCE}'; img-src 'self' ${lab} data:; script-src ${lab}; connect-src ${lab}; font-src ${lab}; worker-src ${lab} blob:; frame-src 'none'`;
	return serve((path) => {
		// Browsers request the favicon automatically.
		if (path === '/favicon.ico') return { type: 'image/svg+xml', content: '<svg xmlns="http://www.w3.org/2000/svg"/>' };
		if (path === '/theme.css' || path === '/code.css') return { type: 'text/css', content: read(path) };
		const embeds = posts[path.slice(1)];
		if (embeds === undefined) return undefined;
		// A series reads its first page for readers who arrive at a later one.
		const own = embeds.includes(' series=') ? "; connect-src 'self'" : '';
		return {
			type: 'text/html; charset=utf-8',
			content: read('post.html').replace('<!-- embeds -->', embeds.replaceAll('LAB', lab)),
			headers: { 'content-security-policy': embeds.includes('isolation="inline"') ? inline : framed + own }
		};
	}, host);
}
