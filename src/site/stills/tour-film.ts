// Simulates the start page's tour, and cuts it into a film.
import type { Film, Point, Run, Shot } from '../../app/cluster/film/film.ts';
import { readingMs } from '../../app/cluster/film/pace.ts';
import { skippedLabel } from '../../app/cluster/film/story-shots.ts';
import { CREATE_WEBSITE, demoSwarm, REPLICAS } from '../../app/page/contents/demo/swarm.ts';
import { World } from '../../common/eager-world.ts';
import { Camera } from '../../core/lesson/film/camera.ts';
import type { Take } from '../../core/lesson/film/footage.ts';
import type { Action, DiagramName } from '../../core/lesson/lesson-types.ts';
import { playNow } from '../../core/lesson/run/player.ts';
import type { Language } from '../../core/locale/languages.ts';
import type { SeenEvent } from '../../core/view/cluster.ts';
import { justBefore, type Moment } from '../../core/view/moments/story.ts';
import { runningTasks } from '../../core/view/running.ts';
import type { DemoTexts } from '../../languages/en/demo.ts';

const WORKER = 'wrk1';
const FIRST_LEADER = 'mgr1';
/** How long the film waits for the visitor to pull a plug once they've read the question, in real ms. */
const HOLD_MS = 2000;
/** How long the swarm may take to recover, in virtual ms. */
const RECOVERY_MS = 120_000;

type Span = Omit<Run, 'ms'>;

export interface TourFootage extends Pick<Film, 'machines' | 'events'> {
	spans: Record<Exclude<keyof DemoTexts['captions'], 'vote' | 'election'>, Span>;
	/** The request for votes, and the new leader. */
	election: [Moment, Moment];
	nextLeader: string;
}

/** Cuts the power to a worker, sends a request, and cuts the power to the leader. */
export function shootTour(): TourFootage {
	const world = new World(demoSwarm());
	const camera = new Camera(world);
	const { events, machines } = camera;
	const play = (action: Action): Span => {
		const from = camera.point;
		playNow(camera.play(action));
		return { from, to: camera.point };
	};
	const run = (node: string, text: string): Span => play({ type: 'command', node, text });
	const pullPlug = (machine: string): Take => playNow(camera.play({ type: 'fault', text: `power off ${machine}` }))!;
	const recover = (): Point => {
		playNow(machines.until(() => runningTasks(world.view).size === REPLICAS, RECOVERY_MS));
		playNow(machines.wait(1000));
		return camera.point;
	};
	const first = (after: Point, matches: (event: SeenEvent) => boolean): SeenEvent =>
		events.find((event) => event.seq > after.seq && matches(event))!;

	run(FIRST_LEADER, CREATE_WEBSITE);
	playNow(machines.wait(10_000));
	const start = camera.point;
	const workerOff = pullPlug(WORKER).to;
	const healed = recover();
	const noticed = justBefore(first(workerOff, ({ type }) => type === 'node.state'));
	const request = run('mgr3', `curl -s http://${FIRST_LEADER}`);
	playNow(machines.wait(3000));
	const led = camera.point;
	const last = pullPlug(FIRST_LEADER);
	const leaderOff = last.to;
	const end = recover();
	camera.cut();
	const { moments } = last.stories.find(({ kind }) => kind === 'election')!;
	const asking = moments.find(({ arrows }) => arrows?.some(({ kind }) => kind === 'vote?'))!;
	const called = first(leaderOff, (event) => event.type === 'raft.role' && event.role === 'candidate');
	const at = (point: Point): Span => ({ from: point, to: point });
	const spans = {
		start: at(start),
		workerOff: at(workerOff),
		healing: { from: noticed, to: healed },
		request: at(request.to),
		leader: { from: request.to, to: led },
		leaderOff: { from: leaderOff, to: justBefore(called) },
		end: at(end)
	};
	const shapes = world.machines.map(({ hostname: name, address, role }) => ({ name, address, role }));
	return {
		machines: shapes,
		events,
		spans,
		election: [asking, moments.at(-1)!],
		nextLeader: world.view.leader()!.machine
	};
}

export function tourFilm(
	{ machines, events, spans, election, nextLeader }: TourFootage,
	t: DemoTexts,
	language: Language
): Film {
	const { captions } = t;
	const shot = (chapter: number, diagram: DiagramName, span: Span, caption: string, runMs = 0): Shot => ({
		chapter,
		diagram,
		caption,
		ms: readingMs(caption),
		picture: { ...span, ms: runMs }
	});
	const hold = (label: string): Pick<Shot, 'hold'> => ({ hold: { ms: HOLD_MS, choices: [label] } });
	const after = (earlier: Span, later: Span): Pick<Shot, 'skipped'> => {
		const skipped = skippedLabel(later.from.t - earlier.to.t, language);
		return skipped === undefined ? {} : { skipped };
	};
	const shots = [
		{ ...shot(0, 'replicas', spans.start, captions.start), ...hold(t.pull) },
		shot(0, 'replicas', spans.workerOff, captions.workerOff(WORKER)),
		{ ...shot(0, 'replicas', spans.healing, captions.healing, 3000), ...after(spans.workerOff, spans.healing) },
		shot(1, 'ingress', spans.request, captions.request),
		{ ...shot(2, 'raft', spans.leader, captions.leader(FIRST_LEADER), 3000), ...hold(t.pullAgain) },
		shot(2, 'raft', spans.leaderOff, captions.leaderOff(FIRST_LEADER), 4000),
		// An election takes milliseconds, so it's told in stills.
		...[captions.vote, captions.election].map((caption, moment): Shot => ({
			...shot(2, 'raft', spans.end, caption(nextLeader)),
			picture: { story: 0, moment }
		})),
		{
			...shot(2, 'replicas', spans.end, captions.end),
			...after({ from: election[0].at, to: election[1].at }, spans.end)
		}
	];
	const chapters = Object.entries(t.chapters).map(([id, title]) => ({ id, title }));
	const [from, to] = [spans.leader.from, election[1].at];
	// Only Raft's diagram draws messages and timers, and they're most of the trace.
	const isDrawn = ({ type, t: time }: SeenEvent): boolean =>
		!/^net\.(?:send|recv|drop)$|^raft\.timer$/.test(type) || (time >= from.t - 1000 && time <= to.t);
	// Cloning unwraps the `JsonOmitted` fields, which the diagrams need.
	const drawn = structuredClone(events.filter(isDrawn));
	return {
		title: t.title,
		machines,
		events: drawn,
		stories: [{ moments: structuredClone(election) }],
		chapters,
		shots
	};
}
