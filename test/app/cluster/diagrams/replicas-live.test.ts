// Tests what the live Replicas diagram says while things happen: its countdowns, and the moments that it points out.
import { describe, expect, it } from 'vitest';
import { replicasLayout, type ReplicasLayout } from '../../../../src/app/cluster/diagrams/replicas/replicas-layout.ts';
import { sceneOf, type SceneOptions } from '../../../../src/app/cluster/diagrams/replicas/scene.ts';
import { recentMoments } from '../../../../src/app/cluster/explanation/recent-moments.ts';
import type { ClusterView } from '../../../../src/core/view/cluster.ts';
import { incidentView } from '../../../../src/core/view/perspectives/incident-view.ts';
import { replicasView, type ReplicasViewModel } from '../../../../src/core/view/replicas/replicas.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';
import { replicasText } from '../../../../src/languages/narration/replicas-text.ts';
import { Story } from '../../../core/view/story.ts';
import { watchFrames } from '../explanation/frames.ts';
import { watchNews } from '../explanation/news.ts';
import { layoutProblems, placesIn, tasksIn } from './replicas-problems.ts';

const texts = CLUSTER_TEXTS.en;
const viewOf = (cluster: ClusterView): ReplicasViewModel => replicasView(cluster, () => 'worker');
const web = (flags = '', managers = 1): Story =>
	Story.swarm(managers, 2).do(`docker service create -d --name web --replicas 6 ${flags} nginx`);

function layoutOf(
	cluster: ClusterView,
	options: Partial<SceneOptions> = {},
	width = 974,
	height = 316
): ReplicasLayout {
	const scene = sceneOf(viewOf(cluster), { now: cluster.now, texts, ...options });
	const layout = replicasLayout([scene], { width, height, texts, fills: true })(scene);
	expect(layoutProblems(layout)).toEqual([]);
	return layout;
}

const wordsIn = (layout: ReplicasLayout): string =>
	[...layout.rows, ...layout.panel.services, ...tasksIn(layout)]
		.flatMap(({ labels }) => labels.map(({ text }) => text))
		.join(' ');

describe('a countdown', () => {
	it.each([
		['a silent node', '', 'fault power off wrk1', 1, /Down in \d+\ss/],
		['a restart', '--restart-delay 20s', 'fault kill task web.1', 5, /starts in \d+\ss/],
		['the next batch', '--update-delay 60s', 'docker service update -d --force web', 20, /next batch in \d+\ss/]
	])('is shown for %s, except during a prediction or an incident', (_, flags, command, seconds, pattern) => {
		const { view, sim } = web(flags).do(command, seconds).world;
		const shown = (cluster: ClusterView, isAsked: boolean): boolean[] =>
			[
				wordsIn(layoutOf(cluster, { now: sim.now, isAsked })),
				JSON.stringify(replicasText(viewOf(cluster), 'en', { now: sim.now, isAsked }))
			].map((words) => pattern.test(words));
		expect(shown(view, false)).toEqual([true, true]);
		expect(shown(view, true)).toEqual([false, false]);
		expect(shown(incidentView(view), false)).toEqual([false, false]);
	});

	it('ends when the node is marked Down', () => {
		const story = web().do('fault power off wrk1', 1);
		const { view, sim } = story.world;
		const [downAt, ...others] = viewOf(view).nodeRows.flatMap((row) => row.downAt ?? []);
		expect(others).toEqual([]);
		const stateAfter = (ms: number): string => (story.do('', ms / 1000), viewOf(view).nodeRows[1]!.mark.state);
		expect([stateAfter(downAt! - sim.now - 200), stateAfter(700)]).toEqual(['ready', 'down']);
	});

	it("isn't shown by a leader that has lost its majority", () => {
		const { view } = web('', 3).do('fault partition mgr1 | mgr2 mgr3 wrk1 wrk2', 1).world;
		expect(wordsIn(layoutOf(view))).not.toContain('Down in');
	});
});

it.each([
	['docker service scale -d web=7', /chosen for web\.7: /],
	['docker service scale -d web=5', /web\.\d: (stop|not needed)/],
	['docker service update -d --force web', /web\.\d: being replaced/]
])('points out what `%s` does for a few seconds, without moving or dimming anything', (command, pattern) => {
	const { world } = web().do(command, 0.3);
	const { story } = watchNews(world).read()!;
	const { now } = world.sim;
	const recent = recentMoments(story, now, 1);
	const layout = layoutOf(world.view, { recent });
	expect(wordsIn(layout)).toMatch(pattern);
	expect(placesIn(layout)).toEqual(placesIn(layoutOf(world.view)));
	expect(new Set(tasksIn(layout).map(({ emphasis }) => emphasis))).toEqual(new Set(['usual']));
	expect(wordsIn(layoutOf(world.view, { recent, isAsked: true }))).not.toMatch(pattern);
	expect(recentMoments(story, now + 5000, 1)).toEqual([]);
});

it('calls a task new once it has started, also without a story', () => {
	const story = web().do('docker service scale -d web=7', 0);
	const words = Array.from({ length: 15 }, () =>
		wordsIn(layoutOf(story.do('', 1).world.view, { now: story.world.sim.now }))
	);
	expect(words.filter((one) => one.includes('web.7: just started'))).toHaveLength(3);
});

it('rings one of the surplus tasks, and draws all of them as stopping', () => {
	const story = web();
	const framesOf = watchFrames(story.world);
	const told = watchNews(story.do('docker service scale -d web=2').world).read()!.story!;
	const index = told.moments.findIndex(({ tag }) => tag === 'surplus');
	const tasks = tasksIn(layoutOf(framesOf(told)[index]!, { moment: told.moments[index] }));
	expect(tasks.filter(({ hasRing }) => hasRing)).toHaveLength(1);
	expect(tasks.filter(({ task }) => task.stopping)).toHaveLength(4);
});

it.each([
	[974, 243, 24],
	[574, 243, 12],
	[390, 180, 6]
])("keeps the tasks' versions during an update at %i × %i", (width, height, replicas) => {
	const image = 'nigelpoulton/tu-demo';
	const story = Story.swarm(3, 3)
		.do(`docker service create -d --name uber-svc --replicas ${replicas} ${image}:v1`, 60)
		.do(`docker service update -d --image ${image}:v2 --update-parallelism 4 --update-delay 30s uber-svc`, 0);
	for (let second = 0; second < 6; second++)
		for (const { labels } of tasksIn(layoutOf(story.do('', 1).world.view, {}, width, height)))
			expect(labels[1]?.text).toMatch(/^v[12]$/);
});

it("keeps the tasks' names during an update on a phone", () => {
	const story = web().do('docker service update -d --force web', 0);
	for (let second = 0; second < 20; second++) {
		const tasks = tasksIn(layoutOf(story.do('', 1).world.view, {}, 390, 170));
		expect(tasks.map(({ labels }) => labels[0]?.text)).toEqual(tasks.map(({ task }) => task.name));
	}
});

it('gives a service that is created again its old colour', () => {
	const story = web().do('docker service rm web').do('docker service create -d --name web nginx');
	story.do('docker service create -d --name api nginx');
	expect(viewOf(story.world.view).services.map(({ name, order }) => [name, order])).toEqual([
		['web', 0],
		['api', 2]
	]);
});

it('leaves out a failure from an earlier step once its task has been replaced', () => {
	const story = web().do('docker node update --availability pause wrk1');
	const [victim] = viewOf(story.world.view).nodeRows[1]!.tasks;
	const { view } = story.do(`fault kill task ${victim!.name}`, 20).world;
	const failed = (): number => tasksIn(layoutOf(view)).filter(({ task }) => task.state === 'failed').length;
	expect(failed()).toBe(1);
	view.apply({ type: 'lesson.step', lesson: 'any', step: 'next', number: 2, t: view.now + 1, seq: 1e6, cause: 0 });
	expect(failed()).toBe(0);
});
