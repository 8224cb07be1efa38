import { expect, it } from 'vitest';
import { WaitQueue } from '../../../src/core/sim/process.ts';
import { Sim } from '../../../src/core/sim/sim.ts';

it('runs timers in order, without those that were cancelled or whose scope has ended', () => {
	const sim = new Sim(1, 0);
	const ran: number[] = [];
	const wanted: { at: number; n: number }[] = [];
	for (let n = 0; n < 3000; n++) {
		const scope = sim.root.child('machine');
		const timer = scope.child('daemon').after(sim.rng.int(50), () => ran.push(n));
		if (sim.rng.chance(0.3)) timer.cancel();
		else if (sim.rng.chance(0.3)) scope.end();
		else wanted.push({ at: timer.at, n });
	}
	sim.runUntil(50);
	expect(ran).toEqual(wanted.sort((a, b) => a.at - b.at).map(({ n }) => n));
	expect(sim.steps).toBe(wanted.length);
});

it('holds a timer while its machine is frozen, where it can still be cancelled', () => {
	const sim = new Sim(1, 0);
	const machine = sim.root.child('machine');
	const ran: string[] = [];
	const [, second] = ['a', 'b', 'c'].map((name) => machine.child(name).after(5, () => ran.push(`${name} ${sim.now}`)));
	machine.freeze();
	sim.runUntil(10);
	second!.cancel();
	machine.thaw();
	sim.runUntil(20);
	expect(ran).toEqual(['a 10', 'c 10']);
});

it('wakes waiters in arrival order, even after the first one has left', () => {
	const queue = new WaitQueue();
	const woken: string[] = [];
	const [leave] = ['a', 'b'].map((name) => queue.add(() => woken.push(name)));
	leave!();
	queue.add(() => woken.push('c'));
	queue.notifyAll();
	expect(woken).toEqual(['b', 'c']);
});
