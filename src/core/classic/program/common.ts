import { openDiscovery, type Discovery } from '../discovery/discovery.ts';
import { SwarmError } from '../error.ts';
import type { CommandContext } from './swarm.ts';
import { clusterOption, parseDuration } from './values.ts';

/**
 * Returns the discovery URL, or '' if none is set. rc1 reads `--discovery`, and Swarm 1.2 reads the positional argument
 * or $SWARM_DISCOVERY.
 */
export function discoveryOf({ args, dialect, sys }: CommandContext): string {
	if (dialect === 'rc1') return args.text('discovery');
	return args.positionals.length === 1 ? args.positionals[0]! : (sys.env.get('SWARM_DISCOVERY') ?? '');
}

/**
 * Parses a duration flag into milliseconds.
 * @throws SwarmError if the value is invalid
 */
export function durationFlag({ args }: CommandContext, name: string): number {
	try {
		return parseDuration(args.text(name));
	} catch (error) {
		if (!(error instanceof SwarmError)) throw error;
		throw new SwarmError(`invalid --${name}: ${error.message}`);
	}
}

/** @throws SwarmError */
export function openDiscoveryFromFlags(
	{ sys, dialect, args }: CommandContext,
	url: string,
	times: { heartbeatMs: number; ttlMs?: number | undefined }
): Discovery {
	const options = dialect === 'rc1' ? [] : args.list('discovery-opt');
	if (options.some((option) => !option.includes('='))) {
		throw new SwarmError('--discovery-opt must contain key=value strings');
	}
	const path = clusterOption(options, 'kv.path');
	const { net, hostname, files } = sys.machine;
	return openDiscovery(url, {
		dialect,
		net,
		from: hostname,
		files,
		heartbeatMs: times.heartbeatMs,
		ttlMs: times.ttlMs,
		...(path === undefined ? {} : { path })
	});
}
