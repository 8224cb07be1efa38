import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { FigurePlayback } from '../../../../src/app/simulation/worker-client/figure-playback.ts';
import { Figures } from '../../../../src/app/simulation/worker/figures.ts';
import { parseFigure } from '../../../../src/core/lesson/figure/standalone-figure.ts';
import { outcomeOf } from '../../../../src/core/lesson/figure/outcome.ts';
import { playFigure } from '../../../../src/core/lesson/figure/play-now.ts';
import { takeSnapshot } from '../../../../src/core/lesson/snapshot/snapshot.ts';
import { ClusterView } from '../../../../src/core/view/cluster.ts';
import { World } from '../../../../src/common/eager-world.ts';

let worker: Figures;
let runs = 0;
vi.mock('../../../../src/app/simulation/worker-client/figure-worker.ts', () => ({
	nextRunId: () => ++runs,
	callFigures: async (name: keyof Figures, ...given: unknown[]): Promise<unknown> =>
		structuredClone((await Reflect.apply(worker[name], worker, structuredClone(given))) as unknown)
}));

const FIGURE = parseFigure(
	`caption: Visitors.
controls:
  cut: { label: Cut, button: "# fault power off wrk1\\n# wait 20s" }
setup: |
  mgr1$ docker service create --name web --replicas 3 -p 80:80 nginx
  mgr1$ visitors 80
play: |
  # wait 9s
  mgr1$ docker service scale -d web=4
  # wait 9s
result: "{{visitors.failed}} of {{visitors.sent}}"`,
	'f'
);

beforeEach(() => {
	worker = new Figures();
	vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => void vi.useRealTimers());

function watch(isInstant = false) {
	const seen = { view: new ClusterView(), now: 0, ends: [] as string[] };
	const playback = new FigurePlayback(
		FIGURE,
		{},
		{
			frame(events, now) {
				for (const event of events) seen.view.apply(event);
				seen.now = now;
			},
			end: ({ result }) => void seen.ends.push(result),
			fail: (message) => void seen.ends.push(`failed: ${message}`)
		},
		{ isInstant }
	);
	return { seen, playback };
}

async function expectAsInNode({ seen, playback }: ReturnType<typeof watch>, presses: string[]): Promise<void> {
	const run = playFigure(FIGURE, {}, presses);
	expect((await playback.moment()).hash).toBe(run.world.sim.trace.hash());
	expect(seen.ends.at(-1)).toBe(outcomeOf(FIGURE, run.facts()).result);
	const {
		tasks,
		nodes,
		commands,
		visitors: { served, failed }
	} = takeSnapshot(run.world.view);
	expect(takeSnapshot(seen.view)).toMatchObject({ tasks, nodes, commands, visitors: { served, failed } });
}

it('plays in real time, pauses, opens the moment that it shows, and is idle at the end', async () => {
	const { seen, playback } = watch();
	await vi.advanceTimersByTimeAsync(3000);
	playback.pause();
	await vi.advanceTimersByTimeAsync(60_000);
	expect(playback.progress).toBeCloseTo(1 / 3, 1);
	const { recording, hash } = await playback.moment();
	const again = new World(recording);
	again.sim.runUntil(recording.end);
	expect([again.sim.now, again.sim.trace.hash(), again.view.commands.length]).toEqual([seen.now, hash, 2]);
	playback.resume();
	await vi.advanceTimersByTimeAsync(7000);
	await expectAsInNode({ seen, playback }, []);
	expect([seen.ends.length, vi.getTimerCount()]).toEqual([1, 0]);
});

it("sends the followers' timers, although the figure stops the leader before its next heartbeat", async () => {
	const figure = parseFigure(
		'caption: Election.\ncluster: { managers: 3, workers: 0 }\nplay: "# fault power off mgr1"\nresult: Done',
		'e'
	);
	await worker.begin(0, figure, {}, []);
	const view = new ClusterView();
	let batch;
	while (!batch) batch = await worker.resume(0);
	for (const event of batch.events) view.apply(event);
	const followers = [...view.rafts.values()].filter(({ role }) => role === 'follower');
	expect(followers.map(({ timerFrom, timerMs }) => timerFrom + timerMs - batch.now > 8000)).toEqual([true, true]);
});

it('holds time while the votes travel, and only then has a leader', async () => {
	const figure = parseFigure(
		'caption: Election.\nview: raft\ncluster: { managers: 3, workers: 0 }\nplay: "# fault power off mgr1\\n# wait 21s"\nresult: Done',
		'e'
	);
	const [view, seen] = [new ClusterView(), new Set<string>()];
	const playback: FigurePlayback = new FigurePlayback(
		figure,
		{},
		{
			frame(events) {
				for (const event of events) view.apply(event);
				const roles = ['mgr2', 'mgr3'].map((name) => view.rafts.get(name)!.role);
				seen.add(`${playback.slowMotion?.beat.is ?? 'running'}: ${roles.sort().join()}`);
			},
			end: () => void seen.add('end'),
			fail: (message) => void seen.add(message)
		}
	);
	await vi.advanceTimersByTimeAsync(20_000);
	expect([...seen]).toEqual([
		'running: follower,follower',
		...['timeout', 'ask', 'answer'].map((beat) => `${beat}: candidate,follower`),
		'running: follower,leader',
		'end'
	]);
	expect(vi.getTimerCount()).toBe(0);
});

it('gives the same result when a button is pressed early', async () => {
	const watched = watch();
	await vi.advanceTimersByTimeAsync(1000);
	watched.playback.press('cut');
	await vi.advanceTimersByTimeAsync(11_000);
	await expectAsInNode(watched, ['cut']);
	expect(watched.seen.ends).toHaveLength(1);
});

it('continues with reduced motion, even if the worker has discarded the world', async () => {
	const watched = watch(true);
	await expectAsInNode(watched, []);
	worker = new Figures();
	watched.playback.press('cut');
	await expectAsInNode(watched, ['cut']);
});

it('reports a failure, and reports nothing after it has been closed', async () => {
	const closed = watch();
	closed.playback.close();
	vi.spyOn(worker, 'resume').mockRejectedValue(new Error('broken'));
	const { seen } = watch();
	await vi.advanceTimersByTimeAsync(20_000);
	expect([seen.ends, closed.seen.ends, closed.seen.now]).toEqual([['failed: broken'], [], 0]);
});
