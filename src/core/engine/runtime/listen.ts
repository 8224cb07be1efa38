import type { Connection } from '../../sim/net/connection.ts';
import type { Process } from '../../sim/process.ts';
import { ListenError, type ContainerSys } from './program.ts';

/** Listens on all given ports. If a bind fails, prints the error and returns false. */
export function* listen(
	sys: ContainerSys,
	ports: readonly number[],
	handler: (connection: Connection) => Process<number>,
	isLoopbackOnly = false
): Process<boolean> {
	for (const port of ports) {
		try {
			sys.listen(port, handler, isLoopbackOnly);
		} catch (error) {
			if (!(error instanceof ListenError)) throw error;
			yield* sys.stderr.write(`listen tcp 0.0.0.0:${port}: bind: ${error.text.toLowerCase()}\n`);
			return false;
		}
	}
	return true;
}
