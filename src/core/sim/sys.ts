import type { ProgramEnded } from './observer.ts';
import type { Files } from './fs/files.ts';
import type { Net } from './net/net.ts';
import type { Connection } from './net/connection.ts';
import type { Datagram } from './net/udp.ts';
import type { Proc, ProcGroup, Process, SignalName } from './process.ts';
import type { Rng } from './rng.ts';
import type { Sim } from './sim.ts';
import type { ReadEnd, WriteEnd } from './stream.ts';

/** The interface through which a program controls its terminal. */
export interface TerminalControl {
	readonly columns: number;
	readonly rows: number;
	/** Reads keyboard input, even if the program's stdin is a pipe. */
	readonly reader?: ReadEnd;
	/**
	 * Enables raw mode, which turns off line editing, echo and Ctrl-C handling. Returns a function that restores the
	 * previous mode.
	 */
	setRaw(): () => void;
	/** Turns off echo, for password prompts. Returns a function that restores it. */
	setNoEcho(): () => void;
}

export interface NetworkInterface {
	index: number;
	name: string;
	address: string;
	prefix: number;
	/** The subnet in CIDR notation, such as '10.0.1.0/24'. */
	subnet: string;
	broadcast: string;
	mac: string;
	mtu: number;
	/** The default gateway, or '' if the default route doesn't use this interface. */
	gateway: string;
	/** The type of interface. Omitted for a container's veth interface. */
	kind?: 'card' | 'bridge';
	/** True for a bridge that has no containers attached. */
	isDown?: boolean;
}

/** A listening socket. */
export interface Socket {
	protocol: 'tcp' | 'udp';
	family: 4 | 6 | 'both';
	/** The bound address, or undefined for all addresses. */
	address?: string | undefined;
	port: number;
	owner?: { name: string; pid: number; fd: number };
}

/** The total and used size of memory or a disk, in bytes. */
export interface Usage {
	size: number;
	used: number;
}

/** A process as listed by `ps`. Omitted fields default to values for a small daemon that started at boot. */
export interface KernelProcess {
	pid: number;
	command: string;
	parent?: number;
	uid?: number;
	/** The kernel's name for the process (comm), at most 15 characters. */
	name?: string;
	terminal?: string;
	state?: string;
	/** The start time, according to the machine's clock. */
	startedMs?: number;
	/** The resident (`rss`) and virtual (`vsz`) memory size, in kilobytes. */
	rss?: number;
	vsz?: number;
	/** Sends a signal to the process. Returns false if the signal's effect isn't simulated. */
	signal?: (signal: SignalName) => unknown;
}

/** The kernel services available to programs. A container sees its own network, but the machine's memory and disk. */
export interface Kernel {
	readonly cpus: number;
	/** True if the loopback interface lists ::1. */
	readonly hasIpv6Loopback?: boolean;
	/** Returns the network interfaces, excluding loopback. */
	interfaces(): Process<NetworkInterface[]>;
	sockets(): Process<Socket[]>;
	/** Sets an interface's MTU until the next boot. Not available in containers. */
	setMtu?(card: string, mtu: number): void;
	/** Returns the system's processes. Processes started by a shell are tracked separately. */
	processes(): Process<KernelProcess[]>;
	upMs(): number;
	memory(): Usage;
	disk(): Process<Usage>;
	/** Listens on a TCP port. Returns a function that closes the port, or an error message. */
	listen(port: number, program: string, serve: (connection: Connection) => Process<number>): (() => void) | string;
	listenUdp(port: number, program: string, onPacket: (packet: Datagram, from: string) => void): (() => void) | string;
}

/** The user that a process runs as. */
export interface User {
	uid: number;
	gid: number;
	/** Supplementary group IDs. */
	groups?: readonly number[];
	/** The user name, or undefined if the user ID has no name. */
	name?: string;
	group?: string;
	home: string;
}

/** A container's process, as listed by `ps`. */
export interface ListedProcess {
	pid: number;
	/** The parent's PID, or 0 if the parent is outside the container. */
	parent: number;
	user: User;
	command: string;
}

/** The interface through which programs access their machine or container. */
export interface MachineApi {
	/**
	 * The machine's permanent name on the network and in the trace. To display the current hostname, use `hostnameOf`.
	 */
	readonly hostname: string;
	/** The kernel's current hostname. Undefined in containers, which can't change their hostname. */
	readonly currentHostname?: string | undefined;
	rename?(name: string): void;
	readonly address: string;
	readonly sim: Sim;
	readonly net: Net;
	readonly files: Files;
	/** The random number generator for this machine's programs. */
	readonly rng: Rng;
	/** Looks up a program by name on the PATH. */
	program(name: string): Program | undefined;
	/** Returns the directories that a container's program is in. On machines, it's in every standard directory. */
	directoriesOf?(name: string): readonly string[];
	/** Looks up a container's program by its absolute path, at which there's no file. */
	programAt?(path: string): Program | undefined;
	/** All program names on PATH, sorted. */
	programNames(): string[];
	readonly kernel?: Kernel | undefined;
	/** Sets the wall clock. Not available in containers. */
	setTime?(wallMs: number): void;
	/** Called after each command exits, so that Swarmlab can show the learner a hint about it. */
	advise?(words: readonly string[], code: number): void;
	/** Notifies the simulation's `Observer` that a program is starting. */
	started?(argv: readonly string[], cwd: string, env?: ReadonlyMap<string, string>): ProgramEnded | undefined;
	/** The user that a container's programs run as. Defaults to root. */
	readonly user?: User;
	/** Lists a container's processes. Not available on machines. */
	processes?(): ListedProcess[];
	interfaces?(): NetworkInterface[];
	/** True if this is a container whose shell and tools come from BusyBox. */
	readonly hasBusybox?: boolean;
	/** Sends a signal to a container's PID 1. As in Linux, PID 1 ignores signals for which it has no handler. */
	signalFirst?(signal: SignalName): void;
	/** Returns true if `proc` is the container's PID 1. */
	isFirst?(proc: Proc): boolean;
	/** Called when a container's process runs exec(2), which resets its signal handlers. */
	replaced?(proc: Proc, argv: readonly string[]): void;
	/** Called when a container's process installs or removes a signal handler. */
	handles?(proc: Proc, signal: SignalName, isHandled: boolean): void;
}

/** The name that gethostname(2) returns. */
export const hostnameOf = (machine: MachineApi): string => machine.currentHostname ?? machine.hostname;

/** The context of a running program: its arguments, environment, working directory and file descriptors. */
export interface Sys {
	readonly machine: MachineApi;
	/** argv[0] is the program's name. */
	readonly argv: readonly string[];
	readonly env: ReadonlyMap<string, string>;
	readonly cwd: string;
	readonly stdin: ReadEnd;
	readonly stdout: WriteEnd;
	readonly stderr: WriteEnd;
	/** Returns the terminal that the file descriptor refers to, or undefined if it isn't a terminal. */
	terminal(fd: 0 | 1 | 2): TerminalControl | undefined;
	/** Returns the streams of an additional file descriptor, such as one created by `<(…)`. */
	descriptor?(fd: number): { reader: ReadEnd | undefined; writer: WriteEnd | undefined } | undefined;
	/**
	 * Runs a shell command line as a child process with the given streams. Used by programs such as `watch` and `xargs`.
	 */
	spawn(commandLine: string, io: { stdin?: ReadEnd; stdout?: WriteEnd; stderr?: WriteEnd }, group?: ProcGroup): Proc;
}

export interface Program {
	readonly name: string;
	/**
	 * Runs the program and returns its exit code. It may throw a Signal, but must report ordinary failures through the
	 * exit code.
	 */
	run(sys: Sys): Process<number>;
	/**
	 * Returns completions for `word`, the word at the cursor. `words` are the preceding words, starting with the
	 * program's name.
	 */
	complete?(machine: MachineApi, words: readonly string[], word: string): Process<string[]>;
}
