import { Deferred, self, type Process } from '../../sim/process.ts';
import { isStatic } from '../discovery/discovery.ts';
import { SwarmError } from '../error.ts';
import { discoveryOf, durationFlag, openDiscoveryFromFlags } from './common.ts';
import type { CommandContext } from './swarm.ts';

/** Implements `swarm list`, which prints the registered addresses without contacting the engines. */
export function* list(run: CommandContext): Process<number> {
	const { sys, dialect } = run;
	const url = discoveryOf(run);
	let addresses: string[];
	if (dialect === 'rc1') {
		if (url === '') throw new SwarmError('--discovery required to list a cluster');
		addresses = yield* openDiscoveryFromFlags(run, url, { heartbeatMs: 0 }).fetch();
	} else {
		if (url === '') throw new SwarmError("discovery required to list a cluster. See 'swarm list --help'.");
		const timeout = durationFlag(run, 'timeout');
		if (timeout <= 0) throw new SwarmError('--timeout should be a positive number');
		addresses = yield* firstWatchResult(run, url, timeout);
	}
	const { sim, hostname: where } = sys.machine;
	if (isStatic(url, dialect)) sim.trace.emit({ type: 'discovery.list', where, discovery: url, addresses });
	for (const address of addresses) yield* sys.stdout.write(`${address}\n`);
	return 0;
}

/**
 * Watches the discovery service and returns the first list of addresses.
 * @throws SwarmError
 */
function* firstWatchResult(run: CommandContext, url: string, timeoutMs: number): Process<string[]> {
	const discovery = openDiscoveryFromFlags(run, url, { heartbeatMs: timeoutMs });
	const scope = (yield* self()).scope.child('swarm list');
	const first = new Deferred<string[] | SwarmError>();
	try {
		const watch = function* (): Process {
			yield* discovery.watch(
				(addresses) => first.resolve(addresses),
				(message) => first.resolve(new SwarmError(message))
			);
			return 0;
		};
		scope.spawn(watch(), { name: 'swarm list watch' });
		const answer = yield* first.wait(timeoutMs);
		if (answer === undefined) throw new SwarmError('Timed out');
		if (answer instanceof SwarmError) throw answer;
		return answer;
	} finally {
		scope.end();
	}
}
