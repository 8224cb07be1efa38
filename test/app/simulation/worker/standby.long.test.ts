import { expect, it } from 'vitest';
import { Driver } from '../../../../src/app/simulation/worker/driver.ts';
import { makersOf } from '../../../../src/app/simulation/worker/makers.ts';
import { createRng } from '../../../../src/core/sim/rng.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import type { Input, Recording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/core/world/whole-world.ts';

/** Going back in a long session: other worlds follow the one in view, so nothing is lived through from the beginning. */
const MINUTES = 8;
const BRANCHES = 4;
const COMMANDS = [
	'docker service create -d --name web --replicas 6 nginx',
	'docker service scale -d web=10',
	'docker node ls',
	'docker service update -d --image nginx:alpine web',
	'docker service scale -d web=3',
	'docker service rm web'
];

const inputs = Array.from({ length: MINUTES * 4 }, (_, n): Input => {
	const t = 5000 + n * 15_000;
	if (n % 20 === 19) return { t, type: 'fault', text: n % 40 === 19 ? 'power off wrk1' : 'power on wrk1' };
	return { t, type: 'key', machine: 'mgr1', data: `${COMMANDS[n % COMMANDS.length]!}\r` };
});
const recording: Recording = {
	version: 1,
	seed: 3,
	era: '28.2',
	cluster: { machines: numberedMachines(3, 2), formed: true, network: DEFAULT_NETWORK },
	lesson: '',
	inputs,
	end: MINUTES * 60_000
};

it(`goes back to ${BRANCHES} moments of ${MINUTES} minutes, and goes on from there`, async () => {
	let made = 0;
	let now = 0;
	const pending = new Set<NodeJS.Immediate>();
	const driver = new Driver(
		async (start) => {
			const makers = await makersOf(start);
			return {
				...makers,
				world(other) {
					made++;
					return makers.world(other);
				}
			};
		},
		{
			clock: () => now++,
			after(_ms, run) {
				const timer = setImmediate(() => {
					pending.delete(timer);
					run();
				});
				pending.add(timer);
				return () => {
					pending.delete(timer);
					clearImmediate(timer);
				};
			},
			post: () => {}
		}
	);
	const settled = async (): Promise<void> => {
		do await new Promise((resolve) => void setImmediate(resolve));
		while (pending.size > 0);
	};
	await driver.start({ recording, playing: false, speed: 1 });
	await settled();
	expect(made).toBeGreaterThan(2);

	const rng = createRng(7);
	let end = recording.end;
	let expected = [...inputs];
	for (let i = 0; i < BRANCHES; i++) {
		const at = end - 1 - rng.int(60_000);
		const before = made;
		const past = await driver.branch(at);
		expect(past.t).toBe(at);
		expect(made, 'no world begins from the beginning').toBe(before);
		expected = expected.filter(({ t }) => t <= at);
		// Something new is done, which the others must hear of.
		void driver.run('mgr1', `docker service ls # ${i}`);
		expected.push({ t: at, type: 'run', machine: 'mgr1', command: `docker service ls # ${i}`, n: i + 1 });
		await settled();
		const moment = await driver.moment();
		expect(moment.recording.inputs).toEqual(expected);
		const again = new World(moment.recording);
		again.sim.runUntil(moment.recording.end);
		expect(again.sim.trace.hash()).toBe(moment.hash);
		end = moment.recording.end;
	}
	console.log(`${BRANCHES} branches of ${inputs.length} inputs, with ${made} worlds`);
});
