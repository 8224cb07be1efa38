import type { Input, Recording } from '../../../core/world/recording.ts';
import type { History } from './history.ts';
import type { Host } from './host.ts';
import type { Look, Past } from './protocol.ts';
import type { Life } from './life.ts';
import { Standby } from './standby.ts';
import { standbyPlaces } from './standby-places.ts';
import type { WorldFace } from './world-face.ts';
import { REPLAY_SLICE_MS, type Pacer } from './pacer.ts';

/** The page can go on from the moment that it shows, instead of getting all of the next one, if it's so many events away. */
const MOST_STEPS = 2000;

/** The past of the world in view: looking at it, branching from it, and comparing branches. */
export class TimeTravel {
	/** The two branches that were compared last, besides the one in view. */
	private others: { life: Life; of: number }[] = [];
	private readonly standby: Standby;

	constructor(
		private readonly pacer: Pacer,
		private readonly host: Host
	) {
		this.standby = new Standby(
			() => pacer.life,
			() => this.beginning(false),
			() => this.places(),
			host
		);
	}

	/** Drops all that belongs to the last session. */
	clear(): void {
		this.others = [];
		this.standby.drop();
	}

	/** Shows a moment of the past. Time stands still in the meantime. */
	look({ at, since, machines }: Look): Past {
		const history = historyOf(this.pacer.theLife());
		this.pacer.pause();
		const { now } = this.pacer.theWorld().sim;
		const t = Math.min(at, now);
		if (t < now) this.standby.aim(t);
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
		this.pacer.pause();
		this.host.post({ type: 'started' });
		if (this.pacer.opening) throw new Error('another world is being started');
		const generation = ++this.pacer.generation;
		const { standby } = this;
		if (at >= this.pacer.theWorld().sim.now) await this.pacer.finishMillisecond();
		const { inputs } = this.pacer.theWorld();
		const of = inputs.filter(({ t }) => t <= at).length;
		let isThere: boolean | undefined = false;
		while (isThere === false) {
			isThere = this.pacer.guard(() => standby.advance(at, REPLAY_SLICE_MS));
			const now = standby.reached(at);
			this.pacer.replaying = { done: inputs.filter(({ t }) => t <= now).length, of };
			this.pacer.frames.flush(false);
			if (isThere === false) await this.pacer.rest();
			if (generation !== this.pacer.generation) throw new Error('another world was started');
		}
		this.pacer.replaying = undefined;
		const life = isThere && standby.take(at);
		if (!life) throw new Error(this.pacer.stopped?.message ?? 'the simulation has stopped');
		const { world } = life;
		// No world goes back to before its beginning. It's as it was then, without what came in that first millisecond.
		const history = historyOf(world.sim.now > at ? this.beginning(true) : this.pacer.theLife()).upTo(
			world.sim.now,
			world.view
		);
		life.history = history;
		for (const input of staying) world.plan(input);
		while (staying.length > 0 && this.pacer.guard(() => world.sim.runUntil(staying[0]!.t)) === false)
			await this.pacer.rest();
		if (generation !== this.pacer.generation) throw new Error('another world was started');
		this.pacer.leave();
		this.others = [];
		this.pacer.frames.clear(world.inputs.length);
		life.tell(this.pacer.frames);
		this.pacer.life = life;
		this.pacer.anchor();
		this.follow();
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
			const life = this.pacer.makeLife({ recording });
			other = { life, of: recording.end };
			while (!this.runOn(life, recording.end)) {
				const { awaited } = life.world.sim;
				await (awaited ? this.pacer.makers!.load(awaited) : this.pacer.rest());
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

	/** The history has no disks. For those, one of the worlds that follow at a distance goes to the moment. */
	async worldAt(at = Infinity): Promise<WorldFace> {
		for (;;) {
			while (this.pacer.opening) await this.pacer.opening;
			const world = this.pacer.theWorld();
			if (at >= world.sim.now || this.pacer.replaying) return world;
			const there = this.standby.visit(at);
			if (there) return there.world;
			await this.pacer.rest();
		}
	}

	/** The world in view has gone on: so should those that follow it. */
	follow(): void {
		this.standby.follow();
	}

	/** A world that becomes a copy of the one in view when it has run up to the present. */
	takeCopy(): Life {
		return this.standby.takeCopy();
	}

	private places(): number[] | undefined {
		const { pacer } = this;
		if (pacer.replaying || pacer.testing || pacer.stopped || !pacer.isAttended) return undefined;
		const { world, lesson } = pacer.theLife();
		const isSmallDevice = this.host.isSmallDevice ?? false;
		return standbyPlaces(world, { expectsTest: lesson?.expectsTest ?? false, isSmallDevice });
	}

	/** The world in view once more, before any input. */
	private beginning(hasHistory: boolean): Life {
		return this.pacer.makeLife({ recording: { ...this.pacer.theWorld().recording(), inputs: [] }, hasHistory });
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
