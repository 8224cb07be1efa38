import { classicSoftware } from '../classic/late.ts';
import { eraOf } from '../era/eras.ts';
import { createInternet } from '../internet/internet.ts';
import { scriptedImage } from '../images/scripted/scripted-image.ts';
import { Registry } from '../engine/registry/registry.ts';
import type { ImageSource } from '../engine/images/source.ts';
import { invariant } from '../sim/invariant.ts';
import { Net } from '../sim/net.ts';
import type { Process } from '../sim/process.ts';
import { Sim, type Timer } from '../sim/sim.ts';
import type { Program } from '../sim/sys.ts';
import { reportAccess } from '../sim/access.ts';
import { Uplink } from '../sim/uplink.ts';
import { ClusterView } from '../view/cluster.ts';
import { IMAGES } from '../images/table.ts';
import { addressOf, isHosted, OUTSIDE_NETWORK, joinsAtStart } from './cluster-shape.ts';
import { hostingCode } from './hosting/late.ts';
import { formSwarm } from './form-swarm.ts';
import { FaultError, parseFault, type Fault } from './fault.ts';
import { USUAL_SLOWNESS } from './fault-limits.ts';
import { faultProgram } from './fault-program.ts';
import { fullPath, GivenTexts, isFileInput } from './file-inputs.ts';
import { saveFile, seeFile, type Refusal } from './machine-files.ts';
import { reportJourney } from './report-journey.ts';
import { RunQueue, type RunResult } from './run-queue.ts';
import { watchForDataLeftBehind } from './left-behind.ts';
import { Machine } from './machine.ts';
import { outsideCode } from './outside/late.ts';
import type { Outside } from './outside/outside.ts';
import type { PageRequest, PageResult } from './outside/page.ts';
import type { Order } from './outside/visitors-order.ts';
import { swarmlabProgram } from './swarmlab-program.ts';
import { undoProgram } from './undo-program.ts';
import { outcomeOf } from './outcome.ts';
import { SWARMLAB_VERSION, versionOf, type Input, type InputAction, type Recording } from './recording.ts';
import { MISSING_UP_TO_0_3_0 } from './recording-version.ts';

export type { PageRequest, PageResult, RunResult };

/** A lesson's images were pushed two days before the world begins. */
const IMAGE_AGE_MS = 172_800_000;

/**
 * Machines, the wires between them, and the one way in: inputs. A world is a function of its recording: the same seed,
 * era, cluster and inputs give the same trace, byte for byte, in Node and in a browser.
 *
 * Virtual time stands still unless `sim.runUntil` or `sim.step` is called by whoever drives the world.
 */
export class World {
	readonly sim: Sim;
	readonly net: Net;
	/** Everything traced so far, as facts. */
	readonly view = new ClusterView();
	/** Where images come from; with other images than Docker Hub's where a replay says so. */
	readonly registry: Registry;
	readonly machines: readonly Machine[];
	private readonly byName = new Map<string, Machine>();
	/** What has come in from outside. */
	readonly inputs: Input[] = [];
	/** Recorded inputs that are still to come. */
	private readonly planned = new Map<Timer, Input>();
	private readonly givenTexts: GivenTexts;
	private readonly saves = new WeakMap<Input, (refusal: Refusal | undefined) => void>();
	private readonly outputs = new Map<string, Set<(text: string) => void>>();
	/** What terminals printed while the swarm was formed, when nobody could listen yet: the first prompt. */
	private readonly early = new Map<string, string>();
	private isMade = false;
	private readonly stepListeners: ((step: string) => void)[] = [];
	private readonly runs = new Map<number, (result: RunResult) => void>();
	private outside: Outside | undefined;
	private readonly pages = new Map<number, (result: PageResult) => void>();
	private pageCount = 0;
	private readonly shells = new Map<string, RunQueue>();
	private runCount = 0;
	private requests = 0;

	/**
	 * Makes the machines, forms the swarm where the shape says so (this takes virtual seconds, which are over when the
	 * constructor returns), and plans the recorded inputs; they happen as time is let on.
	 * @param images without them those of Docker Hub, and the rest of the internet
	 */
	constructor(
		private readonly from: Recording,
		images?: readonly ImageSource[]
	) {
		const era = eraOf(from.era);
		this.sim = new Sim(from.seed, era.epochMs);
		this.sim.trace.listen((event) => this.view.apply(event));
		watchForDataLeftBehind(this.sim, this.view);
		this.net = isHosted(from.cluster)
			? new hostingCode.loaded.HostedNet(this.sim, from.cluster, this.byName, this.view)
			: new Net(this.sim);
		this.sim.trace.reportJourney = (journey) => reportJourney(journey, this.net, this.view);
		this.net.onChange.add(() => {
			for (const { host } of this.byName.values()) reportAccess(this.net, host);
		});
		this.givenTexts = new GivenTexts(from.cluster);
		// Other images than Docker Hub's are all there are, and then nothing else of the internet is there either.
		if (!images) this.net.uplink = new Uplink(createInternet(this.sim.notes));
		const registry = new Registry(images ?? IMAGES, undefined, images === undefined, era.epochMs);
		this.registry = registry;
		registry.missing = from.missingImages ?? MISSING_UP_TO_0_3_0;
		// Images are fetched by HTTPS.
		registry.isOnline = () => this.net.uplink?.isUp ?? true;
		registry.isReachable = (machine) => !this.net.obstacleToWeb(machine);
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
		// Beside the standalone Swarm, it would change what Tab makes of `swa` in recordings.
		const drill = from.cluster.classic === undefined ? [swarmlabProgram(this)] : [];
		this.machines = from.cluster.machines.map((shape, i) => {
			// A machine is not there because another one is.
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
				programs: [fault, undo, this.visitorsProgram(), ...drill],
				classic: from.cluster.classic,
				commandsTakeTimeFrom: from.commandsTakeTimeFrom ?? 0,
				nextRequest: () => ++this.requests,
				onOutput: (text) => {
					if (!this.isMade) this.early.set(shape.name, (this.early.get(shape.name) ?? '') + text);
					this.outputs.get(shape.name)!.forEach((listener) => listener(text));
				}
			});
			this.byName.set(shape.name, machine);
			return machine;
		});
		this.sim.notes.listen((text) => this.showNote(text));
		const engines = this.machines.filter((_, i) => joinsAtStart(from.cluster.machines[i]!));
		if (from.cluster.formed) formSwarm(this.sim, engines);
		for (const input of from.inputs) this.plan(input);
		this.isMade = true;
	}

	machine(name: string): Machine {
		const machine = this.byName.get(name);
		invariant(machine, 'no such machine', name);
		return machine;
	}

	/** A machine's terminal, as the page or a test uses it. */
	terminal(name: string): {
		input(text: string): void;
		resize(columns: number, rows: number): void;
		/** Whether a program other than the shell waits for input. */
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
				const early = this.early.get(name);
				if (early !== undefined) listener(early);
				this.early.delete(name);
				return () => this.outputs.get(name)!.delete(listener);
			}
		};
	}

	/**
	 * Runs a command line beside the terminal; lines on one machine share variables and directory and take turns.
	 * @param typed lines for the program that it starts (a shell in a container, telnet): it gets a terminal for them
	 */
	run(machine: string, command: string, done: (result: RunResult) => void, typed: readonly string[] = []): void {
		this.machine(machine);
		const n = this.runCount + 1;
		this.runs.set(n, done);
		this.input({ type: 'run', machine, command, ...(typed.length > 0 ? { typed: [...typed] } : {}), n });
	}

	/**
	 * Saves a file, at the end of the present millisecond like every input.
	 * @param path absolute, or from the home folder
	 */
	writeFile(machine: string, path: string, text: string, done?: (refusal: Refusal | undefined) => void): void {
		this.machine(machine);
		const place = { machine, path: fullPath(path) };
		// A change can only refer to a text that has come in.
		const isQueued = [...this.planned.values()].some(isFileInput);
		const action = isQueued ? { type: 'file' as const, ...place, text } : this.givenTexts.inputFor(place, text);
		const input = { t: this.sim.now, ...action };
		if (done) this.saves.set(input, done);
		this.plan(input);
	}

	/** The text of a file; undefined if there's no such text file. Reading is no input, and changes nothing. */
	readFile(machine: string, path: string): string | undefined {
		const file = seeFile(this.machine(machine).files, fullPath(path));
		return file.kind === 'text' ? file.text : undefined;
	}

	/** Asks for a page from the learner's own browser, beside the cluster. */
	browse(request: PageRequest, done: (result: PageResult) => void): void {
		const n = this.pageCount + 1;
		this.pages.set(n, done);
		this.input({ type: 'browse', ...request, n });
	}

	/** For the steps of a lesson, which are inputs themselves. Everybody else runs the command `visitors`. */
	sendVisitors(order: Order): void {
		this.fromOutside('visitors', function* ({ visitors }) {
			visitors.follow(order);
		});
	}

	/** A fault by button. @returns what is wrong with the words; then nothing happens */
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

	/** The learner turns to a step; whoever follows the lesson hears it (`onStep`). */
	enterStep(step: string): void {
		this.input({ type: 'step', step });
	}

	onStep(listener: (step: string) => void): void {
		this.stepListeners.push(listener);
	}

	/** Everything needed to live through this again, up to now. */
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

	/** Lets something come in from outside, at the end of the present millisecond. */
	private input(action: InputAction): void {
		this.plan({ t: this.sim.now, ...action });
	}

	/** Lets something that's recorded come in when it's due. */
	plan(input: Input): void {
		if (input.type === 'run') this.runCount = Math.max(this.runCount, input.n);
		if (input.type === 'browse') this.pageCount = Math.max(this.pageCount, input.n);
		// What comes from outside has no cause inside.
		this.sim.trace.cause = 0;
		const timer = this.sim.atEnd(input.t, () => {
			this.planned.delete(timer);
			this.inputs.push(input);
			this.apply(input);
		});
		this.planned.set(timer, input);
	}

	/** After `t`, it's another run: what the recording has for later never happens. */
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
				const done = this.runs.get(input.n) ?? (() => {});
				this.runs.delete(input.n);
				this.shellOf(input.machine).run(input.command, done, input.typed ?? []);
				return;
			}
			case 'browse': {
				const done = this.pages.get(input.n) ?? (() => {});
				this.pages.delete(input.n);
				this.fromOutside('browser', function* ({ browser }) {
					done(yield* browser.open(input));
				});
				return;
			}
			case 'file':
			case 'edit': {
				const refusal = saveFile(this.machine(input.machine), input.path, this.givenTexts.take(input));
				this.saves.get(input)?.(refusal);
				return;
			}
			case 'step':
				for (const listener of this.stepListeners) listener(input.step);
				return;
			default:
				input satisfies never;
		}
	}

	private *loadOutside(): Process<Outside> {
		const code = yield* outsideCode.load();
		const { machines, network } = this.from.cluster;
		return (this.outside ??= new code.Outside(
			this.net,
			machines.some((one) => one.public) ? OUTSIDE_NETWORK : network,
			this.view
		));
	}

	private fromOutside(name: string, act: (outside: Outside) => Process<void>): void {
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
				return yield* outsideCode.loaded.visitorsCommand(sys, visitors);
			}
		};
	}

	/** The learner is looking at the machine where the last command began. */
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

	private parse(text: string): Fault {
		return parseFault(text, [...this.byName.keys()], this.view.leader()?.machine ?? '');
	}

	/** @returns the message for whoever typed it, '' when it was done */
	private faultNow(text: string): string {
		let fault: Fault;
		try {
			fault = this.parse(text);
		} catch (error) {
			if (error instanceof FaultError) return error.message;
			throw error;
		}
		const leader = /\bleader\b/.test(text) ? this.view.leader()?.machine : undefined;
		this.sim.trace.emit({ type: 'fault', text, ...(leader === undefined ? {} : { leader }) });
		return this.befall(fault);
	}

	private healNetwork(): void {
		this.net.heal();
		this.setRegistries('up');
	}

	private setRegistries(state: Registry['state'], slowness = USUAL_SLOWNESS): void {
		const { registry } = this;
		if (registry.state === state && (state !== 'slow' || registry.slowedBy === slowness)) return;
		registry.state = state;
		registry.slowedBy = slowness;
		registry.stateBecause = this.sim.trace.emit({
			type: 'net.registry',
			state,
			...(slowness !== USUAL_SLOWNESS && { slowness })
		});
	}

	private befall(fault: Fault): string {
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
				this.net.partition(fault.sides);
				return '';
			case 'heal':
				if (fault.what === 'partition') this.net.joinSides();
				else if (fault.what) this.net.healLink(fault.what.a, fault.what.b);
				else this.healNetwork();
				return '';
			case 'internet':
				this.net.setUplink(fault.isUp);
				return '';
			case 'drop':
				if (typeof fault.what === 'string') this.net.setKindLoss(fault.what, fault.loss);
				else this.net.setLink(fault.what.a, fault.what.b, { loss: fault.loss });
				return '';
			case 'block':
				this.net.block(fault.machine, fault.port);
				return '';
			case 'unblock':
				this.net.unblock(fault.machine, fault.port);
				return '';
			case 'delay':
				this.net.setLink(fault.a, fault.b, { delayMs: fault.ms });
				return '';
			case 'cut':
				this.net.setLink(fault.a, fault.b, { isCut: true });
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
