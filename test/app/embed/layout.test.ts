import { expect, it } from 'vitest';
import { computeLayout } from '../../../src/app/embed/layout.ts';
import { readOptions } from '../../../src/app/embed/options.ts';
import { arrangePanel } from '../../../src/app/embed/post/arrange-panel.ts';

const AT_START = { area: 'lesson', companion: undefined } as const;
const shownIn = (width: number, height: number, search: string): string =>
	computeLayout({ width, height }, readOptions(search), AT_START).shown;

it('keeps the diagram on top in a narrow frame, unless that leaves no room for the text', () => {
	expect(shownIn(390, 520, '')).toBe('both');
	expect(shownIn(390, 520, '?view=terminal')).toBe('terminal');
	expect(shownIn(390, 300, '?panels=raft')).toBe('terminal');
	const enlarged = { ...AT_START, area: 'diagram' } as const;
	expect(computeLayout({ width: 390, height: 300 }, readOptions(''), enlarged).shown).toBe('diagram');
});

it("puts a post's diagram above its terminal, or beside it in a wide or low panel", () => {
	expect([arrangePanel(390, 410), arrangePanel(490, 768)]).toEqual(['narrow', 'narrow']);
	expect([arrangePanel(900, 400), arrangePanel(667, 200)]).toEqual(['beside', 'beside']);
});

it("shows both the diagram and the terminal if there's room, and otherwise the pane that the author chose", () => {
	expect(shownIn(720, 520, '')).toBe('both');
	expect(shownIn(720, 300, '')).toBe('terminal');
	expect(shownIn(720, 300, '?panels=raft')).toBe('diagram');
	expect(shownIn(720, 520, '?view=lesson')).toBe('terminal');
	expect(shownIn(390, 520, '?view=diagram')).toBe('diagram');
});

it('never shows a part that the author has left out', () => {
	const size = { width: 720, height: 300 };
	const wanted = { area: 'diagram', companion: 'diagram' } as const;
	for (const view of ['terminal', 'lesson'])
		expect(computeLayout(size, readOptions(`?view=${view}`), wanted)).toMatchObject({
			shown: 'terminal',
			parts: ['terminal']
		});
});
