import { expect, it } from 'vitest';
import { assignedSeed, type Assignment } from '../../../src/core/grading/assignment.ts';
import { isSamePerson } from '../../../src/core/grading/names.ts';
import { keystrokeSamples } from '../../../src/core/grading/rhythm.ts';
import { createRng } from '../../../src/core/sim/rng.ts';
import type { Input } from '../../../src/core/world/recording.ts';

const WEEK: Assignment = { class: 'Networks', title: 'Week 3', due: 1, lessons: ['one'] };

it('a seed only depends on the class, the title, the name and the lesson', () => {
	const seed = assignedSeed(WEEK, 'Ana Lima', 'one');
	// The seed must never change, because files that learners have already submitted depend on it.
	expect(seed).toMatchInlineSnapshot(`887795275`);
	expect(assignedSeed({ ...WEEK, due: 2, lessons: ['two', 'one'] }, ' ａna  LIMA', 'one')).toBe(seed);
	const others = [
		assignedSeed({ ...WEEK, class: 'Systems' }, 'Ana Lima', 'one'),
		assignedSeed({ ...WEEK, title: 'Week 4' }, 'Ana Lima', 'one'),
		assignedSeed(WEEK, 'Ana Lime', 'one'),
		assignedSeed(WEEK, 'Ana Lima', 'two')
	];
	expect(new Set([seed, ...others]).size).toBe(5);
});

it('a class gets all causes of an incident about equally often', () => {
	const seeds = Array.from({ length: 600 }, (_, i) => assignedSeed(WEEK, `Learner ${i}`, 'one'));
	expect(new Set(seeds).size).toBe(600);
	for (const causes of [2, 3, 4])
		for (let cause = 0; cause < causes; cause++)
			expect(seeds.filter((seed) => seed % causes === cause).length).toBeGreaterThan((0.8 * 600) / causes);
});

it.each([
	['Ana Lima', 'LIMA, Ana', true],
	['Zoë Müller', 'Zoe Marie Muller', true],
	['Ana', 'Ana Lima', true],
	['Ana Lima', 'limaana', true],
	['Søren Weiß', 'Soren Weiss', true],
	['Ana Lima', 'limaanabel', false],
	['李娜', '娜 李', true],
	['Ana Lima', 'Ana Silva', false],
	['李娜', '李明', false],
	['Learner 1', 'Learner 2', false],
	['?', 'Ana', false]
])('%s and %s: the same person? %s', (one, other, isSame) => {
	expect([isSamePerson(one, other), isSamePerson(other, one)]).toEqual([isSame, isSame]);
});

function typed(pause: () => number, start = 0): { inputs: Input[] } {
	let t = start;
	return {
		inputs: Array.from({ length: 500 }, () => ({ t: (t += pause()), type: 'key', machine: 'mgr1', data: 'x' }))
	};
}

it('typing rhythms are unique in a large class, but a time-shifted copy matches its original', () => {
	const person = (name: string, start = 0): string[] => {
		const rng = createRng(name);
		return keystrokeSamples([typed(() => 80 + rng.int(80), start)]);
	};
	const samples = Array.from({ length: 200 }, (_, i) => person(`Learner ${i}`)).flat();
	expect(new Set(samples).size).toBe(200 * 32);
	expect(person('Ana', 7000)).toEqual(person('Ana'));
});

it('a held key, a paused clock and a coarse clock give no typing rhythm', () => {
	const rng = createRng(1);
	for (const pause of [() => 30 + rng.int(8), () => 0, () => 100 * (1 + rng.int(4))])
		expect(keystrokeSamples([typed(pause)])).toEqual([]);
});
