import { expect, it } from 'vitest';
import { termLabel } from '../../../../src/app/cluster/time/term-label.ts';

it("leaves out what doesn't fit into a term's bar, instead of clipping it", () => {
	expect([120, 50, 30].map((width) => termLabel('Term 29', 'mgr2', width))).toEqual([
		{ term: 'Term 29', leader: 'mgr2' },
		{ term: '', leader: 'mgr2' },
		undefined
	]);
});
