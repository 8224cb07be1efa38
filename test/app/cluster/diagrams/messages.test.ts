import { expect, test } from 'vitest';
import { arrowsOf, withLetters } from '../../../../src/app/cluster/diagrams/messages/arrows.ts';
import { scaleBar, ticksOf, timeScale, ZOOMS } from '../../../../src/app/cluster/diagrams/messages/time-scale.ts';
import type { MessageMark } from '../../../../src/core/view/raft/messages.ts';

const xOf = (machine: string): number => ({ mgr1: 100, mgr2: 300, mgr3: 500 })[machine] ?? 0;
let id = 0;
const message = (sentAt: number, latencyMs: number, facts: Partial<MessageMark> = {}): MessageMark => ({
	id: ++id,
	from: 'mgr1',
	to: 'mgr2',
	kind: 'A',
	reply: '',
	what: '',
	sentAt,
	latencyMs,
	endsAt: sentAt + latencyMs,
	seq: id,
	fate: 'arrived',
	why: '',
	...facts
});

test('the vertical time axis is to scale, except that long pauses are compressed', () => {
	const scale = timeScale([1000, 1002, 1003, 2003, 2005], 10);
	expect(scale.yOf(1002) - scale.yOf(1000)).toBe(20);
	expect(scale.yOf(2005) - scale.yOf(2003)).toBe(20);
	expect(scale.gaps.map(({ ms }) => ms)).toEqual([1000]);
	expect(scale.yOf(2003) - scale.yOf(1003)).toBe(scale.gaps[0]!.height);
	for (const t of [990, 1001, 1500, 2004, 2100]) expect(scale.timeAt(scale.yOf(t))).toBeCloseTo(t);
	expect(timeScale([], 10).yOf(5)).toBe(0);
});

test.for(ZOOMS)('an ordinary latency is drawn to scale at %d px per ms', (zoom) => {
	const scale = timeScale([1000, 1002], zoom);
	expect(scale.yOf(1002) - scale.yOf(1000)).toBeCloseTo(2 * zoom);
});

test('every pause is followed by a time label', () => {
	const scale = timeScale([0, 10, 5000, 5100, 9000], 3);
	const ticks = ticksOf(scale);
	for (const gap of scale.gaps) expect(ticks.some(({ y }) => y === gap.y + gap.height)).toBe(true);
	expect(ticks.map(({ t }) => Math.round(t))).toContain(5000);
});

test('the scale bar shows a round duration and fits at every zoom level', () => {
	for (const zoom of ZOOMS) {
		const { ms, height } = scaleBar(zoom);
		expect(String(ms)).toMatch(/^[125]0*$/);
		expect(height).toBeGreaterThanOrEqual(15);
		expect(height).toBeLessThanOrEqual(45);
	}
});

test('the longer a message takes, the more its arrow slants; a lost one ends on the way', () => {
	const messages = [
		message(0, 1),
		message(100, 5),
		message(200, 1, { fate: 'lost', why: 'partition' }),
		message(300, 1, { from: 'mgr3', to: 'mgr1' })
	];
	const scale = timeScale(
		messages.flatMap(({ sentAt, endsAt }) => [sentAt, endsAt]),
		10
	);
	const [quick, slow, lost, back] = withLetters(arrowsOf(messages, scale, xOf));
	expect(quick!.to.y - quick!.from.y).toBeCloseTo(10);
	expect(slow!.to.y - slow!.from.y).toBeCloseTo(50);
	expect(quick!.to.x).toBeGreaterThan(290);
	expect(lost!.to.x).toBeLessThan(250);
	expect(lost!.letter).toEqual(lost!.to);
	expect(back!.to.x).toBeLessThan(back!.from.x);
});

test("when zoomed out, overlapping messages merge into one arrow, and labels don't collide", () => {
	const messages = Array.from({ length: 900 }, (_, i) => message(i * 200, 1, { kind: 'H' }));
	const times = messages.flatMap(({ sentAt, endsAt }) => [sentAt, endsAt]);
	const far = arrowsOf(messages, timeScale(times, ZOOMS[0]!), xOf);
	expect(far.length).toBeGreaterThan(100);
	expect(far.reduce((sum, { more }) => sum + 1 + more, 0)).toBe(messages.length);
	expect(far.length).toBeLessThan(messages.length);
	const letters = withLetters(far).flatMap(({ letter }) => letter ?? []);
	for (const [i, a] of letters.entries()) {
		const next = letters[i + 1];
		if (next) expect(Math.hypot(a.x - next.x, a.y - next.y)).toBeGreaterThan(19);
	}
	expect(arrowsOf(messages, timeScale(times, 10), xOf)).toHaveLength(messages.length);
});
