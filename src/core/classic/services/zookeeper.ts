import type { ApiHandler } from '../../api/wire/http.ts';
import { park } from '../../sim/process.ts';
import type { Sim } from '../../sim/sim.ts';
import { bodyText, jsonResponse, parseTarget } from './http.ts';
import type { KeyTree } from './key-tree.ts';

const WAIT_MS = 60_000;

/**
 * Implements ZooKeeper's znodes over HTTP instead of its binary protocol, so that curl can inspect them. Supports GET,
 * PUT and DELETE. The `session` and `timeout` parameters make a znode ephemeral.
 */
export function zookeeperApi(sim: Sim, keys: KeyTree): ApiHandler {
	return function* (request) {
		const { path, query } = parseTarget(request);
		const znode = path.replace(/\/$/, '');
		const session = query.get('session') ?? '';
		const ttlMs = Number(query.get('timeout') ?? 0) * 1000;
		if (request.method === 'PUT') {
			const old = keys.get(znode);
			if (old && query.has('create') && old.session !== session) return jsonResponse(409, { error: 'NodeExists' });
			const isSame = old?.session === session && old.value === bodyText(request);
			// Writing the same value to an ephemeral znode only renews its TTL.
			if (isSame && ttlMs > 0) keys.renew(znode, ttlMs);
			else keys.set(znode, bodyText(request), { session, ...(ttlMs > 0 ? { ttlMs } : {}) });
			return jsonResponse(200, { path: znode });
		}
		if (request.method === 'DELETE') {
			return keys.delete(znode) ? jsonResponse(200, {}) : jsonResponse(404, { error: 'NoNode' });
		}
		const since = Number(query.get('since') ?? -1);
		const until = sim.now + WAIT_MS;
		while (since >= 0 && keys.index <= since && sim.now < until) yield* park(keys.changed, until - sim.now);
		const headers = { 'X-Zxid': String(keys.index) };
		const entry = keys.get(znode);
		const children = keys.withPrefix(`${znode}/`);
		if (!entry && children.length === 0) return jsonResponse(404, { error: 'NoNode' }, headers);
		return jsonResponse(
			200,
			{
				...(entry ? { data: entry.value, ephemeral: entry.expiresAt !== undefined } : {}),
				children: [...new Set(children.map(([name]) => name.slice(znode.length + 1).split('/')[0]!))]
			},
			headers
		);
	};
}
