import { httpDate, serveHttp } from '../../formats/http/server.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { ContainerSys } from './program.ts';
import { listen } from './listen.ts';

/**
 * Serves a one-line HTTP response in place of a program that we can't simulate.
 * @param startMs the time until it listens, if we know the program's
 */
export function* serveStandIn(
	sys: ContainerSys,
	what: string,
	ports: readonly number[],
	startMs = sys.standInStartMs
): Process<number> {
	const { sim } = sys.machine;
	if (startMs > 0 && ports.length > 0) {
		sim.notes.show(
			`Swarmlab assumes that your program takes ${startMs / 1000} seconds to start, as the fire drill does. Its stand-in refuses requests until then.`
		);
		yield* sleep(startMs);
	}
	const isOpen = yield* listen(sys, ports, (connection) =>
		serveHttp(connection, () => ({
			status: 200,
			headers: [
				['Date', httpDate(sim.wallMs)],
				['Content-Type', 'text/plain; charset=utf-8']
			],
			body: `Swarmlab is standing in for ${what} in container ${sys.hostname}.\n`
		}))
	);
	if (!isOpen) return 1;
	const where = ports.length === 0 ? 'No ports are published.' : `Listening on port ${ports.join(', ')}.`;
	yield* sys.stdout.write(`Swarmlab is standing in for ${what}, which it can't run. ${where}\n`);
	yield* sys.signal();
	return 0;
}
