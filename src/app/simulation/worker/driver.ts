import type { Finding } from '../../../core/docker/compose/check.ts';
import { MOMENTS } from '../../../core/lesson/incident/incident.ts';
import { historyOf as pastOf, playHistory } from '../../../core/lesson/incident/offstage.ts';
import { solutionOf, type Lesson } from '../../../core/lesson/lesson-types.ts';
import type { LessonState } from '../../../core/lesson/runner.ts';
import { playSteps, WorldMachines } from '../../../core/lesson/world-machines.ts';
import type { PageRequest, PageResult } from '../../../core/world/world.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';
import { HOME, type FilePlace } from '../../../core/world/file-inputs.ts';
import { filesIn, seeFile, type Refusal, type SeenFile } from '../../../core/world/machine-files.ts';
import { retried } from '../../ui/loading/retried.ts';
import { FRAME_MS, Frames } from './frames.ts';
import type { History } from './history.ts';
import type { Host } from './host.ts';
import { lastAct, type LastAct } from './last-act.ts';
import type { Look, Moment, Past, RunResult, Start, Status, Stopped, ToWorker } from './protocol.ts';
import type { MachineInfo } from '../../../common/machine-info.ts';
import { Life } from './life.ts';
import { Stall } from './stall.ts';
import { Standby } from './standby.ts';
import { Skip, waitsIn, type Waits } from './waiting.ts';
import type { LessonFace, Makers, WorldFace } from './world-face.ts';

/** Real milliseconds after which a slice of simulation lets messages in. */
const SLICE_MS = 8;
/** The same while replaying, when nobody types. */
const REPLAY_SLICE_MS = 50;
/** Real milliseconds of arrears that are made up for; what is older is dropped (a laptop that slept). */
const ARREARS_MS = 250;
/** Real milliseconds by which something may be shown late on a resting page. Waking up for each heartbeat costs more than simulating it. */
const RESTING_MS = 500;
/** Events after which it could take long to live through everything again. */
const MANY_EVENTS = 4000;
/** The page can go on from the moment that it shows, instead of getting all of the next one, if it's so many events away. */
const MOST_STEPS = 2000;
/** Virtual milliseconds between two looks at whether a skipped wait is over. */
const SKIP_STEP_MS = 50;
/** The same for looks at what the learner may be waiting for, while nothing happens. */
const WAITS_MS = 500;
export const SPEEDS = { least: 0.1, most: 100 } as const;

/**
 * Drives one world's virtual time against the real clock, and carries what happens to the page.
 *
 * The clock moves only in `turn`, in slices short enough for a keypress to get in. An input is handed over only when
 * everything due at the present virtual millisecond has been done, so that a replay sees the same order.
 *
 * The page can call each public method by its name (`Source.call`).
 */
export class Driver {
	private life: Life | undefined;
	private makers: Makers | undefined;
	/** The two branches that were compared last, besides the one in view. */
	private others: { life: Life; of: number }[] = [];
	/** Made when there's a past worth going back to. */
	private standby: Standby | undefined;
	private start_: Start | undefined;
	private playing = false;
	private speed = 1;
	/** Virtual time `anchorNow` was to be shown at real time `anchorWall`. */
	private anchorNow = 0;
	private anchorWall = 0;
	private readonly frames: Frames;
	/** A world that isn't where it begins yet: it's being replayed, or steps are being played. */
	private opening: Promise<unknown> | undefined;
	private replaying: { done: number; of: number } | undefined;
	private stopped: Stopped | undefined;
	private readonly stall = new Stall();
	/** The world that is standing still for a part, which has been requested. */
	private waiting: WorldFace | undefined;
	private skip: Skip | undefined;
	/** What was found last, and for which moment. */
	private waits: { key: string; found: Waits } | undefined;
	private cancelTurn = (): void => {};
	/** Grows with every world, so that what an old one still has to say is not heard. */
	private generation = 0;

	constructor(
		private readonly load: (start: Start) => Makers | Promise<Makers>,
		private readonly host: Host
	) {
		this.frames = new Frames(
			host,
			() => this.status(),
			() => this.lessonState()
		);
	}

	private get world(): WorldFace | undefined {
		return this.life?.world;
	}

	private get lesson(): LessonFace | undefined {
		return this.life?.lesson;
	}

	/** Replaces the world. Frames that follow are of the new one, from its first event. */
	async start(start: Start): Promise<MachineInfo[]> {
		const opening = this.open(start);
		this.opening = opening;
		try {
			return await opening;
		} finally {
			if (this.opening === opening) this.opening = undefined;
		}
	}

	private async open(start: Start): Promise<MachineInfo[]> {
		const generation = ++this.generation;
		this.start_ = start;
		this.stopped = undefined;
		this.frames.clear();
		this.host.post({ type: 'started' });
		this.speed = start.speed;
		this.playing = false;
		this.leave();
		this.standby?.drop();
		let makers: Makers;
		try {
			makers = await this.load(start);
		} catch (error) {
			if (generation === this.generation) this.fail(error, 'file');
			return [];
		}
		if (generation !== this.generation) return [];
		const opened = this.guard(() => {
			this.makers = makers;
			const life = this.makeLife({ hearer: this.frames });
			this.life = life;
			return life.world.machines.map(({ name, address, role }): MachineInfo => ({ name, address, role }));
		});
		if (!opened) return [];
		if (start.recording.inputs.length > 0) await this.replay(start.recording, generation);
		const needsHistory = start.lesson?.incident && start.recording.inputs.length === 0;
		if (start.lesson && (start.step || needsHistory)) await this.jump(start.lesson, start.step ?? 0, generation);
		if (generation !== this.generation) return opened;
		this.replaying = undefined;
		this.playing = start.playing;
		this.follow();
		this.anchor();
		this.turn();
		return opened;
	}

	/** Nobody hears any more of the world that was there. */
	private leave(): void {
		this.life?.tell(undefined);
		this.life = this.skip = this.waits = undefined;
		this.others = [];
	}

	/** Shows a moment of the past. Time stands still in the meantime. */
	look({ at, since, machines }: Look): Past {
		const history = historyOf(this.theLife());
		this.pause();
		const { now } = this.theWorld().sim;
		const t = Math.min(at, now);
		if (t < now) this.theStandby().aim(t);
		const events = since !== undefined && since <= t ? history.between(since, t, MOST_STEPS) : undefined;
		return {
			t,
			...(events ? { events } : { view: history.at(t) }),
			lesson: history.lessonAt(t),
			output: textsOf(history, machines, t)
		};
	}

	/**
	 * Goes back to a moment: what came after it hasn't happened. Whoever calls this has kept the recording.
	 * @param staying the first inputs of the next millisecond, which the branch has, too
	 * @returns how everything is there; what happens next is told as usual
	 */
	async branch(at: number, staying: readonly Input[] = []): Promise<Past> {
		// From here on, all that's told is of the branch, also that it can't be made. Until it's there, only the time is told.
		this.pause();
		this.host.post({ type: 'started' });
		if (this.opening) throw new Error('another world is being started');
		const generation = ++this.generation;
		const standby = this.theStandby();
		if (at >= this.theWorld().sim.now) await this.finishMillisecond();
		const { inputs } = this.theWorld();
		const of = inputs.filter(({ t }) => t <= at).length;
		let isThere: boolean | undefined = false;
		while (isThere === false) {
			isThere = this.guard(() => standby.advance(at, REPLAY_SLICE_MS));
			const now = standby.reached(at);
			this.replaying = { done: inputs.filter(({ t }) => t <= now).length, of };
			this.frames.flush(false);
			if (isThere === false) await this.rest();
			if (generation !== this.generation) throw new Error('another world was started');
		}
		this.replaying = undefined;
		const life = isThere && standby.take(at);
		if (!life) throw new Error(this.stopped?.message ?? 'the simulation has stopped');
		const { world } = life;
		// No world goes back to before its beginning. It's as it was then, without what came in that first millisecond.
		const history = historyOf(world.sim.now > at ? this.beginning(true) : this.theLife()).upTo(
			world.sim.now,
			world.view
		);
		life.history = history;
		for (const input of staying) world.plan(input);
		while (staying.length > 0 && this.guard(() => world.sim.runUntil(staying[0]!.t)) === false) await this.rest();
		if (generation !== this.generation) throw new Error('another world was started');
		this.leave();
		this.frames.clear(world.inputs.length);
		life.tell(this.frames);
		this.life = life;
		this.anchor();
		return {
			t: world.sim.now,
			seq: world.sim.trace.count,
			view: world.view,
			lesson: life.lesson?.state,
			output: textsOf(
				history,
				world.machines.map(({ name }) => name),
				world.sim.now
			)
		};
	}

	/** How another branch of this session was at a moment. It's lived through once, and then kept for as long as it's looked at. */
	async beside(recording: Recording, at: number): Promise<Past> {
		let other = this.others.find(
			({ life, of }) => of === recording.end && isSameRun(life.world.recording(), recording)
		);
		if (!other) {
			const life = this.makeLife({ recording });
			other = { life, of: recording.end };
			while (!this.runOn(life, recording.end)) {
				const { awaited } = life.world.sim;
				await (awaited ? this.makers!.load(awaited) : this.rest());
			}
		}
		this.others = [other, ...this.others.filter((one) => one !== other)].slice(0, 2);
		const { life } = other;
		const history = historyOf(life);
		const t = Math.min(at, life.world.sim.now);
		return { t, view: history.at(t), lesson: history.lessonAt(t), output: {} };
	}

	private runOn({ world }: Life, end: number): boolean {
		const begun = this.host.clock();
		return world.sim.runUntil(end, () => this.host.clock() - begun >= REPLAY_SLICE_MS);
	}

	/** When the last command, fault or edit came. */
	lastAct(): LastAct | undefined {
		return lastAct(this.recording(), this.theWorld().view.commands);
	}

	receive(message: ToWorker): void {
		switch (message.type) {
			case 'ack': {
				this.frames.drawn(message.machine, message.length);
				if (!this.frames.isBehind()) this.turnIn(0);
				return;
			}
			case 'input':
				this.act((world) => world.terminal(message.machine).input(message.text));
				return;
			case 'resize':
				this.act((world) => world.terminal(message.machine).resize(message.columns, message.rows));
				return;
			default:
				message satisfies never;
		}
	}

	play(): void {
		if (this.stopped) return;
		this.playing = true;
		this.anchor();
		this.turn();
	}

	pause(): void {
		this.catchUp();
		this.skip = undefined;
		this.playing = false;
		this.frames.flush(true);
	}

	setSpeed(speed: number): void {
		this.catchUp();
		this.speed = Math.min(SPEEDS.most, Math.max(SPEEDS.least, speed));
		this.anchor();
		this.turn();
	}

	/** Goes on until something was traced that is not noise; gives up after a virtual minute of silence. */
	stepEvent(): void {
		this.catchUp();
		this.playing = false;
		this.guard(() => {
			const sim = this.theWorld().sim;
			const before = sim.trace.kept.length;
			const until = sim.now + 60_000;
			for (let at = sim.nextAt(); at !== undefined && at <= until; at = sim.nextAt()) {
				sim.step();
				if (sim.trace.kept.length > before) break;
			}
		});
		this.frames.flush(true);
	}

	/**
	 * Lets time pass at once until something happens that a learner would notice; then it goes on, or stands still, as before.
	 * That's no input: the world lives through the same as if they had waited.
	 */
	async skipWait(): Promise<void> {
		if (this.opening || this.skip || this.stopped) return;
		const world = this.theWorld();
		const skip = (this.skip = new Skip(world, this.lesson?.state));
		/** @returns whether the wait is over */
		const slice = (): boolean => {
			const begun = this.host.clock();
			const enough = (): boolean => this.host.clock() - begun >= SLICE_MS || this.frames.outputIsLong();
			while (!this.frames.isBehind() && !enough() && world.sim.runUntil(world.sim.now + SKIP_STEP_MS, enough))
				if (skip.isOver()) return true;
			return skip.isOver();
		};
		while (this.skip === skip) {
			const isOver = this.guard(slice) !== false;
			this.anchor();
			this.frames.flush(isOver);
			if (isOver) this.skip = undefined;
			else await this.rest();
		}
		this.frames.flush(true);
		this.turn();
	}

	async run(machine: string, command: string): Promise<RunResult> {
		while (this.opening) await this.opening;
		return new Promise((resolve, reject) => {
			const done = this.act((world) => {
				world.run(machine, command, resolve);
				return true;
			});
			if (!done) reject(new Error(this.stopped?.message ?? 'the simulation has stopped'));
		});
	}

	/** Resolves at the virtual time when the page is there, or is known not to come. */
	async browse(request: PageRequest): Promise<PageResult> {
		while (this.opening) await this.opening;
		return new Promise((resolve, reject) => {
			const done = this.act((world) => {
				world.browse(request, resolve);
				return true;
			});
			if (!done) reject(new Error(this.stopped?.message ?? 'the simulation has stopped'));
		});
	}

	/** @returns why the file couldn't be saved */
	async writeFile(machine: string, path: string, text: string): Promise<Refusal | undefined> {
		while (this.opening) await this.opening;
		return new Promise((resolve, reject) => {
			const done = this.act((world) => {
				// The editor tries again and again, and the recording needn't have all that.
				const refusal = world.disk(machine).refusal(path, text);
				if (refusal) resolve(refusal);
				else world.writeFile(machine, path, text, resolve);
				return true;
			});
			if (!done) reject(new Error(this.stopped?.message ?? 'the simulation has stopped'));
		});
	}

	/**
	 * @param at a moment of the past; by default, the present
	 * @param draft the text that `refusal` is about
	 */
	async readFile(
		{ machine, path }: FilePlace,
		at?: number,
		draft = '\n'
	): Promise<{ file: SeenFile; refusal: Refusal | undefined }> {
		const disk = (await this.worldAt(at)).disk(machine);
		return { file: seeFile(disk.files, path), refusal: disk.refusal(path, draft) };
	}

	/** The folder that a machine's terminal is in, and the files there and at home. */
	async listFiles(machine: string, at?: number): Promise<{ folder: string; paths: string[] }> {
		const { files, folder } = (await this.worldAt(at)).disk(machine);
		return { folder, paths: [...new Set([...filesIn(files, folder), ...filesIn(files, HOME)])] };
	}

	/** Whether a machine's terminal is waiting for a command. Those that run beside it don't count. */
	isAtPrompt(machine: string): boolean {
		return this.theWorld().disk(machine).isAtPrompt;
	}

	/** What `docker stack deploy` would make of a text in this place; undefined if the machine's client has no stacks. */
	async checkStack({ machine, path }: FilePlace, text: string, at?: number): Promise<Finding[] | undefined> {
		const { checkStack } = await retried(() => import('../../../core/docker/compose/check.ts'));
		const disk = (await this.worldAt(at)).disk(machine);
		return disk.era.capabilities.compose.newest > 0 ? checkStack(text, path, disk) : undefined;
	}

	/** The history has no disks. For those, one of the worlds that follow at a distance goes to the moment. */
	private async worldAt(at = Infinity): Promise<WorldFace> {
		for (;;) {
			while (this.opening) await this.opening;
			const world = this.theWorld();
			if (at >= world.sim.now || this.replaying) return world;
			const there = this.theStandby().visit(at);
			if (there) return there.world;
			await this.rest();
		}
	}

	async fault(text: string): Promise<{ error?: string }> {
		while (this.opening) await this.opening;
		return this.act((world) => world.fault(text)) ?? { error: this.stopped?.message ?? '' };
	}

	enterStep(index: number): void {
		this.act((world) => {
			const id = this.start_?.lesson?.steps[index]?.id;
			if (id !== undefined && this.lesson && this.lesson.state.current !== index) world.enterStep(id);
		});
	}

	/** Notes that this recording has passed an incident's tests. @returns false if the world has gone on since */
	markFixed(tested: Recording): boolean {
		const { inputs, sim } = this.theWorld();
		if (sim.now !== tested.end || inputs.slice(tested.inputs.length).some(({ type }) => type !== 'size')) return false;
		this.act((world) => world.enterStep(MOMENTS.fixed));
		this.frames.flush(true);
		return true;
	}

	markDebrief(): void {
		this.act((world) => world.enterStep(MOMENTS.debrief));
		this.frames.flush(true);
	}

	recording(): Recording {
		return this.theWorld().recording();
	}

	snapshot(): unknown {
		return this.theWorld().snapshot();
	}

	/** Hash over the whole trace: equal hashes, equal runs. */
	hash(): string {
		return this.theWorld().sim.trace.hash();
	}

	/** The recording up to now, with the hash of the trace that it gives. */
	async moment(): Promise<Moment> {
		while (this.opening) await this.opening;
		await this.finishMillisecond();
		return { recording: this.recording(), hash: this.hash() };
	}

	/** A slice can end in the middle of a millisecond, but a replay always finishes the last one. */
	private async finishMillisecond(): Promise<void> {
		for (;;) {
			const { sim } = this.theWorld();
			if (this.guard(() => sim.runUntil(sim.now)) !== false || this.stopped) return;
			await this.rest();
		}
	}

	/** One slice, and the next one when there's something to do or to show. */
	private turn(): void {
		const world = this.world;
		if (!world || this.stopped) return;
		const isThere = this.catchUp();
		if (isThere && this.playing) this.follow();
		this.frames.flush(false);
		if (this.stopped || !this.playing || this.frames.isBehind()) return;
		this.turnIn(isThere ? Math.max(FRAME_MS / 2, this.untilNext(world)) : 0);
	}

	/** Real milliseconds until something happens in the world, or the page's clock shows another time. */
	private untilNext({ sim }: WorldFace): number {
		const due = this.anchorNow + (this.host.clock() - this.anchorWall) * this.speed;
		const untilEvent = ((sim.nextAt() ?? Infinity) - due) / this.speed;
		return Math.min(Math.max(untilEvent, this.frames.isResting ? RESTING_MS : 0), this.frames.untilClock());
	}

	/**
	 * Lets as much virtual time pass as has become due, but for no more than SLICE_MS of real time.
	 * @returns false when there's more to do at once
	 */
	private catchUp(): boolean {
		const world = this.world;
		if (!world || this.stopped) return true;
		if (!this.playing || this.frames.isBehind() || world.sim.awaited) {
			this.anchor();
			return true;
		}
		const begun = this.host.clock();
		const due = this.anchorNow + (begun - this.anchorWall) * this.speed;
		const target = Math.max(world.sim.now, Math.floor(due));
		const isReached = this.guard(() =>
			world.sim.runUntil(target, () => this.host.clock() - begun >= SLICE_MS || this.frames.outputIsLong())
		);
		if (isReached === false && due - world.sim.now > ARREARS_MS * this.speed) this.anchor();
		return isReached !== false;
	}

	/** Does something to the world between two virtual milliseconds, then what follows from it at once. */
	private act<T>(what: (world: WorldFace) => T): T | undefined {
		this.catchUp();
		const world = this.world;
		if (!world || this.stopped) return undefined;
		const result = this.guard(() => {
			const begun = this.host.clock();
			const enough = (): boolean => this.host.clock() - begun >= SLICE_MS;
			world.sim.runUntil(world.sim.now, enough);
			// What comes from outside has no cause.
			world.sim.trace.cause = 0;
			const value = what(world);
			world.sim.runUntil(world.sim.now, enough);
			return value;
		});
		this.follow();
		this.frames.flush(false);
		if (this.playing) this.turnIn(0);
		return result;
	}

	/** Lives through a recording: the world gives itself its inputs when they are due. */
	private async replay({ inputs, end }: Recording, generation: number): Promise<void> {
		const sim = this.theWorld().sim;
		let done = 0;
		for (let arrived: boolean | undefined = false; arrived === false;) {
			const begun = this.host.clock();
			arrived = this.guard(() => sim.runUntil(end, () => this.host.clock() - begun >= REPLAY_SLICE_MS));
			while (done < inputs.length && inputs[done]!.t <= sim.now) done++;
			this.replaying = { done, of: inputs.length };
			// The page must be able to tell what was replayed from what happens afterwards.
			this.frames.flush(arrived !== false);
			if (arrived === false) await this.rest();
			if (generation !== this.generation) return;
		}
	}

	/** Plays an incident's history, or the solutions of the steps before one. */
	private async jump(script: Lesson, step: number, generation: number): Promise<void> {
		const { world, lesson } = this;
		if (!world || !lesson) return;
		const machines = new WorldMachines(world);
		const of = [...pastOf(script), ...script.steps.slice(0, step).map(solutionOf)].flat().length;
		let done = 0;
		const play = (function* (onAction: () => void) {
			yield* playHistory(script, machines, onAction);
			yield* playSteps(script, step, machines, lesson, onAction);
			yield* machines.enter(script.steps[step]!.id);
		})(() => (this.replaying = { done: done++, of }));
		const slice = (): boolean => {
			const begun = this.host.clock();
			while (this.host.clock() - begun < REPLAY_SLICE_MS) if (play.next().done) return true;
			return false;
		};
		while (generation === this.generation && this.guard(slice) === false) {
			this.frames.flush(false);
			await this.rest();
		}
	}

	/** The world in view has gone on: so should those that follow it. */
	private follow(): void {
		if (this.standby || this.theWorld().sim.trace.kept.length > MANY_EVENTS) this.theStandby().follow();
	}

	private theStandby(): Standby {
		return (this.standby ??= new Standby(
			() => this.life,
			() => this.beginning(false),
			this.host
		));
	}

	/** The world in view once more, before any input. */
	private beginning(hasHistory: boolean): Life {
		return this.makeLife({ recording: { ...this.recording(), inputs: [] }, hasHistory });
	}

	private makeLife(options: ConstructorParameters<typeof Life>[1]): Life {
		if (!this.makers) throw new Error('no world has been started');
		this.host.post({ type: 'making' });
		const life = new Life(this.makers, options);
		this.host.post({ type: 'pong' });
		return life;
	}

	private turnIn(ms: number): void {
		this.cancelTurn();
		this.cancelTurn = this.host.after(ms, () => this.turn());
	}

	private rest(): Promise<void> {
		return new Promise((resolve) => void this.host.after(0, resolve));
	}

	private status(): Status {
		return {
			now: this.world?.sim.now ?? 0,
			playing: this.playing,
			speed: this.speed,
			waiting: this.frames.isBehind(),
			read: this.world?.machines.map(({ name }) => name).filter((name) => this.world?.terminal(name).isRead()) ?? [],
			...(this.replaying ? { replaying: this.replaying } : this.world && { waits: this.waitsIn(this.world) }),
			...(this.skip && { skipping: true })
		};
	}

	private waitsIn(world: WorldFace): Waits {
		const key = `${world.sim.trace.kept.length} ${Math.floor(world.sim.now / WAITS_MS)}`;
		if (this.waits?.key !== key) this.waits = { key, found: waitsIn(world) };
		return this.waits.found;
	}

	/** The lesson's state, unless what was started has failed. */
	private lessonState(): LessonState | undefined {
		return this.stopped ? undefined : this.lesson?.state;
	}

	private anchor(): void {
		this.anchorNow = this.world?.sim.now ?? 0;
		this.anchorWall = this.host.clock();
	}

	private theLife(): Life {
		if (!this.life) throw new Error('no world has been started');
		return this.life;
	}

	private theWorld(): WorldFace {
		return this.theLife().world;
	}

	/** Runs our own code; what it throws stops the simulation and is shown with the recording. */
	private guard<T>(run: () => T): T | undefined {
		try {
			const begun = this.host.clock();
			const result = run();
			if (this.world && this.stall.isEndless(this.world, this.host.clock() - begun))
				return this.fail('Virtual time has stopped moving.', 'hang');
			this.loadAwaited();
			return result;
		} catch (error) {
			return this.fail(error);
		}
	}

	/** If the world is standing still for a part, loads it and goes on. Virtual time doesn't make up for the wait. */
	private loadAwaited(): void {
		const { world } = this;
		const part = world?.sim.awaited;
		if (!part || this.waiting === world) return;
		this.waiting = world;
		this.makers!.load(part).then(
			() => {
				if (this.world !== world) return;
				this.waiting = undefined;
				this.anchor();
				this.act(() => {});
			},
			(error: unknown) => this.world === world && this.fail(error, 'file')
		);
	}

	private fail(error: unknown, cause: Stopped['cause'] = 'error'): undefined {
		this.playing = false;
		const message = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
		this.stopped = { at: this.world?.sim.now ?? 0, message, cause, hasPast: this.life !== undefined };
		this.frames.flush(true);
		this.host.post({ type: 'stopped', stopped: this.stopped });
		return undefined;
	}
}

function historyOf({ history }: Life): History {
	if (!history) throw new Error('this world has no history of its own');
	return history;
}

const textsOf = (history: History, machines: readonly string[], t: number): Record<string, string> =>
	Object.fromEntries(machines.map((machine) => [machine, history.textAt(machine, t)]));

/** Whether a world has lived through exactly this recording. */
const isSameRun = (lived: Recording, { inputs }: Recording): boolean =>
	JSON.stringify(lived.inputs) === JSON.stringify(inputs);
