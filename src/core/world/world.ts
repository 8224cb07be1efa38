import { classicSoftware } from '../classic/lazy.ts';
import { eraOf } from '../era/eras.ts';
import { createInternet } from '../internet/internet.ts';
import { scriptedImage } from '../images/scripted/scripted-image.ts';
import { Registry } from '../engine/registry/registry.ts';
import type { ImageSource } from '../engine/images/source.ts';
import { invariant } from '../sim/invariant.ts';
import { Net } from '../sim/net/net.ts';
import type { Process } from '../sim/process.ts';
import { Sim, type Timer } from '../sim/sim.ts';
import type { Program } from '../sim/sys.ts';
import { reportAccess } from '../sim/net/port-access.ts';
import { Uplink } from '../sim/net/uplink.ts';
import { ClusterView } from '../view/cluster.ts';
import { IMAGES } from '../images/table.ts';
import { addressOf, isHosted, OUTSIDE_NETWORK, joinsAtStart } from './cluster-shape.ts';
import { hostingModule } from './hosting/lazy.ts';
import { formSwarm } from './form-swarm.ts';
import { FaultError, parseFaults, type Fault } from './fault.ts';
import { DEFAULT_SLOWNESS } from './fault-limits.ts';
import { faultProgram } from './fault-program.ts';
import { FileChanges, type FileChange } from './file-changes.ts';
import { fullPath, SavedFileContents, isFileInput } from './file-inputs.ts';
import { saveFile, peekFile, type SaveFailure } from './machine-files.ts';
import { watchForSecondSwarm } from './second-swarm.ts';
import { reportJourney } from './report-journey.ts';
import { RunQueue, type RunResult } from './run-queue.ts';
import { watchForDataLeftBehind } from './empty-volumes.ts';
import { Machine } from './machine.ts';
import { outsideModule } from './outside/lazy.ts';
import type { ExternalClients } from './outside/outside.ts';
import type { PageRequest, PageResult } from './outside/page.ts';
import type { VisitorsRequest } from './outside/visitors-args.ts';
import { swarmlabProgram } from './swarmlab-program.ts';
import { undoProgram } from './undo-program.ts';
import { outcomeOf } from './outcome.ts';
import { SWARMLAB_VERSION, versionOf, type Input, type InputAction, type Recording } from './recording.ts';
import { MISSING_UP_TO_0_3_0 } from './recording-version.ts';

export type { PageRequest, PageResult, RunResult };

/** Age of a lesson's custom images when the simulation starts (two days). */
const IMAGE_AGE_MS = 172_800_000;

/**
 * A simulated cluster: its machines and the network between them. It's deterministic: the same recording always
 * produces the same trace, in Node and in a browser.
 *
 * Virtual time only advances when the caller runs `sim.runUntil` or `sim.step`.
 */
export class World {
	readonly sim: Sim;
	readonly net: Net;
	/** The cluster's current state, derived from the trace. */
	readonly view = new ClusterView();
	/** The public image registry. It simulates Docker Hub, unless custom images were passed to the constructor. */
	readonly registry: Registry;
	readonly machines: readonly Machine[];
	private readonly byName = new Map<string, Machine>();
	/** All inputs that have been applied so far. */
	readonly inputs: Input[] = [];
	/** Inputs that are scheduled but not yet applied. */
	private readonly planned = new Map<Timer, Input>();
	private readonly savedTexts: SavedFileContents;
	private readonly changes: FileChanges;
	private readonly saveCallbacks = new WeakMap<Input, (refusal: SaveFailure | undefined) => void>();
	private readonly outputs = new Map<string, Set<(text: string) => void>>();
	/**
	 * Terminal output produced during construction, such as the first prompt. It's buffered until a listener subscribes.
	 */
	private readonly earlyOutput = new Map<string, string>();
	private isConstructed = false;
	private readonly stepListeners: ((step: string) => void)[] = [];
	private readonly runCallbacks = new Map<number, (result: RunResult) => void>();
	private outside: ExternalClients | undefined;
	private readonly pageCallbacks = new Map<number, (result: PageResult) => void>();
	private pageCount = 0;
	private readonly shells = new Map<string, RunQueue>();
	private runCount = 0;
	private requests = 0;

	/**
	 * Creates the machines, forms the swarm if requested, and schedules the recorded inputs. Forming the swarm advances
	 * virtual time.
	 * @param images if given, replaces Docker Hub's images and disables the simulated internet
	 */
	constructor(
		private readonly from: Recording,
		images?: readonly ImageSource[]
	) {
		const era = eraOf(from.era);
		this.sim = new Sim(from.seed, era.epochMs);
		this.sim.trace.listen((event) => this.view.apply(event));
		watchForDataLeftBehind(this.sim, this.view);
		watchForSecondSwarm(this.sim, this.view);
		this.net = isHosted(from.cluster)
			? new hostingModule.loaded.HostedNet(this.sim, from.cluster, this.byName, this.view)
			: new Net(this.sim);
		this.sim.trace.reportJourney = (journey) => reportJourney(journey, this.net, this.view);
		this.net.faults.onChange.add(() => {
			for (const { host } of this.byName.values()) reportAccess(this.net, host);
		});
		this.savedTexts = new SavedFileContents(from.cluster);
		// A world with a custom set of images has no internet access.
		if (!images) this.net.uplink = new Uplink(createInternet(this.sim.notes));
		const registry = new Registry(images ?? IMAGES, undefined, images === undefined, era.epochMs);
		this.registry = registry;
		registry.missing = from.missingImages ?? MISSING_UP_TO_0_3_0;
		registry.hasStandIns = from.cluster.standInRegistries ?? false;
		// Pulling an image needs internet access and an open outbound HTTPS port.
		registry.isOnline = () => this.net.uplink?.isUp ?? true;
		registry.isReachable = (machine) => !this.net.ruleBlockingWeb(machine);
		for (const image of from.cluster.images ?? []) registry.add(scriptedImage(image, era.epochMs - IMAGE_AGE_MS));
		const neighbours = from.cluster.machines.map((shape) => ({ ...shape, address: addressOf(from.cluster, shape) }));
		if (from.cluster.classic !== undefined) classicSoftware.loaded.openHub(this.sim, this.net);
		const fault = faultProgram((text) => this.faultNow(text));
		const undo = undoProgram(
			() =>
				this.view.commands.some(({ line }) => line !== 'undo') ||
				this.inputs.some((input) => input.type === 'fault' || isFileInput(input)),
			(where) => this.sim.trace.emit({ type: 'undo', where })
		);
		// Omit the `swarmlab` command if standalone Swarm is installed, because existing recordings rely on `swa<Tab>`
		// completing to `swarm`.
		const drill = from.cluster.classic === undefined ? [swarmlabProgram(this)] : [];
		this.machines = from.cluster.machines.map((shape, i) => {
			// Clear the trace's current cause, so that this boot isn't attributed to the previous machine's events.
			this.sim.trace.cause = 0;
			this.outputs.set(shape.name, new Set());
			const machine = new Machine({
				sim: this.sim,
				net: this.net,
				era,
				clientEra: from.client && eraOf(from.client),
				shape,
				files: from.cluster.files?.filter(({ machine }) => machine === shape.name) ?? [],
				address: neighbours[i]!.address,
				neighbours: neighbours.filter(({ outside }) => outside === shape.outside),
				registry,
				standInStartMs: from.cluster.standInStartMs ?? 0,
				programs: [fault, undo, this.visitorsProgram(), ...drill],
				classic: from.cluster.classic,
				commandsTakeTimeFrom: from.commandsTakeTimeFrom ?? 0,
				nextRequest: () => ++this.requests,
				onOutput: (text) => {
					if (!this.isConstructed) this.earlyOutput.set(shape.name, (this.earlyOutput.get(shape.name) ?? '') + text);
					this.outputs.get(shape.name)!.forEach((listener) => listener(text));
				}
			});
			this.byName.set(shape.name, machine);
			return machine;
		});
		this.sim.notes.isInLesson = from.lesson !== '';
		this.net.hasPresetSwarm = from.cluster.formed;
		this.sim.notes.listen((text) => this.showNote(text));
		const engines = this.machines.filter((_, i) => joinsAtStart(from.cluster.machines[i]!));
		if (from.cluster.formed) formSwarm(this.sim, engines);
		const disks = [...this.byName].map(([name, { files }]) => ({ name, filesystem: files.filesystem }));
		this.changes = new FileChanges(this.sim, disks);
		for (const input of from.inputs) this.plan(input);
		this.isConstructed = true;
	}

	machine(name: string): Machine {
		const machine = this.byName.get(name);
		invariant(machine, 'no such machine', name);
		return machine;
	}

	/** Returns a handle for typing into a machine's terminal and receiving its output. */
	terminal(name: string): {
		input(text: string): void;
		resize(columns: number, rows: number): void;
		/** True if a program other than the shell is waiting for input. */
		isRead(): boolean;
		onOutput(listener: (text: string) => void): () => void;
	} {
		const machine = this.machine(name);
		return {
			isRead: () => machine.isOn && machine.tty.isRead,
			input: (data) => this.input({ type: 'key', machine: name, data }),
			resize: (columns, rows) => this.input({ type: 'size', machine: name, columns, rows }),
			onOutput: (listener) => {
				this.outputs.get(name)!.add(listener);
				const early = this.earlyOutput.get(name);
				if (early !== undefined) listener(early);
				this.earlyOutput.delete(name);
				return () => this.outputs.get(name)!.delete(listener);
			}
		};
	}

	/**
	 * Runs a command outside the terminal. Commands on the same machine run sequentially and share variables and a
	 * working directory.
	 * @param typed lines to type into the command; if there are any, it runs with a TTY
	 */
	run(machine: string, command: string, done: (result: RunResult) => void, typed: readonly string[] = []): void {
		this.machine(machine);
		const n = this.runCount + 1;
		this.runCallbacks.set(n, done);
		this.input({ type: 'run', machine, command, ...(typed.length > 0 ? { typed: [...typed] } : {}), n });
	}

	/**
	 * Saves a file. Like all inputs, this takes effect at the end of the current virtual millisecond.
	 * @param path an absolute path, or a path relative to the home directory
	 */
	writeFile(machine: string, path: string, text: string, done?: (refusal: SaveFailure | undefined) => void): void {
		this.machine(machine);
		const place = { machine, path: fullPath(path) };
		// Record the full text if another save is pending, because an edit would be based on outdated text.
		const isQueued = [...this.planned.values()].some(isFileInput);
		const action = isQueued ? { type: 'file' as const, ...place, text } : this.savedTexts.inputFor(place, text);
		const input = { t: this.sim.now, ...action };
		if (done) this.saveCallbacks.set(input, done);
		this.plan(input);
	}

	/** Returns a text file's contents, or undefined if it can't be read as text. Has no side effects. */
	readFile(machine: string, path: string): string | undefined {
		const file = peekFile(this.machine(machine).files, fullPath(path));
		return file.kind === 'text' ? file.text : undefined;
	}

	/** Returns the changes to the machines' files since they started, oldest first. */
	fileChanges(): FileChange[] {
		return this.changes.list();
	}

	/** Loads a page in the simulated browser. */
	browse(request: PageRequest, done: (result: PageResult) => void): void {
		const n = this.pageCount + 1;
		this.pageCallbacks.set(n, done);
		this.input({ type: 'browse', ...request, n });
	}

	/**
	 * Starts or stops simulated visitors without recording an input. Only lesson steps may call this, since entering a
	 * step is already recorded.
	 */
	sendVisitors(request: VisitorsRequest): void {
		this.fromOutside('visitors', function* ({ visitors }) {
			visitors.apply(request);
		});
	}

	/**
	 * Injects a fault, given the arguments of the `fault` command. If they are invalid, returns an error and does
	 * nothing.
	 */
	fault(text: string): { error?: string } {
		try {
			this.parse(text);
		} catch (error) {
			if (error instanceof FaultError) return { error: error.message };
			throw error;
		}
		this.input({ type: 'fault', text });
		return {};
	}

	/** Records that the learner has moved to a lesson step, and notifies the `onStep` listeners. */
	enterStep(step: string): void {
		this.input({ type: 'step', step });
	}

	onStep(listener: (step: string) => void): void {
		this.stepListeners.push(listener);
	}

	/** Returns a recording that replays this session up to the current time. */
	recording(): Recording {
		const { seed, era, client, cluster, missingImages, lesson, commandsTakeTimeFrom } = this.from;
		return {
			version: versionOf({ cluster, inputs: this.inputs }),
			madeBy: SWARMLAB_VERSION,
			...(commandsTakeTimeFrom && { commandsTakeTimeFrom }),
			seed,
			era,
			...(client && { client }),
			cluster,
			...(missingImages && { missingImages }),
			lesson,
			inputs: [...this.inputs],
			end: this.sim.now,
			outcome: outcomeOf(this.view)
		};
	}

	/** Schedules an input for the end of the current virtual millisecond. */
	private input(action: InputAction): void {
		this.plan({ t: this.sim.now, ...action });
	}

	/** Schedules an input to be applied at its timestamp. */
	plan(input: Input): void {
		if (input.type === 'run') this.runCount = Math.max(this.runCount, input.n);
		if (input.type === 'browse') this.pageCount = Math.max(this.pageCount, input.n);
		// Inputs come from the user, so no trace event is their cause.
		this.sim.trace.cause = 0;
		const timer = this.sim.atEnd(input.t, () => {
			this.planned.delete(timer);
			this.inputs.push(input);
			this.apply(input);
		});
		this.planned.set(timer, input);
	}

	/** Cancels all inputs scheduled after `t`, so that the session can diverge from its recording. */
	dropPlanned(t: number): void {
		for (const timer of this.planned.keys()) {
			if (timer.at <= t) continue;
			timer.cancel();
			this.planned.delete(timer);
		}
	}

	private apply(input: Input): void {
		switch (input.type) {
			case 'key':
				this.machine(input.machine).input(input.data);
				return;
			case 'size':
				this.machine(input.machine).resize(input.columns, input.rows);
				return;
			case 'fault':
				this.faultNow(input.text);
				return;
			case 'run': {
				const done = this.runCallbacks.get(input.n) ?? (() => {});
				this.runCallbacks.delete(input.n);
				this.shellOf(input.machine).run(input.command, done, input.typed ?? []);
				return;
			}
			case 'browse': {
				const done = this.pageCallbacks.get(input.n) ?? (() => {});
				this.pageCallbacks.delete(input.n);
				this.fromOutside('browser', function* ({ browser }) {
					done(yield* browser.open(input));
				});
				return;
			}
			case 'file':
			case 'edit': {
				const text = this.savedTexts.apply(input);
				const refusal = this.changes.saveFromOutside(input, () =>
					saveFile(this.machine(input.machine), input.path, text)
				);
				this.saveCallbacks.get(input)?.(refusal);
				return;
			}
			case 'step':
				for (const listener of this.stepListeners) listener(input.step);
				return;
			case 'puzzle': {
				for (const machine of this.machines) machine.handOver();
				// A puzzle begins like a lesson's step, so that the diagrams forget what its history was about.
				const number = this.view.step.number + 1;
				this.sim.trace.emit({ type: 'lesson.step', lesson: '', step: 'puzzle', number });
				return;
			}
			default:
				input satisfies never;
		}
	}

	private *loadOutside(): Process<ExternalClients> {
		const code = yield* outsideModule.load();
		const { machines, network } = this.from.cluster;
		return (this.outside ??= new code.ExternalClients(
			this.net,
			machines.some((one) => one.public) ? OUTSIDE_NETWORK : network,
			this.view
		));
	}

	private fromOutside(name: string, act: (outside: ExternalClients) => Process<void>): void {
		const loading = this.loadOutside();
		const run = function* (): Process {
			yield* act(yield* loading);
			return 0;
		};
		this.sim.root.spawn(run(), { name });
	}

	private visitorsProgram(): Program {
		const world = this;
		return {
			name: 'visitors',
			*run(sys) {
				const { visitors } = yield* world.loadOutside();
				return yield* outsideModule.loaded.visitorsCommand(sys, visitors);
			}
		};
	}

	/** Shows a note in the terminal of the most recent command, where the learner is probably looking. */
	private showNote(text: string): void {
		const last = this.byName.get(this.view.commands.at(-1)?.machine ?? '');
		const machine = last?.isOn ? last : this.machines.find(({ isOn }) => isOn);
		machine?.tty.announcer.announce(text);
	}

	private shellOf(name: string): RunQueue {
		let shell = this.shells.get(name);
		if (!shell) {
			shell = new RunQueue(this.machine(name));
			this.shells.set(name, shell);
		}
		return shell;
	}

	private parse(text: string): Fault[] {
		return parseFaults(text, [...this.byName.keys()], this.view.leader()?.machine ?? '');
	}

	/** Parses and applies a fault immediately. Returns an error message, or '' on success. */
	private faultNow(text: string): string {
		let faults: Fault[];
		try {
			faults = this.parse(text);
		} catch (error) {
			if (error instanceof FaultError) return error.message;
			throw error;
		}
		const leader = /\bleader\b/.test(text) ? this.view.leader()?.machine : undefined;
		this.sim.trace.emit({ type: 'fault', text, ...(leader === undefined ? {} : { leader }) });
		if (faults.length === 1) return this.applyFault(faults[0]!);
		// Each machine is hit by the fault itself, and not by what has happened to the one before it.
		const { trace } = this.sim;
		return faults.map((fault) => trace.because(trace.cause, () => this.applyFault(fault))).join('');
	}

	private healNetwork(): void {
		this.net.faults.heal();
		this.setRegistries('up');
	}

	private setRegistries(state: Registry['state'], slowness = DEFAULT_SLOWNESS): void {
		const { registry } = this;
		if (registry.state === state && (state !== 'slow' || registry.slowedBy === slowness)) return;
		registry.state = state;
		registry.slowedBy = slowness;
		registry.stateCause = this.sim.trace.emit({
			type: 'net.registry',
			state,
			...(slowness !== DEFAULT_SLOWNESS && { slowness })
		});
	}

	private applyFault(fault: Fault): string {
		switch (fault.type) {
			case 'stop':
				this.machine(fault.machine).stopDocker();
				return '';
			case 'start': {
				const machine = this.machine(fault.machine);
				if (machine.isOn) machine.startDocker();
				else machine.switchOn();
				return '';
			}
			case 'kill daemon':
				this.machine(fault.machine).killDocker();
				return '';
			case 'power off':
				this.machine(fault.machine).cutPower();
				return '';
			case 'power on':
				this.machine(fault.machine).switchOn();
				return '';
			case 'pause':
				this.machine(fault.machine).pause();
				return '';
			case 'resume':
				this.machine(fault.machine).resume();
				return '';
			case 'partition':
				this.net.faults.partition(fault.sides);
				return '';
			case 'heal':
				if (fault.what === 'partition') this.net.faults.healPartition();
				else if (fault.what) this.net.faults.healLink(fault.what.a, fault.what.b);
				else this.healNetwork();
				return '';
			case 'internet':
				this.net.faults.setUplink(fault.isUp);
				return '';
			case 'drop':
				if (typeof fault.what === 'string') this.net.faults.setKindLoss(fault.what, fault.loss);
				else this.net.faults.setLink(fault.what.a, fault.what.b, { loss: fault.loss });
				return '';
			case 'block':
				this.net.faults.block(fault.machine, fault.port);
				return '';
			case 'unblock':
				this.net.faults.unblock(fault.machine, fault.port);
				return '';
			case 'delay':
				this.net.faults.setLink(fault.a, fault.b, { delayMs: fault.ms });
				return '';
			case 'cut':
				this.net.faults.setLink(fault.a, fault.b, { isCut: true });
				return '';
			case 'fill disk':
			case 'empty disk':
				this.machine(fault.machine).setDisk(fault.type === 'fill disk');
				return '';
			case 'clock':
				this.machine(fault.machine).setClock(fault.aheadMs);
				return '';
			case 'registry':
				this.setRegistries(fault.state, fault.slowness);
				return '';
			case 'repair':
				this.healNetwork();
				for (const machine of this.machines) machine.repair();
				return '';
			case 'kill task':
				return this.machines.some((machine) => machine.isOn && machine.engine.killTask(fault.task))
					? ''
					: `fault: no running task called ${fault.task}`;
			default:
				return fault satisfies never;
		}
	}
}
