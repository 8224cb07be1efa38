import { expect, it } from 'vitest';
import { rowToShow } from '../../../../src/app/xterm/scrolling/quoted-output.ts';

/** Builds a terminal that shows a command, one output line per name, and the next prompt. */
function printed(...names: string[]) {
	const texts = ['root@mgr1 $ docker info', ...names, 'root@mgr1 $ '];
	return texts.map((text, row) => ({ text, row }));
}
const numbers = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => `line ${from + i}`);

it('leaves a screen alone that shows the whole output', () => {
	expect(rowToShow(printed(...numbers(1, 10)), 12, [])).toBeUndefined();
});

it('shows a long output from its beginning', () => {
	expect(rowToShow(printed(...numbers(1, 30)), 12, [])).toBe(0);
	expect(rowToShow(printed(...numbers(1, 30)), 12, ['line 5'])).toBe(0);
});

it('scrolls to the output that the step quotes', () => {
	expect(rowToShow(printed(...numbers(1, 14), 'Swarm: active', ...numbers(16, 60)), 12, ['Swarm: active'])).toBe(13);
	expect(rowToShow(printed(...numbers(1, 30)), 12, ['line 30'])).toBe(20);
});

it("doesn't mistake the next prompt for a quote of the machine's name", () => {
	expect(rowToShow(printed(...numbers(1, 30)), 12, ['mgr1'])).toBe(0);
});

it('shows the error at the end of long output', () => {
	expect(rowToShow(printed(...numbers(1, 29), 'web: Error response from daemon'), 12, ['line 5'])).toBe(20);
});
