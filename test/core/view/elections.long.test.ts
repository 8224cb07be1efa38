// Tests that elections are attributed to current faults, not to faults that were repaired long ago. SEEDS=7-7 runs a single seed.
import { expect, test } from 'vitest';
import { createRng } from '../../../src/core/sim/rng.ts';
import type { TracedEvent } from '../../../src/core/sim/trace.ts';
import { explain } from '../../../src/languages/narration/explain.ts';
import { Story } from './story.ts';

/** Faults that silence a manager, each with the command that repairs it. */
const FAULTS: readonly (readonly [fault: string, repair: string])[] = [
	['power off MANAGER', 'power on MANAGER'],
	['stop MANAGER', 'start MANAGER'],
	['pause MANAGER', 'resume MANAGER'],
	['partition MANAGER | OTHERS', 'heal'],
	['drop raft 97%', 'heal'],
	['block MANAGER 2377', 'heal']
];
const REPAIRS = /^(?:power on|start|resume|heal)\b/;
/** How long a repaired fault can still cause elections, because an isolated manager returns with a higher term. */
const AFTERMATH_S = 200;

test('after a partition has healed, elections are attributed to later message loss and power cuts', () => {
	const story = Story.swarm(4, 0);
	story.do('fault partition mgr1 | mgr2 mgr3 mgr4', 40).do('fault heal', 120);
	const since = story.world.sim.trace.retained.length;
	const reasons = (): string[] =>
		story
			.lines()
			.slice(since)
			.filter((line) => /(election|waiting|stepped)/.test(line));
	story.do('fault drop raft 97%', 40).do('fault heal', 40);
	expect(reasons().length).toBeGreaterThan(2);
	expect(reasons().filter((line) => line.includes('split'))).toEqual([]);
});

test('without a majority, the lack of a leader is attributed to the machine that was lost last', () => {
	const story = Story.swarm(3, 1).do('fault partition mgr1 | mgr2 mgr3', 5).do('fault heal', 60);
	story.do('docker node promote wrk1', 20);
	const since = story.world.sim.trace.retained.length;
	story.do('fault power off mgr2', 8).do('fault power off mgr3', 40);
	const lines = story
		.lines()
		.slice(since)
		.filter((line) => / after hearing nothing |stepped down/.test(line));
	expect(lines.length).toBeGreaterThan(1);
	for (const line of lines) expect(line).toMatch(/ you cut the power to mgr3$/);
});

const [FIRST, LAST] = (process.env['SEEDS'] ?? '1-15').split('-').map(Number) as [number, number];

test(`in random worlds ${FIRST}-${LAST}, no election is attributed to a fault that a newer one has replaced`, () => {
	const problems: string[] = [];
	let count = 0;
	for (let seed = FIRST; seed <= LAST; seed++) {
		const rng = createRng(`elections ${seed}`);
		const managers = ['mgr1', 'mgr2', 'mgr3', 'mgr4', 'mgr5'].slice(0, 3 + rng.int(3));
		const story = Story.swarm(managers.length, 0);
		const { trace } = story.world.sim;
		for (let i = 0; i < 4; i++) {
			const [fault, repair] = FAULTS[rng.int(FAULTS.length)]!;
			const manager = managers[rng.int(managers.length)]!;
			const fill = (text: string): string =>
				text.replace('MANAGER', manager).replace('OTHERS', managers.filter((name) => name !== manager).join(' '));
			story.do(`fault ${fill(fault)}`, 15 + rng.int(30)).do(`fault ${fill(repair)}`, AFTERMATH_S);
		}
		const events = new Map(trace.retained.map((event) => [event.seq, event]));
		let newest: TracedEvent | undefined;
		for (const event of trace.retained) {
			if (event.type === 'fault' && !REPAIRS.test(event.text)) newest = event;
			if (event.type !== 'raft.role') continue;
			let root: TracedEvent = event;
			while (events.has(root.cause)) root = events.get(root.cause)!;
			if (root.type !== 'fault' || REPAIRS.test(root.text)) continue;
			count++;
			if (root !== newest)
				problems.push(`seed ${seed}, ${event.t} ms, "${explain(event, 'en')}": "${explain(root, 'en')}"`);
		}
	}
	expect(count).toBeGreaterThan(LAST - FIRST);
	expect(problems).toEqual([]);
});
