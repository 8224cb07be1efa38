import { expect, it } from 'vitest';
import { isFault, markAfter, type PlacedMark } from '../../../../src/app/cluster/diagrams/frame/mark-lines.ts';

type Mark = PlacedMark & { name: string };
const mark = (name: string, kind: Mark['kind'], x: number, y: number, width = 20, height = 20): Mark => ({
	...{ name, kind },
	...{ x, y, width, height }
});

/** A service in the panel, and three rows. Only the first and the last have tasks. */
const MARKS = [
	mark('web', 'other', 0, 60, 150, 60),
	mark('plus', 'control', 153, 58),
	...['a', 'b', 'c'].flatMap((name, i) => [
		mark(name, 'machine', 200, i * 50, 400, 40),
		mark(`power ${name}`, 'switch', 185, i * 50 + 10),
		mark(`pick ${name}`, 'other', 620, i * 50, 80, 40)
	]),
	mark('web.2', 'other', 360, 5, 50, 30),
	mark('web.1', 'other', 300, 5, 50, 30),
	mark('web.3', 'other', 300, 105, 50, 30),
	mark('cut a', 'gap', 590, 35),
	mark('cut c', 'gap', 590, 85)
];

/** Presses a key until the focus stays, and returns the marks on the way. */
function walk(start: string, key: string): string[] {
	const from = MARKS.find(({ name }) => name === start)!;
	const next = markAfter(MARKS, from, key)!;
	return next === from ? [] : [next.name, ...walk(next.name, key)];
}

it('goes through the machines with Up and Down, from anywhere in a row', () => {
	expect(walk('web', 'ArrowDown')).toEqual(['a', 'b', 'c']);
	expect(walk('web.3', 'ArrowUp')).toEqual(['b', 'a', 'web']);
});

it('goes through one row with Left and Right, and back the same way', () => {
	expect(walk('a', 'ArrowRight')).toEqual(['web.1', 'web.2', 'pick a', 'cut a']);
	expect(walk('cut a', 'ArrowLeft')).toEqual(['pick a', 'web.2', 'web.1', 'a', 'power a']);
	expect(walk('c', 'ArrowRight')).toEqual(['web.3', 'pick c', 'cut c']);
	expect(walk('web', 'ArrowRight')).toEqual(['plus']);
});

it('goes to the machine with Home, and to the choice with End', () => {
	expect([walk('web.2', 'Home'), walk('a', 'End')]).toEqual([['a'], ['pick a']]);
});

it('only reaches a button that breaks something at the very end of a row', () => {
	for (const from of MARKS)
		for (const key of ['ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight', 'Home', 'End']) {
			const to = markAfter(MARKS, from, key)!;
			if (to === from || !isFault(to)) continue;
			expect(key).toMatch(/Left|Right/);
			expect(walk(to.name, key)).toEqual([]);
		}
});
