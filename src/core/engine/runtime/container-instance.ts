import { JsonOmitted } from '../../sim/json-omitted.ts';
import { appendOutput } from '../../sim/observer.ts';
import { Budget } from '../../sim/limits/budget.ts';
import type { Files } from '../../sim/fs/files.ts';
import { absolutePath, normalPath } from '../../sim/fs/paths.ts';
import { LIMITS } from '../../sim/limits/limits.ts';
import { withAddress } from '../../sim/net/localhost.ts';
import type { Connection } from '../../sim/net/connection.ts';
import {
	isFatal,
	park,
	ProcGroup,
	self,
	Signal,
	WaitQueue,
	type Proc,
	type Process,
	type SignalName
} from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import { Pipe, type ReadEnd } from '../../sim/stream.ts';
import type { KernelProcess, ListedProcess, MachineApi, NetworkInterface, Program, Sys, User } from '../../sim/sys.ts';
import { fileErrorMessage, checkProcessLimit, withinLimits } from '../../sim/limits/within-limits.ts';
import { limitConnections } from './limit-connections.ts';
import { ContainerNet, type ContainerRoutes } from './container-net.ts';
import { numberToIp, parseSubnet } from '../../sim/net/ip-address.ts';
import { macOf } from '../networks/interfaces.ts';
import { ListenError, type ContainerSys } from './program.ts';
import { baseName, findExecutable, NoExecutableError, type Executable, type Runnable } from './executable.ts';
import { directoriesOf, isEntrypointScript, nameAt } from './locations.ts';
import { MemoryGroup } from './memory.ts';
import { Pty } from './pty.ts';
import { emptyInput, MainProcessGroup, PendingWrites, whenShown, writeEnd } from './stdio.ts';
import type { ContainerTerminal } from './terminal.ts';
import { programOf, type ImageSource } from '../images/source.ts';
import { Confinement } from './confinement.ts';
import { derive } from './derive.ts';
import { ContainerMachine } from './container-machine.ts';
import type { Runtime } from './runtime.ts';
import { hasCommand } from './userland.ts';

/** The settings that the daemon passes to the runtime to start a container. */
export interface RuntimeSpec {
	id: string;
	hostname: string;
	argv: readonly string[];
	env: ReadonlyMap<string, string>;
	cwd: string;
	files: Files;
	image: ImageSource;
	tty: boolean;
	openStdin: boolean;
	/** True to run docker-init as PID 1, which forwards all signals (`--init`). */
	init: boolean;
	/** True if the container uses the host's network namespace. */
	hostNetwork: boolean;
	/** The container whose network namespace is shared (`--network container:NAME`). */
	networkOf?: ContainerInstance | undefined;
	/** The container's published TCP ports. */
	published: readonly number[];
	standInStartMs: number;
	isPrivileged: boolean;
	lacks: (capability: string) => boolean;
	/** The lowest port that non-root users can bind. */
	unprivilegedPortStart: number;
	user: User;
	/** The memory limit in bytes, or 0 for no limit. */
	memoryLimit: number;
	/** runc's exit code when execve fails. */
	refusedCode: number;
	/** True if the loopback interface has the address ::1. */
	hasIpv6Loopback?: boolean;
	size?: { columns: number; rows: number };
}

export type Output = (stream: 'stdout' | 'stderr', text: string) => Process<void>;

export interface ExecSpec {
	argv: readonly string[];
	env: ReadonlyMap<string, string>;
	cwd: string;
	tty: boolean;
	stdin: boolean;
	user: User;
	size?: { columns: number; rows: number };
	output: Output;
}

/** A process started by `docker exec` or a health check. */
export interface ExecProcess {
	proc: Proc;
	/** Calls the listener once the process has exited and its output has been flushed. */
	onEnd(listener: (code: number) => void): void;
	pid: number;
	/** Writes client input to the process's terminal or stdin. */
	type(text: string): Process<void>;
	closeStdin(): void;
	resize(columns: number, rows: number): void;
}

/** The network settings of one container interface. */
export interface Attachment {
	wire: 'vxlan' | 'bridge';
	subnet: string;
	gateway: string;
	mtu: number;
}

/** The PID of the main process under `--init`. runc's threads use up PIDs 2 to 6. */
const PID_AFTER_INIT = 7;
const ROOT = '0:0';
/** The number of steps that a program can run before it draws on the CPU budget shared by all containers. */
const OWN_STEPS = 20_000;

/** One run of a container, from the start of its main process until that process exits. */
export class ContainerInstance {
	readonly pid: number;
	readonly startedMs: number;
	exitCode: number | undefined;
	/** Called when the container exits, except on a power cut. */
	onExit: ((code: number) => void) | undefined;
	readonly memory = new Map<string, unknown>();
	readonly memoryGroup: MemoryGroup;
	/** The process table for `docker top` and `ps`, starting with PID 1. */
	readonly processes: {
		pid: number;
		parent: number;
		argv: readonly string[];
		/** The PID inside the container's namespace. */
		inside: number;
		user: User;
		script?: string;
		/** Only set for processes started by `exec`. */
		proc?: Proc;
		startedMs: number;
		tty: boolean;
	}[] = [];
	/** The name of the program that listens on each port. */
	readonly portOwners = new Map<number, string>();
	/** True once the container has accepted a connection from outside. */
	isVisited = false;
	/** The program that each process is currently running. */
	private readonly running = new Map<Proc, Runnable>();
	private lastContainerPid = 1;
	readonly terminal: ContainerTerminal | undefined;
	private readonly pendingWrites = new PendingWrites();
	private readonly stdin: Pipe | undefined;
	private readonly addresses = new Map<string, Attachment>();
	private readonly listeners = new Map<
		number,
		{ scope: Scope; handler: (connection: Connection) => Process<number>; isLoopbackOnly: boolean }
	>();
	private readonly registrations = new Map<string, () => void>();
	/** Caches each user's view of the container, keyed by UID and group IDs. */
	private readonly machineViews = new Map<string, MachineApi>();
	private readonly confinement = new Confinement((capability) => this.spec.lacks(capability));
	private handles: readonly SignalName[] = [];
	/** @internal */
	main: Proc | undefined;

	constructor(
		readonly runtime: Runtime,
		readonly spec: RuntimeSpec,
		readonly scope: Scope,
		routes: ContainerRoutes,
		/** Receives the container's stdout and stderr. */
		public output: Output
	) {
		this.pid = runtime.pid();
		this.startedMs = runtime.sim.wallMs;
		this.memoryGroup = new MemoryGroup(runtime.memory, spec.memoryLimit, () => this.main);
		scope.onEnd(() => this.memoryGroup.end());
		scope.supervisor = {
			requireMemory: (proc, bytes) => this.memoryGroup.raiseUsage(proc, bytes),
			onMemoryExceeded: (proc) => this.outgrows(proc),
			isExpectedError: (error) => this.printFileError(error)
		};
		const net = spec.hostNetwork
			? runtime.net
			: new ContainerNet(scope, runtime.net, runtime.host.name, spec.hostname, routes, this.network.spec.id);
		this.machineViews.set(ROOT, new ContainerMachine(this, net));
		if (spec.tty) {
			this.terminal = this.createTerminal(spec.size, (text) => this.output('stdout', text), this.pendingWrites);
			this.terminal.foreground = new MainProcessGroup((signal) => this.kill(signal, true));
		} else if (spec.openStdin) this.stdin = new Pipe();
	}

	get isOver(): boolean {
		return this.exitCode !== undefined;
	}

	/** The container that owns the network namespace. This is `this`, except with `--network container:NAME`. */
	get network(): ContainerInstance {
		return this.spec.networkOf ?? this;
	}

	/** @internal */
	begin(): void {
		const { spec } = this;
		const stdin = this.terminal?.reader ?? this.stdin?.reader ?? emptyInput();
		const sys = this.createSys({
			argv: spec.argv,
			env: spec.env,
			cwd: spec.cwd,
			stdin,
			output: (stream, text) => this.output(stream, text),
			terminal: this.terminal,
			user: spec.user
		});
		const { program: run, argv } = this.find(sys, spec.image.anyProgram);
		this.handles = run.handles;
		this.main = this.scope.spawn(limited(this.run(run, derive(sys, { argv })), sys), {
			name: spec.argv[0] ?? '',
			budget: this.newBudget(),
			onExit: (code) => whenShown(this.terminal, this.pendingWrites, () => this.handleExit(code))
		});
		const first = {
			pid: this.pid,
			parent: this.pid - 1,
			inside: 1,
			user: spec.user,
			startedMs: this.startedMs,
			tty: spec.tty
		};
		const script = run.script === undefined ? {} : { script: run.script };
		if (spec.init) {
			this.lastContainerPid = PID_AFTER_INIT;
			this.processes.push({ ...first, argv: ['/sbin/docker-init', '--', ...spec.argv] });
			this.processes.push({
				...first,
				pid: this.runtime.pid(),
				parent: this.pid,
				inside: PID_AFTER_INIT,
				argv,
				...script
			});
		} else this.processes.push({ ...first, argv, ...script });
		for (const command of run.children ?? []) {
			this.processes.push({
				pid: this.runtime.pid(),
				parent: this.pid,
				argv: command.split(' '),
				inside: ++this.lastContainerPid,
				user: spec.user,
				startedMs: this.startedMs,
				tty: spec.tty
			});
		}
	}

	/**
	 * Sends a signal to the main process. As on Linux, PID 1 ignores signals that it has no handler for, except SIGKILL.
	 * With `--init`, default actions apply.
	 */
	kill(signal: SignalName, fromTerminal = false): void {
		if (this.isOver || !this.main) return;
		if (signal === 'SIGKILL') {
			this.main.kill('SIGKILL');
			return;
		}
		// An interactive shell always handles signals from its terminal, such as Ctrl+C.
		const isShell = ['sh', 'ash', 'bash'].includes(baseName(this.spec.argv[0] ?? ''));
		if (signal === 'SIGSTOP') this.runtime.sim.notes.ignored('stopping a process with SIGSTOP');
		else if (this.handles.includes(signal) || (fromTerminal && isShell)) this.main.kill(signal);
		else if (this.spec.init && isFatal(signal)) this.main.terminate(signal);
	}

	/** Updates the main process's command line and clears its signal handlers after a shell's `exec`. */
	replaced(proc: Proc, argv: readonly string[]): void {
		if (proc !== this.main) return;
		this.handles = [];
		this.processes[this.spec.init ? 1 : 0]!.argv = argv;
	}

	/** Records that the main process has set or cleared a signal handler with `trap`. */
	setSignalHandled(proc: Proc, signal: SignalName, isHandled: boolean): void {
		if (proc !== this.main) return;
		const others = this.handles.filter((name) => name !== signal);
		this.handles = isHandled ? [...others, signal] : others;
	}

	/** @throws NoExecutableError */
	exec(spec: ExecSpec): ExecProcess {
		if (!this.spec.files.isDirectory(spec.cwd) && !this.spec.image.anyTool)
			throw new NoExecutableError(`chdir to cwd ("${spec.cwd}") set in config.json failed: no such file or directory`);
		const pendingWrites = new PendingWrites();
		let printed = '';
		const output: ExecSpec['output'] = (stream, text) => {
			printed = appendOutput(printed, text);
			return spec.output(stream, text);
		};
		const terminal = spec.tty
			? this.createTerminal(spec.size, (text) => output('stdout', text), pendingWrites)
			: undefined;
		const pipe = spec.stdin && !terminal ? new Pipe() : undefined;
		const sys = this.createSys({
			argv: spec.argv,
			env: spec.env,
			cwd: spec.cwd,
			stdin: terminal?.reader ?? pipe?.reader ?? emptyInput(),
			output,
			terminal,
			user: spec.user
		});
		const { program, argv } = this.find(sys, this.spec.image.anyTool);
		const group = new ProcGroup();
		if (terminal) terminal.foreground = group;
		const ended = sys.machine.started?.(spec.argv, spec.cwd);
		const proc = this.scope.spawn(limited(this.run(program, derive(sys, { argv })), sys), {
			name: spec.argv[0] ?? '',
			group,
			budget: this.newBudget()
		});
		if (ended) proc.onExit((code) => ended(code, printed));
		const entry = {
			proc,
			pid: this.runtime.pid(),
			parent: this.pid,
			argv: spec.argv,
			inside: ++this.lastContainerPid,
			user: spec.user,
			startedMs: this.runtime.sim.wallMs,
			tty: spec.tty
		};
		this.processes.push(entry);
		proc.onExit(() => this.processes.splice(this.processes.indexOf(entry), 1));
		return {
			proc,
			onEnd: (listener) => proc.onExit((code) => whenShown(terminal, pendingWrites, () => listener(code))),
			pid: entry.pid,
			*type(text) {
				if (terminal) terminal.input(text);
				else if (pipe) yield* pipe.writer.write(text);
			},
			closeStdin: () => pipe?.writer.close(),
			resize: (columns, rows) => terminal?.resize(columns, rows)
		};
	}

	*type(text: string): Process<void> {
		if (this.terminal) this.terminal.input(text);
		else if (this.stdin) yield* this.stdin.writer.write(text);
	}

	closeStdin(): void {
		this.stdin?.writer.close();
	}

	/** Assigns an address to the container, and makes its listening ports reachable on it. */
	addAddress(address: string, attachment: Attachment): void {
		const { wire } = attachment;
		this.addresses.set(address, attachment);
		this.registrations.set(
			`${wire}/${address}:icmp`,
			this.runtime.host.listen(`${wire}/${address}:icmp`, this.scope, refuseAll)
		);
		for (const port of this.listeners.keys()) this.register(address, wire, port);
	}

	removeAddress(address: string): void {
		const wire = this.addresses.get(address)?.wire;
		this.addresses.delete(address);
		this.unregister((key) => key.startsWith(`${wire}/${address}:`));
	}

	private unregister(matches: (key: string) => boolean): void {
		for (const [key, remove] of [...this.registrations]) {
			if (!matches(key)) continue;
			remove();
			this.registrations.delete(key);
		}
	}

	addressList(): string[] {
		return this.spec.hostNetwork ? [this.runtime.host.address] : [...this.network.addresses.keys()];
	}

	/** Returns the container's interfaces, excluding loopback. The last bridge interface has the default gateway. */
	interfaces(): NetworkInterface[] {
		const all = [...this.network.addresses];
		const egress = all.findLast(([, { wire }]) => wire === 'bridge')?.[0];
		return all.map(([address, { subnet, gateway, mtu }], i) => {
			const { prefix, last } = parseSubnet(subnet);
			return {
				index: this.network.pid / 5 + 2 * i,
				name: `eth${i}`,
				address,
				prefix,
				subnet,
				broadcast: numberToIp(last),
				mac: macOf(address),
				mtu,
				gateway: address === egress ? gateway : ''
			};
		});
	}

	/** Lists the processes for `ps` inside the container. */
	processList(): ListedProcess[] {
		return this.processes.map(({ argv, script, inside, user, proc }) => ({
			pid: inside,
			parent: proc || inside === 1 ? 0 : 1,
			user,
			command: script === undefined ? argv.join(' ') : `{${baseName(argv[0] ?? '')}} /bin/sh ${script}`
		}));
	}

	/**
	 * Lists the processes with their container PIDs if `isInside`, or else their host PIDs. All tracked memory is
	 * attributed to the first process.
	 */
	kernelProcesses(isInside: boolean): KernelProcess[] {
		return this.processes.map((row, i) => {
			const rss = (i === 0 && Math.round(this.memoryGroup.used / 1024)) || 3072;
			return {
				pid: isInside ? row.inside : row.pid,
				parent: isInside ? Math.min(i, 1) : row.parent,
				command: row.script === undefined ? row.argv.join(' ') : `/bin/sh ${row.script}`,
				uid: row.user.uid,
				terminal: row.tty ? 'pts/0' : '?',
				state: row.tty ? 'Ss+' : 'Ss',
				startedMs: row.startedMs,
				rss,
				vsz: 2 * rss,
				signal: (signal) => {
					if (row.proc) row.proc.kill(signal);
					else if (i > Number(this.spec.init)) return false;
					else if (!isInside || signal !== 'SIGKILL' || i > 0) this.kill(signal);
					return true;
				}
			};
		});
	}

	/** Returns the listener key of a port on the container's loopback interface. */
	loopback(port: string): string {
		return `lo/${this.network.spec.id}:${port.replace('tcp/', '')}`;
	}

	private outgrows(proc: Proc): boolean {
		const { memoryGroup } = this;
		if (memoryGroup.limit === 0) return false;
		// The simulator's memory cap was reached before the container's limit, so force an OOM kill. A lower limit would
		// already have triggered one.
		if (memoryGroup.limit > LIMITS.memory) {
			this.runtime.sim.notes.show(
				`Swarmlab can only give a process ${LIMITS.memory >> 20} MB, so it assumes that this one would have outgrown its container's memory limit.`
			);
			memoryGroup.setUsage(proc, memoryGroup.limit + 1);
		}
		return true;
	}

	/** Prints an uncaught file error to the container's stderr. Returns false for other errors. */
	private printFileError(error: unknown): boolean {
		const line = fileErrorMessage(error);
		if (line === undefined) return false;
		const { output } = this;
		const print = function* (): Process {
			yield* output('stderr', `${line}\n`);
			return 0;
		};
		this.scope.spawn(print(), { name: 'file error' });
		return true;
	}

	private newBudget(): Budget {
		const { sim } = this.scope;
		return new Budget(sim, { steps: OWN_STEPS, shared: sim.budget });
	}

	private handleExit(code: number): void {
		this.exitCode = code;
		const hasPower = !this.runtime.machineScope.isEnded;
		this.scope.end();
		// Remove the addresses, so that containers sharing this namespace are left with only loopback.
		for (const address of [...this.addresses.keys()]) this.removeAddress(address);
		if (hasPower) this.onExit?.(code);
	}

	private register(address: string, wire: 'vxlan' | 'bridge', port: number): void {
		const listener = this.listeners.get(port);
		if (!listener || listener.isLoopbackOnly) return;
		const key = `${wire}/${address}:${port}`;
		const { gateway } = this.addresses.get(address)!;
		// The machine itself reaches a bridge from the gateway's address.
		const serve = (connection: Connection): Process<number> =>
			listener.handler(
				wire === 'bridge' && connection.localSource ? { ...connection, localSource: gateway } : connection
			);
		this.registrations.set(key, this.runtime.host.listen(key, listener.scope, serve));
	}

	/**
	 * Listens on a TCP port, and returns a function that closes it.
	 * @throws ListenError
	 * @internal
	 */
	listen(
		port: number,
		handler: (connection: Connection) => Process<number>,
		user: User | undefined,
		program: string,
		isLoopbackOnly = false
	): () => void {
		const close = this.open(port, handler, user, isLoopbackOnly);
		this.portOwners.set(port, baseName(program));
		const report = (): number =>
			this.runtime.sim.trace.emit({
				type: 'life',
				what: 'listening',
				container: this.spec.id,
				ports: this.portOwners.size,
				numbers: new JsonOmitted([...this.portOwners.keys()])
			});
		report();
		let isOpen = true;
		return () => {
			if (isOpen) this.portOwners.delete(port);
			report();
			isOpen = false;
			close();
		};
	}

	private open(
		port: number,
		handler: (connection: Connection) => Process<number>,
		user: User | undefined,
		isLoopbackOnly: boolean
	): () => void {
		const { host, net } = this.runtime;
		const { network } = this;
		const mayBind = (user?.uid ?? 0) === 0 && !this.spec.lacks('NET_BIND_SERVICE');
		if (!mayBind && port < this.spec.unprivilegedPortStart) throw new ListenError('Permission denied');
		if (network.listeners.has(port)) throw new ListenError('Address already in use');
		const serve = limitConnections(this.runtime.sim.notes, (connection) =>
			withinLimits(handler(withAddress(connection, net)), (text) => this.output('stderr', text))
		);
		const accept: typeof serve = (connection) => {
			this.isVisited = true;
			return serve(connection);
		};
		if (this.spec.hostNetwork) {
			// Let a container take port 22 from sshd, because the simulated sshd can't be moved to another port.
			if (port === 22 ? host.isListening('tcp/22') : host.isBound(`tcp/${port}`))
				throw new ListenError('Address already in use');
			return host.listen(`tcp/${port}`, this.scope, accept);
		}
		const listener = { scope: this.scope, handler: accept, isLoopbackOnly };
		network.listeners.set(port, listener);
		this.runtime.sim.observer?.listening(this.spec.id, port);
		const closeLoopback = host.listen(this.loopback(`tcp/${port}`), this.scope, serve);
		for (const [address, { wire }] of network.addresses) network.register(address, wire, port);
		const close = (): void => {
			if (network.listeners.get(port) !== listener) return;
			network.listeners.delete(port);
			closeLoopback();
			network.unregister((key) => key.endsWith(`:${port}`));
		};
		if (network !== this) this.scope.onEnd(close);
		return close;
	}

	/** @throws NoExecutableError */
	private find({ argv, env, cwd, machine }: Sys, standIn: Runnable | undefined): Executable {
		const program = (name: string): Runnable | undefined => {
			const own = programOf(this.spec.image, name);
			const common = own || name === '' ? undefined : this.commonProgram(name);
			return own ?? (common && { handles: [], main: (sys) => common.run(this.confinement.confine(sys)) });
		};
		const { image, refusedCode } = this.spec;
		const path = env.get('PATH') ?? '';
		const resolve = (command: string): string | undefined => {
			const name = baseName(command);
			if (name !== command)
				return nameAt(image, absolutePath(cwd, command)) ?? (isEntrypointScript(image, name) ? undefined : name);
			const directories = directoriesOf(image, name);
			return path.split(':').some((one) => one.startsWith('/') && directories.includes(normalPath(one)))
				? name
				: undefined;
		};
		return findExecutable({ files: machine.files, cwd, path, program, resolve, standIn, refusedCode }, argv);
	}

	/** @internal */
	commonProgram(name: string): Program | undefined {
		const { image, files } = this.spec;
		const origin = hasCommand(image, files, name);
		if (!origin) return undefined;
		const form = origin !== 'from the image' ? origin : image.userland === 'busybox' ? 'busybox' : 'debian';
		return this.runtime.commands.program(name, form);
	}

	private createSys(given: {
		argv: readonly string[];
		env: ReadonlyMap<string, string>;
		cwd: string;
		stdin: ReadEnd;
		output: Output;
		terminal: ContainerTerminal | undefined;
		user: User;
	}): Sys {
		const { output, terminal } = given;
		const sys: Sys = {
			machine: this.machineFor(given.user),
			argv: given.argv,
			env: given.env,
			cwd: given.cwd,
			stdin: given.stdin,
			stdout: terminal?.writer ?? writeEnd((text) => output('stdout', text)),
			stderr: terminal?.writer ?? writeEnd((text) => output('stderr', text)),
			terminal: () => terminal,
			spawn: (commandLine, io, group) => this.spawnLine(sys, commandLine, io, group)
		};
		return sys;
	}

	/** Returns a view of the container with the given user's file permissions. */
	private machineFor(user: User): MachineApi {
		const key = [user.uid, user.gid, ...(user.groups ?? [])].join(':');
		const known = this.machineViews.get(key);
		if (known) return known;
		const view = derive(this.machineViews.get(ROOT)!, { user, files: this.spec.files.as(user) });
		this.machineViews.set(key, view);
		return view;
	}

	private spawnLine(sys: Sys, line: string, io: Parameters<Sys['spawn']>[1], group: ProcGroup | undefined): Proc {
		checkProcessLimit();
		const shell = this.commonProgram('sh');
		const child = derive(sys, {
			argv: ['sh', '-c', line],
			stdin: io.stdin ?? sys.stdin,
			stdout: io.stdout ?? sys.stdout,
			stderr: io.stderr ?? sys.stderr
		});
		const missing = function* (): Process {
			yield* child.stderr.write('sh: not found\n');
			return 127;
		};
		return this.scope.spawn(shell ? limited(shell.run(child), child) : missing(), {
			name: line,
			...(group ? { group } : {})
		});
	}

	/**
	 * Runs a program in the calling process, and gives it the container-specific API.
	 * @internal
	 */
	*run(program: Runnable, sys: Sys): Process<number> {
		const proc = yield* self();
		if (proc === this.main) this.handles = program.handles;
		const containerSys: ContainerSys = derive(sys, {
			machine: this.confinement.release(sys.machine),
			hostname: this.spec.hostname,
			memory: this.memory,
			published: this.spec.published,
			standInStartMs: this.spec.standInStartMs,
			isPrivileged: this.spec.isPrivileged,
			lacks: this.spec.lacks,
			containerId: this.spec.id,
			addresses: () => this.addressList(),
			listen: (port: number, handler: (connection: Connection) => Process<number>, isLoopbackOnly?: boolean) =>
				this.listen(port, handler, sys.machine.user, sys.argv[0] ?? '', isLoopbackOnly),
			signal: waitForSignal,
			useMemory: (bytes: number) => this.memoryGroup.setUsage(proc, bytes),
			exec: (argv: readonly string[]) => this.execProgram(sys, argv)
		});
		this.running.set(proc, program);
		try {
			return yield* program.main(containerSys);
		} finally {
			this.running.delete(proc);
		}
	}

	isRunning(program: Runnable): boolean {
		return [...this.running.values()].includes(program);
	}

	private *execProgram(sys: Sys, argv: readonly string[]): Process<number> {
		let found: Executable;
		try {
			found = this.find(derive(sys, { argv }), undefined);
		} catch (error) {
			if (!(error instanceof NoExecutableError)) throw error;
			const why = error.exitCode === 127 ? 'not found' : 'Permission denied';
			yield* sys.stderr.write(`${sys.argv[0] ?? ''}: exec: ${argv[0] ?? ''}: ${why}\n`);
			return error.exitCode;
		}
		const row = (yield* self()) === this.main && this.processes[Number(this.spec.init)];
		if (row) Object.assign(row, { argv: found.argv, script: found.program.script });
		return yield* this.run(found.program, derive(sys, { argv: found.argv }));
	}

	private createTerminal(
		size: RuntimeSpec['size'],
		output: (text: string) => Process<void>,
		pendingWrites: PendingWrites
	): ContainerTerminal {
		const create = this.runtime.commands.createTerminal ?? ((...args): ContainerTerminal => new Pty(...args));
		return create(this.scope, size ?? { columns: 80, rows: 24 }, (text) => {
			const print = function* (): Process {
				yield* output(text);
				return 0;
			};
			pendingWrites.begin();
			this.scope.spawn(print(), { name: 'terminal', onExit: () => pendingWrites.end() });
		});
	}
}

const limited = (program: Process<number>, { stderr }: Sys): Process<number> =>
	withinLimits(program, (text) => stderr.write(text));

function* waitForSignal(): Process<SignalName> {
	try {
		for (;;) yield* park(new WaitQueue());
	} catch (error) {
		if (error instanceof Signal) return error.signal;
		throw error;
	}
}

function* refuseAll(connection: Connection): Process {
	connection.close();
	return 0;
}
