import type { Recording } from '../world/recording.ts';
import { World } from '../world/world.ts';
import { Traffic } from './traffic.ts';

/** A port has to serve visitors for `SERVED_MS`, within `LIMIT_MS`. Both are virtual ms. */
const [SERVED_MS, LIMIT_MS] = [4000, 15_000];
const POLL_MS = 1000;

/**
 * Finds the ports that serve visitors if the user does nothing after the virtual time `t`.
 * @returns each one's `<title>` element, or '' if its page has none that would be the same after a restart
 */
export function probePorts(recording: Recording, t: number, ports: readonly number[]): Map<number, string> {
	const world = new World({ ...recording, inputs: recording.inputs.filter((input) => input.t <= t) });
	const { sim } = world;
	sim.runUntil(t);
	const traffic = new Traffic(world);
	traffic.stop();
	for (const port of ports) traffic.start(port);
	const served = (): number[] => ports.filter((port) => traffic.isServed(port, SERVED_MS));
	sim.runUntil(t + SERVED_MS);
	while (served().length < ports.length && sim.now < t + LIMIT_MS) sim.runUntil(sim.now + POLL_MS);
	const titles = new Map(served().map((port) => [port, '']));
	for (const port of titles.keys()) {
		const { address } = world.machine(traffic.since(port, t).at(-1)!.via);
		// A title with digits may have a counter or a container's ID.
		world.browse({ url: `http://${address}:${port}/`, method: 'GET', body: '' }, ({ body }) =>
			titles.set(port, /<title>[^<\d]*<\/title>/.exec(body)?.[0] ?? '')
		);
	}
	sim.runUntil(sim.now + SERVED_MS);
	return titles;
}
