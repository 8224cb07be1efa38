import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Director } from '../../../../src/app/course/watch/director.svelte.ts';
import { keystrokesOf, readingMs } from '../../../../src/app/course/watch/pace.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Starts a Director on a script of three one-second pauses, separated by one-second actions. */
function begin() {
	const seen = { shown: [] as string[], actions: 0, isRunning: true, rate: 1, isDiverted: false, beforeFirst: 0 };
	const director = new Director<number>({
		place: () => seen.actions,
		show: ({ block }, place) => Promise.resolve(void seen.shown.push(`${block}${place === undefined ? '' : ' again'}`)),
		canShow: () => true,
		run: (isRunning) => void (seen.isRunning = isRunning),
		rate: () => seen.rate,
		isDiverted: () => seen.isDiverted,
		beforeFirst: () => void seen.beforeFirst++
	});
	void (async () => {
		for (const block of [0, 1]) {
			await director.stay({ kind: 'text', block, ms: 1000 });
			await director.sleep(1000);
			seen.actions++;
		}
		await director.stay({ kind: 'end', block: 2, ms: Infinity });
	})();
	return { director, seen };
}
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

it('plays to the end by itself, and freezes the simulation there', async () => {
	const { director, seen } = begin();
	await pass(2500);
	expect(seen.shown).toEqual(['0', '1']);
	await pass(2500);
	expect([director.isOver, director.isPlaying, seen.isRunning]).toEqual([true, false, false]);
});

it("doesn't move on while it's paused, out of sight or closed, even in the middle of an action", async () => {
	const { director, seen } = begin();
	seen.rate = 0;
	await pass(5000);
	seen.rate = 1;
	await pass(1500);
	director.toggle();
	await pass(5000);
	expect([seen.actions, seen.isRunning]).toEqual([0, false]);
	director.toggle();
	await pass(0);
	expect(seen.shown).toEqual(['0', '1']);
	director.close();
	await pass(5000);
	expect([seen.shown.length, seen.actions]).toEqual([2, 1]);
});

it('steps back and forth without repeating an action, and stays where it has stepped to', async () => {
	const { director, seen } = begin();
	await pass(0);
	for (const by of [1, -1, -1, 1] as const) {
		director.step(by);
		await pass(5000);
	}
	expect(seen).toMatchObject({ shown: ['0', '1', '0 again', '0 again', '1 again'], actions: 1, beforeFirst: 1 });
	expect(seen.isRunning).toBe(false);
	// Stepping again while an action is running fast-forwards that action.
	director.step(1);
	await pass(10);
	director.step(1);
	await pass(10);
	expect(director.isOver).toBe(true);
});

it("doesn't let the simulation run between two holds that are stepped through", async () => {
	const runs: boolean[] = [];
	const director = new Director<undefined>({
		place: () => undefined,
		show: () => Promise.resolve(),
		canShow: () => true,
		run: (isRunning) => void runs.push(isRunning),
		rate: () => 1,
		isDiverted: () => false
	});
	void director
		.stay({ kind: 'output', block: 0, ms: 1000 })
		.then(() => director.stay({ kind: 'moment', block: 0, ms: 1000 }));
	await pass(0);
	director.step(1);
	await pass(0);
	expect([director.hold?.kind, runs.includes(true)]).toEqual(['moment', false]);
});

it('pauses when the viewer looks at another time', async () => {
	const { director, seen } = begin();
	seen.isDiverted = true;
	await pass(5000);
	expect([director.isPlaying, seen.shown]).toEqual([false, ['0']]);
});

it('gives both languages time to read, and never runs a command before its last line', () => {
	expect(readingMs('<p>Scale <code>web</code> to six.</p>')).toBe(2200);
	expect(readingMs('<p>把 <code>web</code> 扩容。</p>')).toBe(1840);
	expect(keystrokesOf('a\nb')).toEqual(['a', '\x1b[200~\r\x1b[201~', 'b']);
	expect(keystrokesOf('x'.repeat(1000)).length).toBeLessThanOrEqual(60);
});
