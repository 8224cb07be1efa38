// Simulates the start page's tour, and cuts it into a film.
import type { Film, Point, Run, Shot } from '../../app/cluster/film/film.ts';
import { readingMs } from '../../app/cluster/film/pace.ts';
import { beatsIn, slowRun } from '../../app/cluster/film/slow-runs.ts';
import { skippedLabel } from '../../app/cluster/film/story-shots.ts';
import { CREATE_WEBSITE, demoSwarm, REPLICAS } from '../../app/page/contents/demo/swarm.ts';
import type { RecordedBeat } from '../../app/simulation/worker/beat-finder.ts';
import { World } from '../../common/eager-world.ts';
import { Camera } from '../../core/lesson/film/camera.ts';
import type { DiagramName } from '../../core/lesson/lesson-types.ts';
import { playNow } from '../../core/lesson/run/player.ts';
import type { Language } from '../../core/locale/languages.ts';
import type { SeenEvent } from '../../core/view/cluster.ts';
import { justBefore } from '../../core/view/moments/story.ts';
import { runningTasks } from '../../core/view/running.ts';
import type { Beat } from '../../core/view/slow-motion.ts';
import type { DemoTexts } from '../../languages/en/demo.ts';
import { CLUSTER_TEXTS } from '../../languages/narration/cluster-texts.ts';

const WORKER = 'wrk1';
const FIRST_LEADER = 'mgr1';
/** How long the film waits for the visitor to pull a plug once they've read the question, in real ms. */
const HOLD_MS = 2000;
/** How long the swarm may take to recover, in virtual ms. */
const RECOVERY_MS = 120_000;
/** The machines that get a request each. */
const VISITED = ['mgr1', 'mgr2', 'mgr3'];
/** How long each beat lasts, in real ms. A visitor sees all this for the first time, so it's slower than in a lesson. */
const BEAT_MS: Record<Beat['is'], number> = { trip: 1900, timeout: 1200, ask: 1700, answer: 1500 };
/** How long a result stays before the next thing happens, and the time to read a short one, in real ms. */
const REST_MS = 400;
const RESULT_MS = 2000;
/** How long new copies take to start, in real ms. */
const HEALING_MS = 3000;

type Span = Omit<Run, 'ms'>;

export interface TourFootage extends Pick<Film, 'machines' | 'events'> {
	spans: Record<Exclude<keyof DemoTexts['captions'], 'answered'>, Span>;
	beats: RecordedBeat[];
	nextLeader: string;
}

/** Cuts the power to a worker, sends a request to each other machine, and cuts the power to the leader. */
export function shootTour(): TourFootage {
	const world = new World(demoSwarm());
	const camera = new Camera(world);
	const { events, machines } = camera;
	const wait = (ms: number): Point => {
		playNow(machines.wait(ms));
		return camera.point;
	};
	const pullPlug = (machine: string): Point =>
		playNow(camera.play({ type: 'fault', text: `power off ${machine}` }))!.to;
	const recover = (): Point => {
		playNow(machines.until(() => runningTasks(world.view).size === REPLICAS, RECOVERY_MS));
		return wait(1000);
	};
	const first = (after: Point, matches: (event: SeenEvent) => boolean): SeenEvent =>
		events.find((event) => event.seq > after.seq && matches(event))!;
	const firstRole = (after: Point, role: string): Point => {
		const { t, seq } = first(after, (event) => event.type === 'raft.role' && event.role === role);
		return { t, seq };
	};
	/** Returns the point just before the leader marks a machine as down. */
	const noticing = (after: Point): Point =>
		justBefore(first(after, (event) => event.type === 'node.state' && event.node.state === 'down'));

	playNow(camera.play({ type: 'command', node: FIRST_LEADER, text: CREATE_WEBSITE }));
	const start = wait(10_000);
	const workerOff = pullPlug(WORKER);
	const healed = recover();
	for (const machine of VISITED) {
		world.browse({ url: `http://${machine}/`, method: 'GET', body: '' }, () => {});
		wait(REST_MS);
	}
	const answered = camera.point;
	const led = wait(6000);
	const leaderOff = pullPlug(FIRST_LEADER);
	const end = recover();
	const [called, won] = [firstRole(leaderOff, 'candidate'), firstRole(leaderOff, 'leader')];
	const spans = {
		start: { from: start, to: start },
		workerOff: { from: workerOff, to: noticing(workerOff) },
		healing: { from: noticing(workerOff), to: healed },
		request: { from: healed, to: answered },
		leader: { from: answered, to: led },
		// A candidate refills its timer before it changes its role.
		leaderOff: { from: leaderOff, to: { ...called, t: called.t - 1 } },
		vote: { from: called, to: won },
		election: { from: won, to: { t: won.t + 4500, seq: end.seq } },
		healingAgain: { from: noticing(leaderOff), to: end },
		end: { from: end, to: end }
	};
	return {
		machines: world.machines.map(({ hostname: name, address, role }) => ({ name, address, role })),
		events,
		spans,
		beats: beatsIn(events).map(({ beat, at }) => ({ at, beat: { ...beat, ms: BEAT_MS[beat.is] } })),
		nextLeader: world.view.leader()!.machine
	};
}

export function tourFilm(
	{ machines, events, spans, beats, nextLeader }: TourFootage,
	t: DemoTexts,
	language: Language
): Film {
	const { captions } = t;
	const { space, moments } = CLUSTER_TEXTS[language];
	/** By default, time passes for as long as the caption is there. */
	const shot = (
		chapter: number,
		diagram: DiagramName,
		span: Span,
		caption: string,
		runMs = readingMs(caption)
	): Shot => ({
		chapter,
		diagram,
		caption,
		ms: Math.max(runMs, readingMs(caption)),
		picture: { ...span, ms: runMs }
	});
	const hold = (label: string): Pick<Shot, 'hold'> => ({ hold: { ms: HOLD_MS, choices: [label] } });
	const spedUp = ({ from, to }: Span): Pick<Shot, 'skipped'> => ({ skipped: moments.spedUp(to.t - from.t) });
	const later = skippedLabel(spans.healingAgain.from.t - spans.election.to.t, language);
	const requests = slowRun({ ...spans.request, ms: VISITED.length * REST_MS }, 'ingress', beats);
	const voting = slowRun({ ...spans.vote, ms: 0 }, 'raft', beats);
	const shots: Shot[] = [
		{ ...shot(0, 'replicas', spans.start, captions.start, 0), ...hold(t.pull) },
		{ ...shot(0, 'replicas', spans.workerOff, captions.workerOff(WORKER)), ...spedUp(spans.workerOff) },
		shot(0, 'replicas', spans.healing, captions.healing, HEALING_MS),
		{
			chapter: 1,
			diagram: 'ingress',
			caption: captions.request + space + captions.answered,
			leadLength: captions.request.length,
			ms: requests.ms + RESULT_MS,
			picture: requests
		},
		{ ...shot(2, 'raft', spans.leader, captions.leader(FIRST_LEADER)), ...hold(t.pullAgain) },
		{ ...shot(2, 'raft', spans.leaderOff, captions.leaderOff(FIRST_LEADER)), ...spedUp(spans.leaderOff) },
		// This shot ends as the deciding vote arrives, so that the new leader and its caption appear together.
		{ chapter: 2, diagram: 'raft', caption: captions.vote(nextLeader), ms: voting.ms, picture: voting },
		shot(2, 'raft', spans.election, captions.election(nextLeader)),
		{
			...shot(2, 'replicas', spans.healingAgain, captions.healingAgain(nextLeader), HEALING_MS),
			...(later && { skipped: later })
		},
		shot(2, 'replicas', spans.end, captions.end, 0)
	];
	const chapters = Object.entries(t.chapters).map(([id, title]) => ({ id, title }));
	const [from, to] = [spans.leader.from, spans.election.to];
	// Only Raft's diagram draws messages and timers, and they're most of the trace.
	const isDrawn = ({ type, t: time }: SeenEvent): boolean =>
		!/^net\.(?:send|recv|drop)$|^raft\.timer$/.test(type) || (time >= from.t - 1000 && time <= to.t);
	// Cloning unwraps the `JsonOmitted` fields, which the diagrams need.
	return structuredClone({ title: t.title, machines, events: events.filter(isDrawn), stories: [], chapters, shots });
}
