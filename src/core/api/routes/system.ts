import { isOlder } from '../../era/api-version.ts';
import { ApiError } from '../error.ts';
import { json, streaming, type Route } from '../route.ts';
import { usageByKind } from '../wire/disk-usage.ts';
import type { SystemInfo, UsageOfKind } from '../wire/system.ts';

const PING_TYPE = 'text/plain; charset=utf-8';
const NOT_CACHED = { 'Cache-Control': 'no-cache, no-store, must-revalidate', Pragma: 'no-cache' };

export const systemRoutes: readonly Route[] = [
	{ method: 'GET', path: '/_ping', handler: ping },
	{ method: 'HEAD', path: '/_ping', since: '1.40', handler: ping },
	{
		method: 'GET',
		path: '/version',
		responseType: 'version',
		*handler({ backend }) {
			return json(200, yield* backend.system.version());
		}
	},
	{
		method: 'GET',
		path: '/info',
		responseType: 'info',
		*handler({ backend }) {
			const info = yield* backend.system.info();
			return json(200, withSwarm(info, yield* backend.swarm.info()));
		}
	},
	{
		method: 'GET',
		path: '/events',
		*handler({ backend, query, version }) {
			const isLean = !isOlder(version, '1.52');
			const since = query.seconds('since');
			const until = query.seconds('until');
			if (since !== undefined && until !== undefined && since > until) {
				throw new ApiError(
					'invalid',
					`\`since\` time (${Math.trunc(since)}) cannot be after \`until\` time (${Math.trunc(until)})`
				);
			}
			const stream = yield* backend.system.events({
				filters: query.filters(),
				isLean,
				...(since !== undefined && { since }),
				...(until !== undefined && { until })
			});
			return streaming(stream, { 'Content-Type': isLean ? 'application/jsonl' : 'application/json' });
		}
	},
	{
		method: 'GET',
		path: '/system/df',
		since: '1.25',
		responseType: 'diskUsage',
		*handler({ backend, query, version }) {
			const usage = yield* backend.system.diskUsage();
			if (isOlder(version, '1.52')) return json(200, usage);
			const isVerbose = query.flag('verbose');
			const kinds = Object.entries<UsageOfKind<unknown>>({ ...usageByKind(usage) });
			const shown = kinds.map(([name, kind]) => [name, withoutZeros(kind, isVerbose)] as const);
			return json(200, { ...(isVerbose ? {} : usage), ...Object.fromEntries(shown) });
		}
	},
	{
		method: 'POST',
		path: '/auth',
		body: 'AuthConfig',
		*handler({ backend, json: body }) {
			return json(200, yield* backend.system.login(body()));
		}
	}
];

function* ping({ backend, era }: Parameters<Route['handler']>[0]): ReturnType<Route['handler']> {
	if (!era.capabilities.versionHeaders) return { status: 200, headers: { 'Content-Type': PING_TYPE }, body: 'OK' };
	const recent = era.capabilities.swarmHeader ? { 'Builder-Version': '2', Swarm: yield* backend.swarm.status() } : {};
	return { status: 200, headers: { 'Content-Type': PING_TYPE, ...NOT_CACHED, ...recent }, body: 'OK' };
}

function withoutZeros(kind: UsageOfKind<unknown>, withItems: boolean): Partial<UsageOfKind<unknown>> {
	const hasItems = withItems && kind.Items.length > 0;
	return Object.fromEntries(Object.entries(kind).filter(([key, value]) => (key === 'Items' ? hasItems : value !== 0)));
}

/** Adds the swarm info and its warnings. `Swarm` goes after `DefaultRuntime`, to match Go's field order. */
function withSwarm(info: Omit<SystemInfo, 'Swarm'>, swarm: SystemInfo['Swarm']): SystemInfo {
	const result: Record<string, unknown> = {};
	for (const [key, value] of Object.entries(info)) {
		result[key] = value;
		if (key === 'DefaultRuntime') result['Swarm'] = swarm;
	}
	result['Swarm'] ??= swarm;
	const warnings = (info['Warnings'] as SystemInfo['Warnings']) ?? [];
	if (swarm.Warnings) result['Warnings'] = [...warnings, ...swarm.Warnings];
	return result as unknown as SystemInfo;
}
