import { expect, it } from 'vitest';
import { panelHeight } from '../../../../src/app/cluster/views/panel-height.ts';

it('always has room for the diagram, and changes rarely while it grows', () => {
	const heights = new Set<number>();
	let held = 0;
	for (let content = 100; content <= 400; content++) {
		held = panelHeight(held, content, false);
		expect(held).toBeGreaterThanOrEqual(content);
		expect(held).toBeLessThan(content + 40);
		heights.add(held);
	}
	expect(heights.size).toBeLessThanOrEqual(10);
});

it('only shrinks when shrinking is allowed and the terminal gains several rows', () => {
	expect(panelHeight(360, 100, false)).toBe(360);
	expect(panelHeight(360, 320, true)).toBe(360);
	expect(panelHeight(360, 100, true)).toBeLessThan(140);
});
