import type { ProgramEnded } from '../sim/observer.ts';
import { JsonOmitted } from '../sim/json-omitted.ts';
import type { Era } from '../era/era.ts';
import { eraOf } from '../era/eras.ts';
import { createEngineDisk, Engine } from '../engine/engine.ts';
import { noteOverlap } from '../engine/networks/mesh-notes.ts';
import { redisCliProgram } from '../images/redis/image.ts';
import type { Registry } from '../engine/registry/registry.ts';
import { parseAddress } from '../api/tcp/address.ts';
import { dialSocket, dialTcp } from '../api/tcp/client.ts';
import type { Dialect } from '../classic/dialect.ts';
import { classicSoftware } from '../classic/lazy.ts';
import type { DiscoveryService } from '../classic/services/discovery-service.ts';
import type { DockerOptions } from '../docker/connection.ts';
import { composeProgram, dockerProgram } from '../docker/lazy.ts';
import { MissingProgram } from '../programs/missing.ts';
import {
	busyboxPrograms,
	conditionPrograms,
	inetutils,
	packageManagers,
	processFinders,
	shellPrograms
} from '../programs/table.ts';
import { HISTORY_FILE } from '../shell/line-editor/history.ts';
import { startLoginShell, type ShellState } from '../shell/shell.ts';
import { DEFAULT_TERMINAL_SIZE } from '../shell/terminal/terminal-size.ts';
import { Tty } from '../shell/terminal/tty.ts';
import { withClock } from '../sim/clock.ts';
import { Files } from '../sim/fs/files.ts';
import { addressInHosts, nameServerOf } from '../formats/name-server.ts';
import type { Net } from '../sim/net/net.ts';
import type { Host } from '../sim/net/host.ts';
import type { Rng } from '../sim/rng.ts';
import type { Scope } from '../sim/scope.ts';
import type { Sim } from '../sim/sim.ts';
import { sleep, type Proc } from '../sim/process.ts';
import type { Program } from '../sim/sys.ts';
import { DiskFiles } from '../swarm/disk-files.ts';
import { createSwarmDisk } from '../swarm/disk.ts';
import { LazySwarm } from '../swarm/membership/lazy-swarm.ts';
import { faultTip } from './fault-program.ts';
import { adviceAbout, MISSING_ON_MACHINES } from '../linux/missing-commands.ts';
import { tcpdumpOn } from '../linux/diagnostics/lazy.ts';
import { diskTree } from './disk-tree.ts';
import type { MachineShape, StartFile } from './cluster-shape.ts';
import { SYSTEMS, type System } from '../linux/systems.ts';
import { DockerUnit, type DaemonControl } from '../linux/systemd/docker-unit.ts';
import { Journal } from '../linux/journal.ts';
import { MachineKernel } from '../linux/kernel.ts';
import type { LinuxMachine } from '../linux/linux-machine.ts';
import { MachineClock } from '../linux/machine-clock.ts';
import { saveFile, peekFile } from './machine-files.ts';
import { machineTools } from '../linux/machine-tools.ts';
import { MachineNfs } from '../linux/nfs/machine-nfs.ts';
import { packageTools } from '../linux/packages/lazy.ts';
import type { PowerControl } from '../linux/power-programs.ts';
import { dialSsh, listenForSsh } from '../linux/ssh.ts';
import { MachineSystemd } from '../linux/systemd/machine-systemd.ts';
import { defaultExecStart } from '../linux/systemd/unit-files.ts';
import { systemdStyle } from '../linux/systemd/systemd-style.ts';
import { reportAccess } from '../sim/net/port-access.ts';
import { bootFirewall, firewallPrograms } from '../linux/firewall/lazy.ts';
import { cleanHostname, hostnameIn } from '../formats/hostname.ts';
import { noteUnknownAddress } from '../sim/net/unknown-address.ts';

export interface MachineOptions {
	sim: Sim;
	net: Net;
	/** Docker version of the engine. The client uses it too, unless `clientEra` is set. */
	era: Era;
	clientEra?: Era | undefined;
	shape: MachineShape;
	/** Files to create before the first boot. */
	files: readonly StartFile[];
	address: string;
	/** Names and addresses of the machines to list in /etc/hosts. */
	neighbours: readonly { name: string; address: string }[];
	registry: Registry;
	/** See `ClusterShape.standInStartMs`. */
	standInStartMs: number;
	/** Additional programs that need access to the world, such as `fault`. */
	programs: readonly Program[];
	/** Which standalone Swarm is installed, if any. */
	classic: Dialect | undefined;
	/** Virtual time from which docker commands have a startup delay. See `Recording.commandsTakeTimeFrom`. */
	commandsTakeTimeFrom: number;
	nextRequest: () => number;
	onOutput: (text: string) => void;
}

const SOCKET = '/var/run/docker.sock';
const PID_FILE = '/run/docker.pid';
/**
 * Resets the terminal after a full-screen program: leaves the alternate screen, shows the cursor and disables bracketed
 * paste. Saves the cursor first, so that it doesn't move on the normal screen.
 */
const LEAVE_SCREEN = '\x1b7\x1b[?1049l\x1b[?25h\x1b[?2004l';
/** How long `reboot` leaves a machine off. */
const REBOOT_MS = 30_000;

/**
 * A simulated computer with a disk, a network interface, a Docker engine and a terminal. The disk survives a power cut.
 * All processes belong to a scope that ends when the power goes off.
 */
export class Machine implements LinuxMachine {
	readonly hostname: string;
	readonly address: string;
	readonly role: MachineShape['role'];
	readonly sim: Sim;
	readonly net: Net;
	readonly files: Files;
	readonly rng: Rng;
	/** The installed engine version. A running daemon keeps its old version until it restarts. */
	era: Era;
	/** The newest Docker version available for installation. */
	readonly newestEra: Era;
	/** Whether dockerd is installed. */
	hasDaemon: boolean;
	readonly shape: MachineShape;
	readonly systemd: MachineSystemd = new MachineSystemd(this);
	readonly host: Host;
	readonly kernel: MachineKernel = new MachineKernel(this);
	engine!: Engine;
	tty!: Tty;
	/** State of the terminal's login shell, or undefined until the shell has started. */
	shell: ShellState | undefined;
	private login!: Proc;
	private docker!: DockerOptions;
	private scope!: Scope;
	private power: 'on' | 'off' = 'on';
	private paused = false;
	private isRebooting = false;
	private readonly clock: MachineClock;
	private isStopping = false;
	readonly unit: DockerUnit;
	readonly nfs = new MachineNfs(this);
	/** True if a start was requested while Docker was stopping. Like systemd, we start it once the stop has finished. */
	private isStartQueued = false;
	private size = DEFAULT_TERMINAL_SIZE;
	private bootCount = 0;
	private readonly engineDisk = createEngineDisk();
	/** The daemon's persistent swarm state. */
	readonly swarmDisk = createSwarmDisk();
	private readonly swarmFiles: DiskFiles;
	private readonly programs = new Map<string, Program>();
	private readonly services: readonly DiscoveryService[];
	private readonly missingModules: readonly string[];

	constructor(private readonly options: MachineOptions) {
		const { net, shape, address } = options;
		const era = shape.installed ? eraOf(shape.installed) : options.era;
		this.newestEra = options.era;
		this.shape = shape;
		this.hasDaemon = shape.docker !== false && shape.installed !== false;
		this.clock = new MachineClock(options.sim, shape.name);
		const sim = withClock(options.sim, this.clock);
		this.hostname = shape.name;
		this.role = shape.role;
		this.address = address;
		this.sim = sim;
		this.net = net;
		const { cpus = era.hardware.cpus, memoryBytes = era.hardware.memoryBytes } = shape;
		const system: System | undefined = shape.system && SYSTEMS[shape.system];
		this.missingModules = system?.missingModules ?? [];
		this.era = { ...era, hardware: { ...era.hardware, ...system?.hardware, cpus, memoryBytes } };
		this.rng = sim.rng.fork(shape.name);
		this.host = net.attach(shape.name, address);
		this.files = new Files(sim, diskTree(shape, this.era, options.neighbours));
		// The default gateway is in the public subnet if there is one. Otherwise, it has the same address as the name
		// server.
		this.host.router =
			this.host.publicAddress?.replace(/(?<!\d)\d+$/, (last) => (last === '1' ? '254' : '1')) ??
			nameServerOf(this.files);
		for (const { path, text, executable } of options.files)
			if (!saveFile(this, path, text) && executable) this.files.chmod(path, 0o755);
		this.swarmFiles = new DiskFiles(this.files, this.swarmDisk, () => {
			// Only report an empty Raft log if the daemon is down, because a running manager still has its log in memory.
			if (!this.isOn || !this.engine.isUp)
				sim.trace.emit({ type: 'raft.load', where: shape.name, snapshot: 0, commit: 0, entries: [] });
		});
		for (const program of [...shellPrograms, ...conditionPrograms, ...processFinders, ...options.programs])
			this.programs.set(program.name, program);
		const style = systemdStyle(this.era.hardware.operatingSystem);
		const journal = new Journal(sim, this.files, shape.name, style);
		this.unit = new DockerUnit(sim, () => this.scope, this.daemonControl(), journal, style, defaultExecStart(shape));
		const managers = installersOf(this);
		const { systemd, nfs, clock, missingModules: lacks } = this;
		const { kernel } = this.era.hardware;
		const tools = machineTools({ systemd, nfs, clock, journal, style, power: this.powerControl(), kernel, lacks });
		for (const program of [redisCliProgram, this.tcpdump, ...managers, ...tools, ...firewallPrograms(this)])
			this.programs.set(program.name, program);
		this.useClient(options.clientEra ?? era);
		if (shape.installed === false) this.useClient(undefined);
		const { classic } = options;
		if (classic !== undefined)
			this.programs.set(
				'swarm',
				classicSoftware.loaded.swarmProgram(() => classic)
			);
		this.services = (shape.services ?? []).map(
			(name) => new classicSoftware.loaded.DiscoveryService(name, sim, shape.name, this.rng.fork(name))
		);
		this.boot();
	}

	/** Installs the given version of dockerd, or uninstalls it if `era` is undefined. */
	useEngine(era: Era | undefined): void {
		this.hasDaemon = era !== undefined;
		if (era) this.era = { ...era, hardware: this.era.hardware };
		else this.traceState();
	}

	/** Installs the given version of the docker client, or uninstalls it if `era` is undefined. */
	useClient(era: Era | undefined): void {
		for (const name of ['docker', 'docker-compose']) this.programs.delete(name);
		if (!era) return;
		const owner = this;
		this.docker = {
			era,
			takesTimeFrom: this.options.commandsTakeTimeFrom,
			*handler(request) {
				yield* owner.systemd.activate();
				return yield* owner.engine.handler(request);
			},
			dial: (machine, text) => {
				if (text.startsWith('unix:///')) return dialSocket(machine.files, text.slice('unix://'.length));
				if (text.startsWith('ssh://')) return dialSsh(machine, text);
				const address = text.startsWith('tcp://') ? parseAddress(text) : undefined;
				if (address) noteUnknownAddress(machine.net, address.host);
				const nameServer = (): string | undefined => nameServerOf(machine.files);
				return address && dialTcp({ net: machine.net, from: machine.hostname, address, nameServer });
			}
		};
		this.programs.set('docker', dockerProgram(this.docker));
		if (era.capabilities.composePlugin) this.programs.set('docker-compose', composeProgram(this.docker));
	}

	private readonly tcpdump: Program = tcpdumpOn(this);

	/** The docker client used inside containers. It reaches the engine through the mounted Docker socket. */
	private readonly containerClient: Program = {
		name: 'docker',
		run: (sys) => dockerProgram({ ...this.docker, handler: dialSocket(sys.machine.files, SOCKET) }).run(sys)
	};

	program(name: string): Program | undefined {
		return this.programs.get(name) ?? (MISSING_ON_MACHINES.has(name) ? new MissingProgram(name) : undefined);
	}

	started(argv: readonly string[], cwd: string, env?: ReadonlyMap<string, string>): ProgramEnded | undefined {
		// Show the note when the program starts, because commands like `tail -f` never exit.
		if (argv.some((word) => /^\/var\/log\/(syslog|messages|daemon\.log)/.test(word)))
			this.sim.notes.show(
				"Swarmlab only keeps Docker's whole log in the journal. To read it, use: journalctl -u docker"
			);
		return this.sim.observer?.started({
			machine: this.hostname,
			container: '',
			argv,
			cwd,
			env,
			clientEra: this.clientEra.id
		});
	}

	advise(words: readonly string[], code: number): void {
		const advice =
			adviceAbout(words, code, (this.options.clientEra ?? this.options.era).capabilities) ??
			(code === 0
				? undefined
				: faultTip(
						words,
						this.net.all().map(({ name }) => name)
					));
		if (advice !== undefined) this.sim.notes.show(advice);
		const isInspection = code === 0 && words[0] === 'docker' && words.includes('inspect') && words.includes('ingress');
		if (isInspection && this.engine.networks) noteOverlap(this.net, this.engine.networks, this.hostname);
	}

	get currentHostname(): string {
		return this.host.hostname;
	}

	/** The hostname in /etc/hostname, which is applied at boot, or '' if none is set. */
	get staticHostname(): string {
		const file = peekFile(this.files, '/etc/hostname');
		const name = file.kind === 'text' ? hostnameIn(file.text) : '';
		// Like older systemd versions, allow underscores in the original hostname, because machines from blog posts may
		// have them.
		return name === this.hostname && name.includes('_') ? name : cleanHostname(name);
	}

	rename(name: string): void {
		if (name === this.host.hostname) return;
		this.host.hostname = name;
		this.host.onDescriptionChange?.();
		if (name !== this.hostname)
			this.sim.notes.show(
				`Swarmlab's tabs, diagrams and faults still call this machine ${this.hostname}. Docker will call it ${name}.`
			);
	}

	programNames(): string[] {
		return [...this.programs.keys()].sort();
	}

	get clientEra(): Era {
		return this.docker.era;
	}

	get isOn(): boolean {
		return this.power === 'on';
	}

	/** The scope that owns the machine's processes. It ends when the machine is powered off. */
	get runningScope(): Scope {
		return this.scope;
	}

	/** Sends keystrokes to the terminal. They are ignored while the machine is off. */
	input(text: string): void {
		if (this.isOn) this.tty.input(text);
	}

	resize(columns: number, rows: number): void {
		this.size = { columns, rows };
		if (this.isOn) this.tty.resize(columns, rows);
	}

	/** Stops Docker gracefully, like `systemctl stop docker`. This takes one or two virtual seconds. */
	stopDocker(): void {
		this.unit.stop();
	}

	private stopDaemon(): void {
		if (!this.isOn || !this.engine.isUp || this.isStopping) return;
		this.isStopping = true;
		this.host.silencedBy = this.sim.trace.cause;
		this.isStartQueued = false;
		const engine = this.engine;
		const machine = this;
		this.scope.spawn(
			(function* () {
				yield* engine.stop();
				return 0;
			})(),
			{
				name: 'systemctl stop docker',
				onExit: () => {
					machine.isStopping = false;
					if (!machine.isOn) return;
					machine.unit.onStopped();
					machine.traceState();
					if (machine.isStartQueued) machine.startDocker();
				}
			}
		);
	}

	killDocker(): void {
		if (!this.isOn || !this.engine.isUp) return;
		this.host.silencedBy = this.sim.trace.cause;
		this.engine.kill();
		this.traceState();
	}

	/** Handles a daemon panic. Containers keep running until the restarted daemon cleans them up. */
	private onPanic(why: string, fields: string): void {
		const { engine } = this;
		// Defer killing the daemon, because its code is still on the call stack.
		this.scope.after(0, () => {
			if (!this.isOn || !engine.isUp || engine !== this.engine) return;
			this.unit.onPanic(why, fields);
		});
	}

	startDocker(): void {
		if (!this.isOn || !this.hasDaemon) return;
		this.isStartQueued = this.isStopping;
		if (this.engine.isUp || this.isStopping) return;
		this.unit.start();
	}

	private daemonControl(): DaemonControl {
		const machine = this;
		return {
			get isUp() {
				return machine.engine.isUp && !machine.isStopping;
			},
			get isStopping() {
				return machine.isStopping;
			},
			get isReady() {
				return machine.engine.isReady;
			},
			stop: () => machine.stopDaemon(),
			kill: () => machine.killDocker(),
			start: (command) => {
				machine.host.restoredBy = machine.sim.trace.cause;
				return machine.engine.start(command, machine.era);
			},
			reload: () => machine.engine.reload(),
			setPidFile(pid) {
				if (pid) saveFile(machine, PID_FILE, String(pid));
				else if (peekFile(machine.files, PID_FILE).kind === 'text') machine.files.unlink(PID_FILE);
			},
			onStartAttempt: () => machine.traceState()
		};
	}

	private powerControl(): PowerControl {
		const machine = this;
		const cut = (restarts: boolean): void => {
			machine.isRebooting = restarts;
			// Defer the power cut so that the calling program can exit first.
			machine.sim.after(0, () => {
				machine.cutPower();
				if (restarts) machine.sim.after(REBOOT_MS, () => machine.switchOn());
			});
		};
		return {
			get scope() {
				return machine.scope;
			},
			cut,
			shutDown(restarts) {
				machine.isRebooting = restarts;
				machine.stopDocker();
				machine.scope.spawn(
					(function* () {
						while (machine.isStopping) yield* sleep(20);
						cut(restarts);
						return 0;
					})(),
					{ name: 'shutdown' }
				);
			}
		};
	}

	/** Powers the machine off immediately, without stopping processes gracefully or closing connections. */
	cutPower(): void {
		if (!this.isOn) return;
		this.power = 'off';
		this.paused = false;
		this.host.isUp = false;
		this.host.silencedBy = this.sim.trace.cause;
		this.scope.end();
		this.isStopping = false;
		this.showPowerCut();
		this.traceState();
	}

	switchOn(): void {
		if (this.isOn) return;
		this.power = 'on';
		this.isRebooting = false;
		this.host.isUp = true;
		this.boot();
	}

	/** Freezes all processes on the machine. Incoming packets are queued until it resumes. */
	pause(): void {
		if (!this.isOn || this.paused) return;
		this.paused = true;
		this.host.silencedBy = this.sim.trace.cause;
		this.scope.freeze();
		this.traceState();
	}

	resume(): void {
		if (!this.paused) return;
		this.paused = false;
		this.host.restoredBy = this.sim.trace.cause;
		this.scope.thaw();
		this.traceState();
	}

	/** Marks the disk as full or frees it again, without creating or deleting any files. */
	setDisk(isFull: boolean): void {
		const { space } = this.files;
		if ((space.filledBy !== undefined) === isFull) return;
		const event = this.sim.trace.emit({ type: 'machine.disk', where: this.hostname, isFull });
		space.filledBy = isFull ? event : undefined;
	}

	setClock(aheadMs: number): void {
		this.clock.skew(aheadMs);
	}

	setTime(wallMs: number): void {
		this.clock.set(wallMs);
	}

	/** Undoes all faults on this machine. */
	repair(): void {
		this.setDisk(false);
		this.setClock(0);
		this.resume();
		if (!this.isOn) {
			this.switchOn();
			return;
		}
		// A daemon that started with a wrong clock doesn't recheck its certificates, so restart it.
		if (this.engine.swarm?.local().localNodeState === 'error') this.stopDocker();
		this.startDocker();
	}

	private boot(): void {
		const { sim, net, era } = this;
		this.scope = sim.root.child(`${this.hostname} ${++this.bootCount}`, sim);
		this.unit.journal.boots.push({ ms: sim.wallMs, t: sim.now });
		this.rename(this.staticHostname || this.hostname);
		const scope = this.scope;
		const table = new Map(
			[...shellPrograms, ...conditionPrograms, ...packageManagers, redisCliProgram, this.tcpdump].map((program) => [
				program.name,
				program
			])
		);
		const named = (programs: readonly Program[]): [string, Program][] =>
			programs.map((program) => [program.name, program]);
		const variants: Readonly<Record<string, ReadonlyMap<string, Program>>> = {
			busybox: new Map(named(busyboxPrograms)),
			debian: new Map(named(inetutils))
		};
		this.engine = new Engine({
			sim,
			scope,
			net,
			host: this.host,
			files: this.files,
			era,
			rng: this.rng.fork('engine'),
			registry: this.options.registry,
			standInStartMs: this.options.standInStartMs,
			labels: this.options.shape.labels ?? [],
			hostLog: this.unit.hostLog,
			isInSwarm: () => this.swarmDisk.node !== undefined,
			hasIpvs: !this.missingModules.includes('ip_vs'),
			...(this.options.shape.tcp === undefined ? {} : { tcpPort: this.options.shape.tcp }),
			disk: this.engineDisk,
			commands: {
				program: (name, userland) => {
					if (name === 'docker') return this.containerClient;
					const program = variants[userland]?.get(name) ?? table.get(name);
					if (userland === 'missing') return program ?? new MissingProgram(name);
					return program ?? (userland === 'installed' ? variants['busybox']!.get(name) : undefined);
				},
				kernel: this.kernel,
				names: () => [...new Set([...table.keys(), ...busyboxPrograms.map(({ name }) => name)])].sort(),
				createTerminal: (...args) => new Tty(...args)
			},
			nextRequest: this.options.nextRequest,
			createSwarm: (context) =>
				new LazySwarm({
					sim,
					scope: context.scope,
					net,
					host: this.host,
					hostname: this.hostname,
					address: this.address,
					era: this.era,
					executor: context.executor,
					addressInHosts: (name) => addressInHosts(this.files, name),
					onStoreChange: context.onStoreChange,
					onPanic: (why, fields) => this.onPanic(why, fields),
					logError: (text, fields) => this.unit.logError(text, fields),
					disk: this.swarmDisk,
					diskFiles: this.swarmFiles,
					rng: this.rng.fork(`swarm ${sim.now}`)
				})
		});
		bootFirewall(this);
		listenForSsh(this, this.host, scope);
		this.logIn();
		this.nfs.boot();
		this.systemd.boot(this.bootCount === 1);
		for (const service of this.services) service.listen(this.host, scope);
		if (this.unit.pid === 0) this.traceState();
	}

	private logIn(): void {
		const { scope } = this;
		this.tty = new Tty(scope, this.size, this.options.onOutput);
		this.login = startLoginShell({ machine: this, scope, tty: this.tty, onShell: (shell) => (this.shell = shell) });
	}

	/** Hangs up the terminal, and opens one for somebody else, without the commands that have been typed so far. */
	handOver(): void {
		if (this.files.exists(HISTORY_FILE)) this.files.unlink(HISTORY_FILE);
		if (!this.isOn) return this.showPowerCut();
		this.tty.onOutput = () => {};
		for (const group of new Set([this.tty.foreground, this.login.group])) group?.kill('SIGHUP');
		this.logIn();
	}

	private showPowerCut(): void {
		this.options.onOutput(`${LEAVE_SCREEN}\r\n\x1b[0m[${this.hostname}: no power]\r\n`);
	}

	private traceState(): void {
		const logDriver = this.isOn ? this.engine.config?.logDriver : undefined;
		this.sim.trace.emit({
			type: 'machine',
			where: this.hostname,
			address: this.address,
			power: this.power,
			paused: this.paused,
			daemon: !this.hasDaemon ? 'none' : this.isOn && this.engine.isUp ? 'up' : 'down',
			...(logDriver === undefined || logDriver === 'json-file' ? {} : { logDriver }),
			...(this.isRebooting && { isRebooting: new JsonOmitted(true as const) }),
			era: this.era.id
		});
		reportAccess(this.net, this.host);
	}
}

/** Returns the package management programs for the machine's operating system. */
function installersOf(machine: Machine): Program[] {
	const system = machine.era.hardware.operatingSystem;
	if (/^(Debian|Ubuntu|Raspbian)/.test(system)) return packageTools(machine);
	return packageManagers.filter(({ name }) => name === 'yum' && system.startsWith('CentOS'));
}
