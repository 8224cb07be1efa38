import { expect, onTestFinished, test, vi } from 'vitest';
import { looseShape } from '../../src/cli/script.ts';
import { WallClock } from '../../src/cli/serve/wall-clock.ts';
import { World } from '../../src/common/eager-world.ts';

test("a connection that closes after the server has stopped doesn't restart the simulation", () => {
	vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
	onTestFinished(() => void vi.useRealTimers());
	const cluster = looseShape(['mgr1']);
	const clock = new WallClock(new World({ version: 1, seed: 1, era: '28.2', cluster, lesson: '', inputs: [], end: 0 }));
	clock.catchUp();
	expect(vi.getTimerCount()).toBe(1);
	clock.stop();
	clock.enter(() => {});
	expect(vi.getTimerCount()).toBe(0);
});
