import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';

/**
 * Generates an unguessable access token. `swarmlab connect` puts it at the start of every URL path, so the link alone
 * grants access.
 */
export const newToken = (): string => randomBytes(24).toString('base64url');

/**
 * Authorises a request, which gives it full control of the swarm. The request must have the token, our own Host header
 * (to prevent DNS rebinding), and no foreign origin.
 * @returns the path after the token, or the reason for refusing
 */
export function admit(request: IncomingMessage, token: string, port: number): { path: string } | { refusal: string } {
	const hosts = [`127.0.0.1:${port}`, `localhost:${port}`];
	const { host = '', origin } = request.headers;
	if (!hosts.includes(host)) return { refusal: `this server only answers at http://${hosts[0]}` };
	// Browsers always send Origin with a POST, so only a GET may omit it.
	if (origin === undefined ? request.method !== 'GET' : origin !== `http://${host}`)
		return { refusal: 'this server only answers its own page' };
	if (request.headers['sec-fetch-site'] === 'cross-site') return { refusal: 'this server only answers its own page' };
	const [, given = '', ...rest] = (request.url ?? '').replace(/[?#].*/, '').split('/');
	if (!isSameToken(given, token) || rest.length === 0)
		return { refusal: 'the address must be the whole one that `swarmlab connect` has printed' };
	return { path: rest.join('/') };
}

export function isSameToken(given: string, token: string): boolean {
	const [a, b] = [Buffer.from(given), Buffer.from(token)];
	return a.length === b.length && timingSafeEqual(a, b);
}
