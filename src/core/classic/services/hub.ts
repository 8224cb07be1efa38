import type { ApiHandler } from '../../api/wire/http.ts';
import type { Rng } from '../../sim/rng.ts';
import { bodyText, jsonResponse, parseTarget, textResponse } from './http.ts';
import type { KeyTree } from './key-tree.ts';

/** Hostnames of Docker's hosted discovery service. rc1 uses the first, and Swarm 1.2 the second. */
export const HUB_NAMES = ['discovery-stage.hub.docker.com', 'discovery.hub.docker.com'] as const;

/**
 * Implements Docker's hosted discovery service, which maps cluster tokens to addresses. It has no authentication and
 * accepts any token. Source: discovery/token/README.md.
 */
export function hubApi(keys: KeyTree, rng: Rng): ApiHandler {
	return function* (request) {
		const { path, query } = parseTarget(request);
		const match = /^\/v1\/clusters(?:\/([^/]+))?\/?$/.exec(path);
		if (!match) return textResponse(404, '404 page not found\n');
		const token = match[1];
		if (token === undefined) {
			if (request.method !== 'POST') return textResponse(405, 'Method Not Allowed\n');
			const made = rng.hex(32);
			keys.set(`${made}/`, '');
			return textResponse(200, made);
		}
		const folder = `${token}/`;
		const known = keys.withPrefix(folder);
		switch (request.method) {
			case 'POST': {
				const ttl = Number(query.get('ttl') ?? 0);
				const address = bodyText(request).trim();
				keys.set(`${folder}${address}`, address, ttl > 0 ? { ttlMs: ttl * 1000 } : {});
				return textResponse(200, '');
			}
			case 'DELETE':
				for (const [key] of known) keys.delete(key);
				return textResponse(200, '');
			default:
				if (known.length === 0) return textResponse(404, 'Not Found\n');
				return jsonResponse(
					200,
					known.flatMap(([, { value }]) => (value === '' ? [] : [value]))
				);
		}
	};
}
