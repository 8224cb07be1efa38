import { expect, onTestFinished, test, vi } from 'vitest';
import { EventLog } from '../../../../src/app/simulation/session/event-log.ts';
import type { Facts } from '../../../../src/app/simulation/session/facts.svelte.ts';
import { Selection } from '../../../../src/app/simulation/session/selection.svelte.ts';
import { Story } from '../../../core/view/story.ts';

test("a pointer that comes to rest on a row right after a fault doesn't bring up old news", () => {
	const clock = vi.spyOn(performance, 'now').mockReturnValue(10_000);
	onTestFinished(() => clock.mockRestore());
	const events = [...Story.swarm(1, 2).do('true').do('fault power off wrk1', 1).world.sim.trace.retained];
	const selection = new Selection({ past: new EventLog(events) } as Facts);
	selection.apply(events);
	const joined = events.find(({ type }) => type === 'node.state')!;
	selection.pinOnHover(joined.seq);
	expect(selection.pinned).toBeUndefined();
	clock.mockReturnValue(15_000);
	selection.pinOnHover(joined.seq);
	expect(selection.pinned).toBe(joined);
});
