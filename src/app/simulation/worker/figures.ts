// Simulates a page's animated figures at full speed. The page fetches the events in batches, and plays them at its own
// pace.
import { figureRecording, FigureRun } from '../../../core/lesson/figure/figure-run.ts';
import type { Figure, Outcome, Setting } from '../../../core/lesson/figure/figure.ts';
import { outcomeOf } from '../../../core/lesson/figure/outcome.ts';
import { mistakesOf } from '../../../core/lesson/figure/run-mistakes.ts';
import { startSetting } from '../../../core/lesson/figure/settings.ts';
import type { Play } from '../../../core/lesson/run/player.ts';
import { WorldMachines } from '../../../core/lesson/run/world-machines.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Recording } from '../../../core/world/recording.ts';
import { World } from '../../../core/world/world.ts';
import { BeatFinder, topicsOf, type RecordedBeat } from './beat-finder.ts';
import { EventFilter } from './event-filter.ts';
import { loadModule, loadModules, modulesOf } from './lazy.ts';
import type { HashedRecording } from './protocol.ts';

/** How long one figure may run before yielding to other figures and labs, in real ms. */
const SLICE_MS = 25;
/** How many finished simulations are cached for later button presses. Evicted ones are replayed when needed. */
const MAX_CACHED_WORLDS = 3;

export interface FigureCommand {
	node: string;
	text: string;
	output: string;
	code: number;
}

export interface FigureResult {
	outcome: Outcome;
	/** The commands that have run, excluding the figure's setup. */
	commands: FigureCommand[];
	moment: HashedRecording;
}

/** A batch of events from a figure's `play` script or from a button's script. */
export interface EventBatch {
	/** In the first batch, these are the events from before the script started. */
	events: SeenEvent[];
	/** The beats of slow motion among the script's events. */
	beats: RecordedBeat[];
	now: number;
	ending?: FigureResult;
}

interface RunState {
	run: FigureRun;
	events: SeenEvent[];
	/** Undefined while the setup runs. */
	finder?: BeatFinder;
	/** The setup that must run before `act`. Removed once it has finished. */
	lead?: Play;
	act?: Play;
}

const loadFor = (recording: Recording): Promise<void> => loadModules(Object.values(modulesOf(recording)).flat());

async function worldOf(recording: Recording): Promise<World> {
	await loadFor(recording);
	const world = new World(recording);
	world.sim.canWait = true;
	return world;
}

/**
 * Returns events for the election timers that were started while the cluster was formed. The trace doesn't retain those,
 * and a figure may stop the leader before its next heartbeat.
 */
function timersOf({ view, sim }: World): SeenEvent[] {
	const stamp = { seq: sim.trace.retained.at(-1)?.seq ?? 0, t: sim.now, cause: 0 };
	return [...view.rafts.values()]
		.filter(({ role, timerMs }) => role === 'follower' && timerMs > 0)
		.map(({ machine, timerFrom, timerMs }) => ({
			type: 'raft.timer',
			where: machine,
			timeoutMs: timerFrom + timerMs - sim.now,
			...stamp
		}));
}

/** Runs `play` for one time slice, and returns true if it has finished. */
async function slice(play: Play, { sim }: World): Promise<boolean> {
	const started = performance.now();
	while (performance.now() - started < SLICE_MS) {
		if (play.next().done) return true;
		if (sim.pendingModule) await loadModule(sim.pendingModule);
	}
	return false;
}

/** The worker's API for figures. The page calls the public methods by name, and assigns an ID to each run. */
export class Figures {
	private readonly runs = new Map<number, RunState>();

	warmUp(figure: Figure): Promise<void> {
		return loadFor(figureRecording(figure, startSetting(figure)));
	}

	/**
	 * Starts the script of the last button in `presses`, or the `play` script if `presses` is empty. Events from before
	 * that press aren't sent again.
	 */
	async begin(id: number, figure: Figure, setting: Setting, presses: readonly string[]): Promise<void> {
		const cached = this.runs.get(id);
		const run = cached?.run ?? new FigureRun(figure, setting, await worldOf(figureRecording(figure, setting)));
		const { trace } = run.world.sim;
		const state: RunState = cached ?? { run, events: [...trace.retained, ...timersOf(run.world)] };
		if (!cached)
			trace.listen((event) => {
				state.events.push(event);
				state.finder?.add(event, run.world.view);
			});
		const button = presses.at(-1);
		state.lead = (function* () {
			if (cached) return;
			yield* run.setUp();
			if (button === undefined) return;
			yield* run.play();
			for (const earlier of presses.slice(0, -1)) yield* run.press(earlier);
			state.events = [];
		})();
		state.act = button === undefined ? run.play() : run.press(button);
		this.runs.set(id, state);
	}

	/** Simulates one time slice and returns its events, or undefined if the setup is still running. */
	async resume(id: number): Promise<EventBatch | undefined> {
		const state = this.runs.get(id)!;
		const { run, lead, act } = state;
		const isOver = await slice(lead ?? act!, run.world);
		if (lead && !isOver) return undefined;
		delete state.lead;
		const events = state.events.splice(0);
		const { now } = run.world.sim;
		if (lead) state.finder = new BeatFinder(topicsOf(run.figure.view));
		const beats = state.finder!.beats.splice(0);
		if (lead) return { events: new EventFilter().thin(events), beats, now };
		if (!isOver) return { events, beats, now };
		delete state.act;
		this.drop(id);
		if (run.figure.controls.some(({ kind }) => kind === 'button')) this.runs.set(id, state);
		for (const [old] of [...this.runs].filter(([, one]) => !one.act).slice(0, -MAX_CACHED_WORLDS)) this.drop(old);
		return { events, beats, now, ending: resultOf(run) };
	}

	drop(id: number): void {
		this.runs.delete(id);
	}

	/** Replays a recording up to virtual time `at`, and returns the truncated recording with its trace hash. */
	async momentAt(whole: Recording, at: number): Promise<HashedRecording> {
		const world = await worldOf(whole);
		const play = new WorldMachines(world).wait(at - world.sim.now);
		while (!(await slice(play, world))) await new Promise((resolve) => setTimeout(resolve));
		return momentOf(world);
	}
}

const momentOf = (world: World): HashedRecording => ({ recording: world.recording(), hash: world.sim.trace.hash() });

function resultOf(run: FigureRun): FigureResult {
	const commands = run.played.flatMap(({ action, result: { stdout, stderr, code }, isSetup }) =>
		action.type === 'command' && !isSetup
			? [{ node: action.node, text: action.text, output: stdout || stderr, code }]
			: []
	);
	const facts = run.facts();
	const mistakes = mistakesOf(run, facts);
	const outcome = { ...outcomeOf(run.figure, facts), ...(mistakes.length > 0 && { mistakes }) };
	return { outcome, commands, moment: momentOf(run.world) };
}
