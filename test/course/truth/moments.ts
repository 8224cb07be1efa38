import { createRng } from '../../../src/core/sim/rng.ts';
import type { World } from '../../../src/core/world/world.ts';

/**
 * Calls `look` at random virtual moments. They follow a fault or a command's start by anything from a millisecond to a
 * minute, because most of a lesson's time passes without a change.
 * @param rate the average number of looks after a command. A fault gets three times as many.
 */
export function atRandomMoments({ sim }: World, seed: string, rate: number, look: (isAsked: boolean) => void): void {
	const rng = createRng(seed);
	const random = (): number => rng.int(10_000) / 10_000;
	sim.trace.listen(({ type }) => {
		if (type !== 'command' && type !== 'fault') return;
		for (let left = type === 'fault' ? 3 * rate : rate; random() < left; left--) {
			const ms = random() < 0.25 ? 500 ** random() : 500 * 120 ** (random() ** 1.5);
			const isAsked = random() < 0.1;
			sim.atEnd(sim.now + Math.round(ms), () => look(isAsked));
		}
	});
}
