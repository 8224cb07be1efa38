import { expect, it } from 'vitest';
import { nextBatch } from '../../../../src/app/cluster/diagrams/frame/batch.ts';

type Items = Map<string, { state: string }>;
/** Parses a shorthand for items: 'a1 b2' means item a in state 1 and item b in state 2. */
const items = (text: string): Items => new Map(text.match(/\w\w/g)?.map((one) => [one[0]!, { state: one[1]! }]));
const textOf = (all: Items): string => [...all].map(([key, { state }]) => key + state).join(' ');

it('updates the drawn items to the target list in small batches, keeping the target order', () => {
	const wanted = items('f1 a2 b1 g1 d2 e2');
	const first = nextBatch(items('a1 b1 c1 d1 e1'), wanted, 2);
	expect(textOf(first.items)).toBe('f1 a2 b1 d1 e1');
	const second = nextBatch(first.items, wanted, 2, first.next);
	expect(textOf(second.items)).toBe('f1 a2 b1 g1 d2 e1');
	expect(nextBatch(second.items, wanted, 2, second.next)).toEqual({ items: wanted, changed: 1, next: undefined });
});

it("keeps the objects of items that haven't changed, and doesn't count them", () => {
	const drawn = items('a1 b1');
	const portion = nextBatch(drawn, items('a1 b1 c1'), 1);
	expect(portion.items.get('b')).toBe(drawn.get('b'));
	expect(portion).toMatchObject({ changed: 1, next: undefined });
});

it('gets to the last item while the first ones keep changing', () => {
	let portion = nextBatch(items(''), items('a1 b1 c1 d1'), 2);
	portion = nextBatch(portion.items, items('a2 b2 c1 d1'), 2, portion.next);
	expect(textOf(portion.items)).toBe('a1 b1 c1 d1');
	expect(portion.next).toBe(0);
});

it('continues after the list has shrunk or become empty', () => {
	expect(textOf(nextBatch(items('a1 b1'), items('a2 b2'), 2, 7).items)).toBe('a2 b2');
	expect(nextBatch(items('a1'), items(''), 2, 7)).toEqual({ items: items(''), changed: 0, next: undefined });
});
