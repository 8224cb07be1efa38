import { sleep, type Process } from '../../sim/process.ts';
import { isStatic } from '../discovery/discovery.ts';
import { SwarmError } from '../error.ts';
import { formatDuration } from '../../formats/go-duration.ts';
import { discoveryOf, durationFlag, openDiscoveryFromFlags } from './common.ts';
import type { CommandContext } from './swarm.ts';
import { isAddress } from './values.ts';

/** Implements `swarm join`, which registers an engine's address with the discovery service on every heartbeat. */
export function* join(run: CommandContext): Process<number> {
	const { sys, dialect } = run;
	const { sim, hostname } = sys.machine;
	const url = discoveryOf(run);
	const traceState = (address: string, state: 'registering' | 'stopped'): void => {
		const seq = sim.trace.emit({ type: 'classic.agent', where: hostname, address, discovery: url, state });
		if (state === 'stopped') sim.trace.latest.set(`${address} stopped`, seq);
	};
	const traceRefusal = (address: string): void => {
		if (isStatic(url, dialect)) sim.trace.emit({ type: 'discovery.refusal', where: hostname, discovery: url, address });
	};
	let address = '';
	try {
		if (dialect === 'rc1') {
			if (url === '') throw new SwarmError('--discovery required to join a cluster');
			const heartbeatMs = Number(run.args.text('heartbeat')) * 1000;
			const discovery = openDiscoveryFromFlags(run, url, { heartbeatMs });
			const addr = run.args.text('addr');
			if (!isAddress(addr, dialect)) throw new SwarmError('--addr should be of the form ip:port or hostname:port');
			traceRefusal(addr);
			yield* discovery.register(addr);
			address = addr;
			traceState(address, 'registering');
			for (;;) {
				yield* sleep(heartbeatMs);
				yield* logErrors(run, discovery.register(address));
			}
		}
		if (url === '') throw new SwarmError("discovery required to join a cluster. See 'swarm join --help'.");
		const addr = run.args.text('advertise');
		if (addr === '') throw new SwarmError('missing mandatory --advertise flag');
		if (!isAddress(addr, dialect)) throw new SwarmError('--advertise should be of the form ip:port or hostname:port');
		const delayMs = durationFlag(run, 'delay');
		if (delayMs < 0) throw new SwarmError('--delay should not be a negative number');
		const heartbeatMs = durationFlag(run, 'heartbeat');
		if (heartbeatMs < 1000) throw new SwarmError('--heartbeat should be at least one second');
		const ttlMs = durationFlag(run, 'ttl');
		if (ttlMs <= heartbeatMs) throw new SwarmError('--ttl must be strictly superior to the heartbeat value');
		const discovery = openDiscoveryFromFlags(run, url, { heartbeatMs, ttlMs });
		if (delayMs > 0) {
			const wait = sys.machine.rng.fork(`join delay at ${sim.now}`).int(delayMs);
			yield* run.log.write(
				'info',
				`Add a random delay ${formatDuration(wait * 1e6)} to avoid synchronized registration`
			);
			yield* sleep(wait);
		}
		address = addr;
		traceRefusal(address);
		traceState(address, 'registering');
		for (;;) {
			const fields = { addr, discovery: url };
			yield* run.log.write(
				'info',
				`Registering on the discovery service every ${formatDuration(heartbeatMs * 1e6)}...`,
				fields
			);
			yield* logErrors(run, discovery.register(addr));
			yield* sleep(heartbeatMs);
			sim.trace.cause = 0;
		}
	} finally {
		if (address !== '') traceState(address, 'stopped');
	}
}

/** Runs a registration and logs any error, so that the agent can retry on the next heartbeat. */
function* logErrors(run: CommandContext, register: Process<void>): Process<void> {
	try {
		yield* register;
	} catch (error) {
		if (!(error instanceof SwarmError)) throw error;
		yield* run.log.write('error', error.message);
	}
}
