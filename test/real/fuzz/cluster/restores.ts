import type { Rng } from '../../../../src/core/sim/rng.ts';
import { randomCommand, UNLOCK_KEY } from './commands.ts';
import { randomFault } from './faults.ts';
import type { Step } from './plan.ts';

const BACK_UP = 'tar -czf swarm.bkp -C /var/lib/docker swarm';
/** Takes a manager's disk back in time, which Raft relies on never happening. */
export const RESTORE =
	'systemctl stop docker.socket docker; rm -r /var/lib/docker/swarm; tar -xzf swarm.bkp -C /var/lib/docker; systemctl start docker';

export const RESTORE_NAMES = ['back up', 'restore'];

/** Returns steps that back up the managers, change the swarm, and then restore some of them while the others are away or not. */
export function restoringSteps(names: readonly string[], rng: Rng): Step[] {
	const managers = rng.shuffle(names.filter((name) => name.startsWith('mgr')));
	const restored = managers.slice(0, 1 + rng.int(managers.length));
	const survivors = managers.slice(restored.length);
	const run = (name: string, machine: string, command: string): Step => ({
		name,
		machine,
		command,
		waitMs: rng.int(4000)
	});
	const commands = (count: number): Step[] =>
		Array.from({ length: count }, () => ({ ...randomCommand(names, false, rng), waitMs: rng.int(4000) }));
	const fault = (name: string, rest: string): Step => ({ name, fault: `${name} ${rest}`.trimEnd(), waitMs: 1000 });
	const unlock = (machine: string): Step => run('swarm unlock', machine, `echo ${UNLOCK_KEY} | docker swarm unlock`);
	const isLocked = rng.int(4) === 0;
	const absence = [
		[],
		survivors.map((name) => fault('stop', name)),
		survivors.map((name) => fault('partition', `${name} | ${names.filter((other) => other !== name).join(' ')}`))
	][rng.int(3)]!;
	return [
		...(isLocked ? [run('swarm update', managers[0]!, 'docker swarm update --autolock')] : []),
		// A swarm that has a snapshot sends it to a member whose log doesn't fit.
		...(rng.int(4) === 0 ? [run('swarm update', managers[0]!, 'docker swarm update --snapshot-interval 10')] : []),
		...restored.flatMap((name) => [run('back up', name, BACK_UP), ...commands(rng.int(2))]),
		...commands(2 + rng.int(4)),
		...absence,
		...restored.map((name) => run('restore', name, RESTORE)),
		...(isLocked ? restored.map(unlock) : []),
		// The restored managers get time for an election, and for a history of their own.
		{ ...randomFault(names, rng), waitMs: rng.int(40_000) },
		...commands(rng.int(6)),
		{ ...fault('repair', ''), waitMs: rng.int(40_000) },
		...commands(3)
	];
}
