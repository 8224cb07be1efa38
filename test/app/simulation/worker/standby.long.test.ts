import { expect, it } from 'vitest';
import { createRng } from '../../../../src/core/sim/rng.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import type { Recording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { Desk } from './desk.ts';

const COMMANDS = [
	'docker service create -d --name web --replicas 3 nginx',
	'docker service scale -d web=5',
	'docker node ls',
	'fault power off wrk1',
	'fault power on wrk1',
	'docker service rm web'
];
const recording: Recording = {
	version: 1,
	seed: 3,
	era: '28.2',
	cluster: { machines: numberedMachines(3, 2), formed: true, network: DEFAULT_NETWORK },
	lesson: '',
	inputs: [],
	end: 0
};

/** Starts a session on a healthy cluster, and runs three commands with three idle minutes after each. */
async function quietSession(isSmallDevice = false): Promise<Desk> {
	const desk = new Desk(undefined, isSmallDevice);
	await desk.driver.start({ recording, playing: true, speed: 1 });
	for (const line of COMMANDS.slice(0, 3)) {
		desk.type('mgr1', `${line}\r`);
		desk.pass(180_000);
	}
	return desk;
}

/** Undoes the last action, and returns how many simulation steps that took. */
async function undo(desk: Desk): Promise<number> {
	desk.driver.pause();
	const { steps } = desk;
	const act = desk.driver.lastAction()!;
	await desk.answer(desk.driver.branch(act.t - 1, act.before));
	return desk.steps - steps;
}

async function expectSameAsReplay(desk: Desk): Promise<void> {
	const moment = await desk.answer(desk.driver.moment());
	const { sim } = new World(moment.recording);
	sim.runUntil(moment.recording.end);
	expect(sim.trace.hash()).toBe(moment.hash);
}

it('undoes two commands without simulating anything, given three standby worlds', async () => {
	const desk = await quietSession();
	expect([await undo(desk), await undo(desk), desk.worlds.length]).toEqual([0, 0, 4]);
	await expectSameAsReplay(desk);
});

it("doesn't replay the pause before a command that's undone at once, even with a phone's two standby worlds", async () => {
	const desk = await quietSession(true);
	desk.type('mgr1', 'docker service rm web\r');
	desk.pass(100);
	expect(await undo(desk)).toBeLessThan(600);
	expect(desk.worlds.length).toBe(3);
	await expectSameAsReplay(desk);
});

it('matches a plain replay, wherever commands, seeks, branches and undos interrupt the standby worlds', async () => {
	const desk = await quietSession();
	const rng = createRng(7);
	const rounds = 16;
	desk.tick = 1;
	for (let round = 0; round < rounds; round++) {
		desk.driver.play();
		desk.type('mgr1', `${COMMANDS[rng.int(COMMANDS.length)]!}\r`);
		desk.pass(100 + rng.int(round % 2 === 0 ? 1000 : 30_000));
		const { inputs, end } = desk.driver.recording();
		const at = end - 1 - rng.int(30_000);
		if (round % 3 > 0) desk.driver.look({ at, machines: [] });
		desk.pass(rng.int(300));
		if (round % 3 === 1) {
			await desk.answer(desk.driver.branch(at));
			expect(desk.driver.recording().inputs).toEqual(inputs.filter(({ t }) => t <= at));
		} else await undo(desk);
		await expectSameAsReplay(desk);
	}
	console.log(`${rounds} branches, with ${desk.worlds.length} worlds`);
});
