import { expect, it } from 'vitest';
import type { Branch } from '../../../../src/app/simulation/session/branches.svelte.ts';
import { timeOfLargestDifference } from '../../../../src/app/cluster/time/branches/largest-difference.ts';
import { factsOf } from '../../../../src/core/view/compare.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { Story } from '../../../core/view/story.ts';

/** Builds a branch of a swarm with four managers. Each fault comes with the seconds to wait after it. */
function branch(...faults: (readonly [string, number])[]): Branch {
	const story = Story.swarm(4, 0).do('true', 10);
	const moments = faults.map(([text, seconds], seq) => {
		const t = story.world.sim.now;
		story.do(`fault ${text}`, seconds);
		return { t, seq, kind: 'fault' as const, text };
	});
	return { id: 1, name: '', from: undefined, moments, recording: story.world.recording(), clicks: {} };
}

function factsAt({ recording }: Branch, t: number) {
	const world = new World(recording);
	world.sim.runUntil(Math.min(t, recording.end));
	return Promise.resolve(factsOf(world.view, () => 'manager'));
}

it('compares two branches during their partitions, even if both were repaired later', async () => {
	const even = branch(['partition mgr1 mgr2 | mgr3 mgr4', 60], ['heal', 150]);
	const uneven = branch(['partition mgr4 | mgr1 mgr2 mgr3', 50], ['heal', 150]);
	const t = await timeOfLargestDifference([even, uneven], 10_000, factsAt);
	expect([(await factsAt(even, t)).canChange, (await factsAt(uneven, t)).canChange]).toEqual([false, true]);
});

it('compares the final states if one branch was abandoned before anything differed', async () => {
	const pair = [branch(['power off mgr4', 30]), branch()] as const;
	expect(await timeOfLargestDifference(pair, 9000, (one, t) => factsAt(one, t === Infinity ? t : t - 1))).toBe(
		Infinity
	);
});
