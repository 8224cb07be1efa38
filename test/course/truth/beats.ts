import { SlowMotion } from '../../../src/app/simulation/worker/slow-motion.ts';
import type { Beat } from '../../../src/core/view/slow-motion.ts';
import type { World } from '../../../src/core/world/world.ts';

const ignore = (): void => {};

/**
 * Runs `world` for `ms` after `act`, and calls `look` at each beat of slow motion. While a message is on its way, the page
 * hasn't heard of the step in which it arrives. So the beats are found in `twin`, an equal world that's one step ahead.
 */
export function atEveryBeat(
	[world, twin]: readonly [World, World],
	act: (one: World) => void,
	ms: number,
	look: (beat: Beat) => void
): void {
	const slowMotion = new SlowMotion({ add: ignore, print: ignore, announce: ignore }, () => 0);
	slowMotion.topics = ['election', 'change', 'request'];
	const stopListening = twin.sim.trace.listen((event) => slowMotion.add(event));
	const end = world.sim.now + ms;
	for (const one of [world, twin]) act(one);
	while ((twin.sim.nextAt() ?? Infinity) <= end && slowMotion.step(twin.sim, twin.view)) {
		const { beat, isKeepingBack } = slowMotion;
		if (beat && isKeepingBack) look(beat);
		world.sim.step();
		if (beat && !isKeepingBack) look(beat);
		slowMotion.release();
	}
	stopListening();
}
