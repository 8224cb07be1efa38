// The situations that are hard for the Raft diagram. They're simulated, because their messages matter.
import { World } from '../../../src/common/eager-world.ts';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import type { SeenEvent } from '../../../src/core/view/cluster.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import type { Case } from './cases.ts';

const WEB = 'mgr1$ docker service create -d --name web --replicas 4 -p 8080:80 nginx';

/** @param steps commands and faults, each followed by the seconds to wait */
function simulated(
	name: string,
	about: string,
	[managers, workers]: [number, number],
	...steps: (string | number)[]
): Case {
	function build(): ReturnType<Case['build']> {
		const machines = numberedMachines(managers, workers);
		const cluster = { machines, formed: true, network: DEFAULT_NETWORK };
		const world = new World({
			version: RECORDING_VERSION,
			seed: 4,
			era: DEFAULT_ERA,
			cluster,
			lesson: '',
			inputs: [],
			end: 0
		});
		const { sim } = world;
		const events: SeenEvent[] = [...sim.trace.retained];
		sim.trace.listen((event) => events.push(event));
		for (const step of steps) {
			if (typeof step === 'number') sim.runUntil(sim.now + step * 1000);
			else if (step.startsWith('fault ')) world.fault(step.slice('fault '.length));
			else world.run(...(step.split('$ ') as [string, string]), () => {});
		}
		return { events, now: sim.now, managers: world.view.managers() };
	}
	return { name, about, diagrams: ['raft', 'replicas', 'ingress'], build };
}

export const MANAGER_CASES: readonly Case[] = [
	simulated('quiet', 'only heartbeats', [3, 2], 5.5),
	simulated('one-manager', 'a change counts at once', [1, 2], WEB, 12),
	simulated('passed-on', 'a follower passes a change to the leader', [4, 2], WEB.replace('mgr1', 'mgr3'), 12),
	simulated(
		'updated-through-follower',
		'a follower looks a service up, and passes its change on',
		[3, 1],
		WEB,
		12,
		'mgr2$ docker service scale -d web=5',
		3
	),
	simulated('asked-follower', 'a follower passes a question to the leader', [3, 1], 'mgr2$ docker node ls', 3),
	simulated('promoted', 'a worker joins the managers', [2, 2], 'mgr1$ docker node promote wrk1', 8),
	simulated('timers-running', 'the leader has just lost power', [3, 3], WEB, 12, 'fault power off mgr1', 6),
	simulated('elected', 'a new leader', [4, 2], WEB, 12, 'fault power off mgr1', 22),
	simulated('seven-managers', 'an election among seven', [7, 1], WEB, 12, 'fault stop mgr1', 'fault stop mgr5', 22),
	simulated(
		'even-split',
		'elections fail again and again',
		[4, 2],
		WEB,
		12,
		'fault partition mgr1 mgr2 wrk1 | mgr3 mgr4 wrk2',
		70
	),
	simulated(
		'just-repaired',
		'two managers have yet to reconnect',
		[5, 1],
		'fault partition mgr1 mgr2',
		60,
		'fault heal',
		17
	),
	simulated(
		'leader-cut-off',
		"a change that can't count",
		[3, 2],
		WEB,
		12,
		'fault partition mgr1 wrk2',
		1,
		'mgr1$ docker service scale -d web=5',
		19
	),
	simulated(
		'bad-links',
		'one link is cut, and one is slow',
		[3, 1],
		WEB,
		12,
		'fault cut mgr1-mgr3',
		'fault delay mgr1-mgr2 400ms',
		'mgr1$ docker service scale -d web=5',
		0.3
	)
];
