import { LazyModule } from '../../sim/lazy.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import type { OpenFile } from '../process/descriptors.ts';

/** The parts of bash's two error lines for a socket path: `what: why`, followed by `path: error`. */
export type SocketFailure = [what: string, why: string, error: string];

/** Opens /dev/tcp and /dev/udp paths. core/programs provides the implementation, because it has the network code. */
export const socketPathsModule = new LazyModule<{
	openSocketPath(shell: Pick<Sys, 'machine'>, path: string): Process<OpenFile | SocketFailure>;
}>('/dev/tcp and /dev/udp');
