import { expect, test } from 'vitest';
import type { EraId } from '../../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';

/** Returns a command's output in a single-node swarm. */
function errorOf(era: EraId, command: string): string {
	const cluster = { machines: numberedMachines(1, 0), formed: true, network: DEFAULT_NETWORK };
	const world = new World({ version: RECORDING_VERSION, seed: 4, era, cluster, lesson: '', inputs: [], end: 0 });
	let printed = '';
	world.sim.runUntil(20_000);
	world.run('mgr1', command, ({ stderr }) => (printed = stderr));
	world.sim.runUntil(60_000);
	return printed.trim();
}

const CREATE = 'docker service create --endpoint-mode dnsrr --publish 6379:6379 --name db redis';

test.each([
	['1.12.3', "code = 3 desc = EndpointSpec: ports can't be used with dnsrr mode"],
	[
		'19.03',
		"code = InvalidArgument desc = EndpointSpec: port published with ingress mode can't be used with dnsrr mode"
	]
] as const)("engine %s uses its own version's wording for swarm errors", (era, error) => {
	expect(errorOf(era, CREATE)).toBe(`Error response from daemon: rpc error: ${error}`);
});
