import { describe, expect, it } from 'vitest';
import type { SeenEvent } from '../../../../src/core/view/cluster.ts';
import { formatClock } from '../../../../src/app/ui/widgets/clock.ts';
import { spanOf, ticksFor, Timeline } from '../../../../src/app/simulation/session/timeline.ts';

let seq = 0;
const role = (t: number, where: string, role: 'leader' | 'follower' | 'candidate', term: number): SeenEvent => ({
	type: 'raft.role',
	where,
	role,
	term,
	leader: '',
	why: '',
	t,
	seq: ++seq,
	cause: 0
});

function timelineOf(...events: SeenEvent[]): Timeline {
	const timeline = new Timeline();
	for (const event of events) timeline.apply(event);
	return timeline;
}

describe('the timeline', () => {
	it("shows each leader's term of office, and the gaps without a leader", () => {
		const timeline = timelineOf(
			role(100, 'mgr1', 'leader', 2),
			{
				type: 'machine',
				where: 'mgr1',
				address: '',
				power: 'on',
				paused: false,
				daemon: 'down',
				era: '28.2',
				t: 5000,
				seq: ++seq,
				cause: 0
			},
			role(9000, 'mgr2', 'candidate', 3),
			role(9100, 'mgr2', 'leader', 3)
		);
		expect(timeline.leaderTerms).toEqual([
			{ term: 2, leader: 'mgr1', from: 100, to: 5000 },
			{ term: 3, leader: 'mgr2', from: 9100, to: undefined }
		]);
	});

	it('prefers the newer term while an old leader is cut off', () => {
		const timeline = timelineOf(
			role(100, 'mgr1', 'leader', 2),
			role(900, 'mgr2', 'leader', 3),
			role(1000, 'mgr1', 'leader', 2)
		);
		expect(timeline.currentTerm).toMatchObject({ leader: 'mgr2', term: 3 });
		expect(timeline.leaderTerms).toHaveLength(2);
	});

	it('still has a leader when one of two swarms ends', () => {
		const both = [role(100, 'mgr1', 'leader', 2), role(900, 'wrk1', 'leader', 2)];
		const firstEnds = role(2000, 'mgr1', 'follower', 2);
		const secondEnds = role(1500, 'wrk1', 'follower', 2);
		expect(timelineOf(...both, secondEnds).leaderTerms).toEqual([
			{ term: 2, leader: 'mgr1', from: 100, to: undefined }
		]);
		expect(timelineOf(...both, firstEnds).currentTerm).toMatchObject({ leader: 'wrk1', from: 2000 });
		expect(timelineOf(...both, secondEnds, firstEnds).currentTerm).toBeUndefined();
	});

	it('merges ticks that would be closer than 2 px, and makes the merged one taller but never over 14', () => {
		const timeline = new Timeline();
		for (let t = 0; t < 60_000; t += 100) {
			timeline.apply({ type: 'command', where: 'a', id: t, line: 'ls', t, seq: ++seq, cause: 0 });
		}
		const ticks = ticksFor(timeline, 60_000, 200);
		expect(ticks).toHaveLength(100);
		expect(Math.max(...ticks.map(({ height }) => height))).toBeLessThanOrEqual(14);
		expect(ticks[0]!.height).toBeGreaterThan(10);
		expect(new Set(ticks.map(({ x }) => x)).size).toBe(ticks.length);
	});

	it('always leaves room after the present, and rarely changes its span', () => {
		const spans = new Set<number>();
		for (let now = 0; now < 3_600_000; now += 500) {
			const span = spanOf(now);
			expect(span).toBeGreaterThanOrEqual(Math.max(60_000, now / 0.9));
			spans.add(span);
		}
		expect(spans.size).toBeLessThan(16);
	});

	it('writes the clock as minutes, seconds and tenths', () => {
		expect([0, 101_449, 3_600_000, 59_999].map((ms) => formatClock(ms))).toEqual([
			'00:00.0',
			'01:41.4',
			'1:00:00.0',
			'00:59.9'
		]);
		expect(formatClock(96_400, false)).toBe('01:36');
	});
});
