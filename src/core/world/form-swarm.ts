import type { ApiResponse } from '../api/wire/http.ts';
import { invariant } from '../sim/invariant.ts';
import { sleep, type Process } from '../sim/process.ts';
import type { Sim } from '../sim/sim.ts';
import type { Machine } from './machine.ts';

/** Timeout for forming the swarm, in virtual ms. It's enough for the largest cluster with any seed. */
const LIMIT_MS = 120_000;

/** Forms a swarm through the engines' API, and runs the simulation until all nodes are ready. */
export function formSwarm(sim: Sim, machines: readonly Machine[]): void {
	const first = machines[0]!;
	let formed = false;
	const form = function* (): Process {
		// Use a different address pool if Docker's default would overlap the private network.
		const pool = first.net.isHosted && first.address.startsWith('10.0.') && { DefaultAddrPool: ['10.20.0.0/16'] };
		const body = {
			ListenAddr: '0.0.0.0:2377',
			AdvertiseAddr: first.address,
			ForceNewCluster: false,
			Spec: {},
			...pool
		};
		expectOk(yield* first.engine.handler({ method: 'POST', path: '/swarm/init', body }), 'init');
		const tokens = first.era.capabilities.joinTokens
			? (
					expectOk(yield* first.engine.handler({ method: 'GET', path: '/swarm' }), 'tokens').body as {
						JoinTokens: { Manager: string; Worker: string };
					}
				).JoinTokens
			: undefined;
		for (const machine of machines.slice(1)) {
			const isManager = machine.role === 'manager';
			const body = {
				ListenAddr: '0.0.0.0:2377',
				AdvertiseAddr: machine.address,
				RemoteAddrs: [`${first.address}:2377`],
				...(tokens ? { JoinToken: isManager ? tokens.Manager : tokens.Worker } : { Manager: isManager })
			};
			expectOk(
				yield* machine.engine.handler({ method: 'POST', path: '/swarm/join', body }),
				`join ${machine.hostname}`
			);
		}
		for (;;) {
			const nodes = expectOk(yield* first.engine.handler({ method: 'GET', path: '/nodes' }), 'nodes').body as {
				Status: { State: string };
				ManagerStatus?: { Reachability: string };
			}[];
			const ready = nodes.filter((node) => node.Status.State === 'ready').length;
			const managers = nodes.filter((node) => node.ManagerStatus?.Reachability === 'reachable').length;
			if (ready === machines.length && managers === machines.filter((m) => m.role === 'manager').length) break;
			yield* sleep(100);
		}
		formed = true;
		return 0;
	};
	// Clear the trace's current cause, so that forming the swarm isn't attributed to the last machine's boot.
	sim.trace.cause = 0;
	sim.root.spawn(form(), { name: 'form the swarm' });
	while (!formed) {
		invariant(sim.step() && sim.now < LIMIT_MS, 'the swarm was not formed in time', sim.now);
	}
	// Let the last assignments settle, and stop on a whole second.
	sim.runUntil(Math.ceil((sim.now + 1000) / 1000) * 1000);
}

function expectOk(response: ApiResponse, what: string): ApiResponse {
	invariant(
		response.status >= 200 && response.status < 300,
		`forming the swarm: ${what}`,
		response.status,
		response.body
	);
	return response;
}
