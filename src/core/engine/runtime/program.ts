import type { Connection } from '../../sim/net/connection.ts';
import type { Process, SignalName } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';

/** Thrown when a program can't bind a port, because it's in use or requires root. */
export class ListenError extends Error {
	override name = 'ListenError';
	readonly errno: number;
	/** @param text the strerror(3) message */
	constructor(readonly text: 'Address already in use' | 'Permission denied') {
		super(text);
		this.errno = text === 'Permission denied' ? 13 : 98;
	}
}

/** The system interface of a program in a container. Extends `Sys` with ports, signals and memory accounting. */
export interface ContainerSys extends Sys {
	/** The container's hostname. Defaults to its short ID. */
	readonly hostname: string;
	/** Returns the container's current IP addresses, excluding loopback. */
	addresses(): string[];
	/** The container's published TCP ports, including those on the routing mesh. */
	readonly published: readonly number[];
	/** How long a stand-in for an unknown program takes to start listening, in ms. */
	readonly standInStartMs: number;
	readonly isPrivileged: boolean;
	/** True if the container lacks a Linux capability, such as 'CHOWN'. */
	lacks(capability: string): boolean;
	/** The container's ID. Programs should only use it in trace events. */
	readonly containerId: string;
	/**
	 * Accepts connections on a port until the container exits.
	 * @returns a function that stops listening, but leaves existing connections open
	 * @throws ListenError
	 */
	listen(port: number, handler: (connection: Connection) => Process<number>, isLoopbackOnly?: boolean): () => void;
	/** Waits for a signal that the program handles. */
	signal(): Process<SignalName>;
	/** Replaces the current program, like exec(2). Returns 127 if the command isn't found. */
	exec(argv: readonly string[]): Process<number>;
	/**
	 * Sets this process's memory usage in bytes. If the container or machine exceeds its limit, the largest process is
	 * killed. If that's the caller, it exits at its next `yield*`.
	 */
	useMemory(bytes: number): void;
	/** State shared by the container's processes, such as redis-server and redis-cli. */
	readonly memory: Map<string, unknown>;
}

/** A simulated program in an image. */
export interface ContainerProgram {
	readonly name: string;
	/**
	 * The signals that the program handles. As PID 1, it ignores all others except SIGKILL (pid_namespaces(7)). This is
	 * why a plain `sleep` takes ten seconds to stop.
	 */
	readonly handles: readonly SignalName[];
	/** If set, `ps` and `docker top` show the program as a shell script at this path. */
	readonly script?: string;
	/** Command lines of child processes to show in `ps` and `docker top`. */
	readonly children?: readonly string[];
	/** Runs the program and returns its exit code. May throw Signal. */
	main(sys: ContainerSys): Process<number>;
}
