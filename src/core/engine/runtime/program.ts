import type { Connection } from '../../sim/net/connection.ts';
import type { Process, SignalName } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';

/** A port that a program can't open: another process of the same network namespace has it, or it's only for root. */
export class ListenError extends Error {
	override name = 'ListenError';
	readonly errno: number;
	/** @param text as the C library says it */
	constructor(readonly text: 'Address already in use' | 'Permission denied') {
		super(text);
		this.errno = text === 'Permission denied' ? 13 : 98;
	}
}

/** The world of a program in a container: what every program has, and a network namespace to listen in. */
export interface ContainerWorld extends Sys {
	/** As in Config.Hostname: the first 12 digits of the ID unless given. */
	readonly hostname: string;
	/** Addresses of the container now, as `ip addr` would list them, without loopback. */
	addresses(): string[];
	/** The container's TCP ports that are published, also through the routing mesh. */
	readonly published: readonly number[];
	readonly isPrivileged: boolean;
	/** Whether even root lacks a capability here, such as 'CHOWN'. */
	lacks(capability: string): boolean;
	/** Only for what it reports to the trace. */
	readonly containerId: string;
	/**
	 * Takes connections until the container ends.
	 * @returns closes the port; connections that are open go on
	 * @throws ListenError
	 */
	listen(port: number, handler: (connection: Connection) => Process<number>): () => void;
	/** Waits for a signal that the program handles. */
	signal(): Process<SignalName>;
	/** Becomes another program, as exec(2) does. 127 when there is none of that name. */
	exec(argv: readonly string[]): Process<number>;
	/**
	 * How many bytes this process holds from now on. When the container then needs more than its limit, or the machine more
	 * than it has, the kernel kills the largest process. If that's the caller, it ends at its next `yield*`.
	 */
	useMemory(bytes: number): void;
	/** What this program holds in memory, for the other processes of the container (redis-cli). */
	readonly memory: Map<string, unknown>;
}

/** What an image does when it runs. */
export interface ContainerProgram {
	readonly name: string;
	/**
	 * Signals it has a handler for. The first process of a container gets no others but SIGKILL: the kernel spares a
	 * pid 1 that has no handler (pid_namespaces(7)), which is why a bare `sleep` takes ten seconds to stop.
	 */
	readonly handles: readonly SignalName[];
	/** It is a shell script at this path: so it reads in `ps` and `docker top`. */
	readonly script?: string;
	/** Command lines of the processes that it keeps beside itself. */
	readonly children?: readonly string[];
	/** Ends with the exit code. May throw Signal. */
	main(world: ContainerWorld): Process<number>;
}
