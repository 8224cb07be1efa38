import { expect, it } from 'vitest';
import { computeLayout } from '../../../src/app/embed/layout.ts';
import { readOptions } from '../../../src/app/embed/options.ts';

const AT_START = { area: 'lesson', companion: undefined } as const;
const shownIn = (width: number, height: number, search: string, hasLesson = true): string =>
	computeLayout({ width, height, hasLesson }, readOptions(search), AT_START).shown;

it('opens a narrow lesson with its text, whichever part the author has chosen', () => {
	for (const view of ['both', 'diagram', 'terminal', 'lesson'])
		expect(shownIn(390, 520, `?view=${view}`)).toBe('lesson');
});

it("shows both the diagram and the terminal if there's room, and otherwise the pane that the author chose", () => {
	expect(shownIn(720, 520, '')).toBe('both');
	expect(shownIn(720, 300, '')).toBe('terminal');
	expect(shownIn(720, 300, '?panels=raft')).toBe('diagram');
	expect(shownIn(720, 520, '?view=lesson')).toBe('terminal');
	expect(shownIn(390, 520, '?view=diagram', false)).toBe('diagram');
});

it('never shows a part that the author has left out', () => {
	const size = { width: 720, height: 300, hasLesson: true };
	const wanted = { area: 'diagram', companion: 'diagram' } as const;
	for (const view of ['terminal', 'lesson'])
		expect(computeLayout(size, readOptions(`?view=${view}`), wanted)).toMatchObject({
			shown: 'terminal',
			parts: ['terminal']
		});
});
