import type { ProgramEnded } from './observer.ts';
import type { Files } from './files.ts';
import type { Connection, Datagram, Net } from './net.ts';
import type { Proc, ProcGroup, Process, SignalName } from './process.ts';
import type { Rng } from './rng.ts';
import type { Sim } from './sim.ts';
import type { ReadEnd, WriteEnd } from './stream.ts';

/** The terminal a process is attached to, as far as programs may use it. */
export interface TerminalControl {
	readonly columns: number;
	readonly rows: number;
	/** The keyboard, also for a program whose input is a pipe. */
	readonly reader?: ReadEnd;
	/** Raw: no line editing, no echo, ^C is a character. Restores with the returned function. */
	setRaw(): () => void;
	/** Stops echoing what is typed (a password). Restores with the returned function. */
	setNoEcho(): () => void;
}

/** A network interface with its address. */
export interface NetworkInterface {
	index: number;
	name: string;
	address: string;
	prefix: number;
	/** '10.0.1.0/24' */
	subnet: string;
	broadcast: string;
	mac: string;
	mtu: number;
	/** '' where it is not the way out. */
	gateway: string;
	/** One end of a virtual cable, as containers have, unless it's given. */
	kind?: 'card' | 'bridge';
	/** A bridge that nothing is connected to. */
	isDown?: boolean;
}

/** An open port. */
export interface Socket {
	protocol: 'tcp' | 'udp';
	family: 4 | 6 | 'both';
	/** Unless it's open on all of them. */
	address?: string | undefined;
	port: number;
	owner?: { name: string; pid: number; fd: number };
}

/** In bytes. */
export interface Usage {
	size: number;
	used: number;
}

/** A row of `ps`. What's left out is as for a small daemon that started with the machine. */
export interface KernelProcess {
	pid: number;
	command: string;
	parent?: number;
	uid?: number;
	/** The kernel's name for it: 15 characters at most. */
	name?: string;
	terminal?: string;
	state?: string;
	/** By the machine's clock. */
	startedMs?: number;
	/** Kilobytes: resident, and virtual. */
	rss?: number;
	vsz?: number;
	/** @returns false if what the signal does isn't simulated */
	signal?: (signal: SignalName) => unknown;
}

/** What a program can ask the kernel. A container has a network of its own, and the machine's memory and disk. */
export interface Kernel {
	readonly cpus: number;
	/** Besides loopback. */
	interfaces(): Process<NetworkInterface[]>;
	sockets(): Process<Socket[]>;
	/** Until the next boot. Containers aren't allowed to. */
	setMtu?(card: string, mtu: number): void;
	/** Without those that shells have started (shell/processes.ts). */
	processes(): Process<KernelProcess[]>;
	upMs(): number;
	memory(): Usage;
	disk(): Process<Usage>;
	/** Opens a TCP port. @returns how to close it, or why it can't be opened */
	listen(port: number, program: string, serve: (connection: Connection) => Process<number>): (() => void) | string;
	listenUdp(port: number, program: string, hear: (packet: Datagram, from: string) => void): (() => void) | string;
}

/** Who a process runs as. */
export interface User {
	uid: number;
	gid: number;
	/** Besides `gid`. */
	groups?: readonly number[];
	/** Missing where the machine only knows the number. */
	name?: string;
	group?: string;
	home: string;
}

/** A process of a container, for `ps`. */
export interface ListedProcess {
	pid: number;
	user: User;
	command: string;
}

/** What a machine offers to every program on it. */
export interface MachineFace {
	/** Identifies it on the network and in the trace, and never changes. Programs print `hostnameOf` instead. */
	readonly hostname: string;
	/** The name in a machine's kernel. Only machines can be renamed. */
	readonly currentHostname?: string | undefined;
	rename?(name: string): void;
	readonly address: string;
	readonly sim: Sim;
	readonly net: Net;
	readonly files: Files;
	/** Dice of this machine's programs. */
	readonly rng: Rng;
	/** Finds a program by name, as PATH does. */
	program(name: string): Program | undefined;
	/** All program names on PATH, sorted. */
	programNames(): string[];
	readonly kernel?: Kernel | undefined;
	/** Sets the clock. Containers aren't allowed to. */
	setTime?(wallMs: number): void;
	/** Told of each command that has ended, in case there's something to say about it. */
	advise?(words: readonly string[], code: number): void;
	/** Tells the observer (observer.ts) that a program starts here. */
	started?(argv: readonly string[], cwd: string): ProgramEnded | undefined;
	/** In a container: who its programs run as, unless it's root. */
	readonly user?: User;
	/** In a container: its processes, and its interfaces besides loopback. */
	processes?(): ListedProcess[];
	interfaces?(): NetworkInterface[];
	/** In a container: its shell and its tools are busybox's. */
	readonly hasBusybox?: boolean;
	/** In a container: signals its first process, which the kernel spares what it has no handler for. */
	signalFirst?(signal: SignalName): void;
	/** In a container: whether this is its first process. */
	isFirst?(proc: Proc): boolean;
	/** In a container: `proc` has become another program (exec(2)), which has no handlers yet. */
	replaced?(proc: Proc, argv: readonly string[]): void;
	/** In a container: `proc` has a handler for a signal now, or none any more. */
	handles?(proc: Proc, signal: SignalName, isHandled: boolean): void;
}

/** The name that gethostname(2) returns. */
export const hostnameOf = (machine: MachineFace): string => machine.currentHostname ?? machine.hostname;

/** One running program's world: file descriptors, environment, directory. */
export interface Sys {
	readonly machine: MachineFace;
	/** argv[0] is the program's name. */
	readonly argv: readonly string[];
	readonly env: ReadonlyMap<string, string>;
	readonly cwd: string;
	readonly stdin: ReadEnd;
	readonly stdout: WriteEnd;
	readonly stderr: WriteEnd;
	/** Set when the file descriptor is a terminal. */
	terminal(fd: 0 | 1 | 2): TerminalControl | undefined;
	/** One of its other descriptors, such as that of `<(…)`. */
	descriptor?(fd: number): { reader: ReadEnd | undefined; writer: WriteEnd | undefined } | undefined;
	/** Runs another program with these descriptors (`watch`, `xargs`); given text is a command line for the shell. */
	spawn(commandLine: string, io: { stdin?: ReadEnd; stdout?: WriteEnd; stderr?: WriteEnd }, group?: ProcGroup): Proc;
}

export interface Program {
	readonly name: string;
	/** Ends with the exit code. Throws only Signal; every other exception is our own fault. */
	run(sys: Sys): Process<number>;
	/** Completions for the word under the cursor; `words` are those before it (words[0] is the program). */
	complete?(machine: MachineFace, words: readonly string[], word: string): Process<string[]>;
}
