// Tests that the Replicas diagram keeps to its subject, draws what decides the outcome, and only says what's true now.
import { describe, expect, it } from 'vitest';
import { taskStyle } from '../../../../src/app/cluster/diagrams/glyphs/task-style.ts';
import { replicasLayout, type ReplicasLayout } from '../../../../src/app/cluster/diagrams/replicas/replicas-layout.ts';
import { sceneOf, type SceneOptions } from '../../../../src/app/cluster/diagrams/replicas/scene.ts';
import { questionMargin, standingOfReasons, type Asked } from '../../../../src/app/cluster/play/step-margin.ts';
import type { Prediction } from '../../../../src/core/lesson/lesson-types.ts';
import { LANGUAGES } from '../../../../src/core/locale/languages.ts';
import { lastActionIn } from '../../../../src/core/view/last-action.ts';
import { distinctImages, imagesView, withImages } from '../../../../src/core/view/replicas/images.ts';
import { replicasView, type ReplicasViewModel, type TaskMark } from '../../../../src/core/view/replicas/replicas.ts';
import { NO_SUBJECT, type Subject } from '../../../../src/core/view/subject.ts';
import { actionWordings } from '../../../../src/languages/narration/action-text.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';
import { replicasText } from '../../../../src/languages/narration/replicas-text.ts';
import { Story } from '../../../core/view/story.ts';
import { layoutProblems, tasksIn } from './replicas-problems.ts';

const about = (...services: string[]): { subject: Subject } => ({ subject: { ...NO_SUBJECT, services } });
const viewOf = ({ world }: Story): ReplicasViewModel => replicasView(world.view, () => 'worker');
const create = (name: string, flags = ''): string => `docker service create -d --name ${name} ${flags} nginx`;
const textOf = (story: Story, options: Partial<SceneOptions>): string =>
	JSON.stringify(replicasText(viewOf(story), 'en', options));

function layoutOf(story: Story, options: Partial<SceneOptions> = {}, width = 974, height = 316): ReplicasLayout {
	const { texts = CLUSTER_TEXTS.en } = options;
	const scene = sceneOf(viewOf(story), { now: story.world.sim.now, texts, ...options });
	const layout = replicasLayout([scene], { width, height, texts, fills: true })(scene);
	expect(layoutProblems(layout)).toEqual([]);
	return layout;
}

const said = (parts: readonly ({ labels: readonly { text: string }[] } | undefined)[]): string =>
	parts.flatMap((part) => part?.labels.map(({ text }) => text) ?? []).join(' ');
const wordsIn = (layout: ReplicasLayout): string =>
	said([...layout.rows, ...layout.rows.map(({ meter }) => meter), ...layout.panel.services, ...tasksIn(layout)]);

describe('with two services that are stuck', () => {
	const story = Story.swarm(1, 2)
		.do(create('cache', '--reserve-memory 1500M --constraint node.hostname==wrk1'))
		.do(create('web', '--replicas 3 --reserve-memory 600M --constraint node.role!=manager'))
		.do(create('api', '--constraint node.hostname==wrk2'))
		.do('fault power off wrk2', 40);

	it("draws the subject's tasks larger, and keeps the others' names and trouble", () => {
		const layout = layoutOf(story, about('web'));
		const own = layout.rows.flatMap(({ tasks }) => tasks);
		const heightOf = (service: string): number => own.find(({ task }) => task.service === service)!.height;
		expect(heightOf('web')).toBeGreaterThan(1.3 * heightOf('cache'));
		expect(said(own)).toContain('cache.1');
		expect(said(tasksIn(layout))).toContain('api.1 pending');
	});

	it.each(['web', 'api', 'cache'])('only explains %s while that is the subject', (service) => {
		const ringed = tasksIn(layoutOf(story, about(service))).filter(({ hasRing }) => hasRing);
		expect(ringed.map(({ task }) => task.service)).toEqual(service === 'cache' ? [] : [service]);
	});

	it("has the subject's rules, and shows its task not fit", () => {
		const layout = layoutOf(story, about('web'));
		expect(wordsIn(layout)).toMatch(/only on workers reserves 600 MB per task/);
		expect(wordsIn(layout)).not.toContain('only on wrk1');
		const { meter } = layout.rows[1]!;
		expect(said([layout.rows[1]])).toMatch(/1\.46 GB of .* reserved/);
		expect(meter!.lacking!.x + meter!.lacking!.width).toBeGreaterThan(meter!.width);
		expect(textOf(story, about('web'))).toContain('Rules for web: only on workers, reserves 600 MB per task.');
		expect(layoutOf(story).headings.map(({ text }) => text)).toEqual(['Reserved memory']);
		expect(layoutOf(story, about('api')).rows.filter((row) => row.meter)).toEqual([]);
	});

	it.each([316, 290, 260, 230])("keeps the rules of both of the subject's services in %i px", (height) => {
		expect(said(layoutOf(story, about('web', 'cache'), 974, height).panel.services)).toMatch(
			/only on workers.*only on wrk1|only on wrk1.*only on workers/
		);
	});

	it.each(LANGUAGES)(
		"keeps both constraints in a phone's strip, and only counts complete services, in %s",
		(language) => {
			const texts = CLUSTER_TEXTS[language];
			const crowded = Story.swarm(1, 2)
				.do(create('cache', '--reserve-memory 1500M --constraint node.hostname==wrk1'))
				.do(create('web', '--replicas 3 --reserve-memory 600M --constraint node.role!=manager'))
				.do(create('api', '--constraint node.hostname==wrk2'))
				.do(create('agent', '--mode global'))
				.do(create('billing', '--constraint node.role==manager'))
				.do('fault power off wrk2', 40);
			const constraints = viewOf(crowded).services.flatMap(({ name, rules }) =>
				name === 'web' || name === 'cache' ? texts.replicas.rule(rules[0]!) : []
			);
			for (const height of [180, 152]) {
				const layout = layoutOf(crowded, { ...about('web', 'cache'), texts }, 390, height);
				expect(layout.height).toBeLessThanOrEqual(height);
				for (const rule of constraints) expect(said(layout.panel.services)).toContain(rule);
				expect(layout.panel.services.map(({ band }) => band.name)).toContain('api');
				expect(said([layout.panel]).includes('+2')).toBe(layout.panel.services.length === 3);
			}
		}
	);

	it.each([{ isAsked: true }, { hidesDiagnosis: true }])('shows the rules, but no reasons with %o', (held) => {
		const reasons = /left to reserve|needs node|no suitable node|won't fit/;
		const both = (options: Partial<SceneOptions>): string[] => {
			const layout = layoutOf(story, options);
			const names = tasksIn(layout).map(({ task }) => CLUSTER_TEXTS.en.replicas.label(task, 0));
			return [[wordsIn(layout), ...names].join(' '), textOf(story, options)];
		};
		for (const words of both(about('web'))) expect(words).toMatch(reasons);
		for (const words of both({ ...about('web'), ...held })) {
			expect(words).not.toMatch(reasons);
			expect(words).toMatch(/pending/i);
			expect(words).toContain('only on workers');
		}
	});
});

it('marks the old copy of a task that runs twice, until it has stopped', () => {
	const story = Story.swarm(1, 2).do(create('billing', '--constraint node.role==worker'));
	const { node } = tasksIn(layoutOf(story))[0]!.task;
	const layout = layoutOf(story.do(`fault partition ${node}`, 40), about('billing'));
	const old = tasksIn(layout).filter(({ task }) => taskStyle(task) === 'old');
	expect(old.map(({ task }) => task.node)).toEqual([node]);
	expect(said(old)).toContain('old copy');
	expect(wordsIn(layoutOf(story, about('billing'), 390, 180))).toContain('old copy');
	expect(said(layout.panel.services)).toContain('and 1 old copy');
	expect(textOf(story, {})).toContain('billing.1 is running twice');
	expect(textOf(story, {})).toContain('The new copy of billing is running on');
	expect(textOf(story, {})).not.toContain('only replica');
	expect(wordsIn(layoutOf(story.do('fault heal', 60)))).not.toContain('copy');
});

it.each([
	['fault kill task web.3', 2],
	['fault kill task web.3', 0],
	['wrk1$ docker stop {{container web}}', 0]
])("doesn't bring back the task that `%s` ended when scaling to %i", (accident, replicas) => {
	const story = Story.swarm(1, 2).do(create('web', '--replicas 3')).do(accident, 120);
	story.do(`docker service scale -d web=${replicas}`);
	expect(tasksIn(layoutOf(story)).map(({ task }) => task.state)).toEqual(Array(replicas).fill('running'));
});

it("doesn't call a volume new when a pinned task only comes back to it", () => {
	const story = Story.swarm(1, 1).do(create('db', '--constraint node.hostname==wrk1 --mount src=data,dst=/data'));
	const volumes = (): string => said(layoutOf(story).rows[1]!.volumes);
	expect(volumes()).toContain('new');
	story.do('fault power off wrk1', 40).do('fault power on wrk1', 60);
	expect(volumes()).toBe('data no files');
});

it('says that a count is from the last report while there is no leader', () => {
	const story = Story.swarm(2, 1).do(create('web', '--constraint node.role==worker')).do('fault power off mgr2');
	expect(wordsIn(layoutOf(story))).toContain('at the last report');
});

it("doesn't list a service under the stack before it", () => {
	const file = 'services: {web: {image: nginx}}';
	const story = Story.swarm(1, 0).do(`echo '${file}' | docker stack deploy -d -c - shop`).do(create('pr-1'));
	const { panel } = layoutOf(story);
	const above = panel.labels.filter(({ y }) => y < panel.services.at(-1)!.y).map(({ text }) => text);
	expect(above.slice(-2)).toEqual(['Stack shop', 'Not in a stack']);
});

it.each([
	[974, 316],
	[390, 180]
])('names the task that a row refuses at %i × %i, even if there is only one service', (width, height) => {
	const story = Story.swarm(1, 2).do(create('web', '--constraint node.labels.disk==ssd'));
	for (const row of layoutOf(story, about('web'), width, height).rows) expect(said([row])).toMatch(/web\.1: \w/);
});

it('says that no CPU is left, instead of "only 0"', () => {
	const story = Story.swarm(1, 0).do(create('web', '--replicas 20 --reserve-cpu 1'));
	expect(wordsIn(layoutOf(story, about('web')))).toContain('no CPU left');
});

it("ends a prediction's reasons when they stop being true, or at the next action", () => {
	const story = Story.swarm(1, 2).do(create('web', '--replicas 3'));
	const { view, sim } = story.world;
	const question = { point: { at: 'node', service: 'web', targets: [['wrk1']] } } as Prediction;
	const standing = (asked: Asked): string => standingOfReasons(asked, view, sim.now);
	const askedNow = (): Asked => ({ question, guess: 0, result: { came: [0], at: sim.now } });
	const first = askedNow();
	expect(standing(first)).toBe('fresh');
	story.do('docker service ls', 20);
	expect(standing(first)).toBe('dated');
	story.do('fault power off wrk1', 1);
	const second = askedNow();
	expect([standing(first), standing(second)]).toEqual(['over', 'fresh']);
	story.do('', 40);
	expect(standing(second)).toBe('over');
});

describe('with ten machines in two zones', () => {
	const story = Story.swarm(5, 5);
	const zones = { a: ['mgr1', 'mgr2', 'mgr3', 'wrk1', 'wrk2'], b: ['mgr4', 'mgr5', 'wrk3', 'wrk4', 'wrk5'] };
	for (const [zone, machines] of Object.entries(zones))
		for (const machine of machines) story.do(`docker node update --label-add zone=${zone} ${machine}`, 1);
	story.do(create('web', '--replicas 6 --placement-pref spread=node.labels.zone'));
	const spread = viewOf(story).nodeRows.flatMap(({ tasks }) => tasks);
	story.do(create('db', '--constraint node.labels.zone==b --reserve-memory 1G'));
	story.do(create('hog', '--mode global --reserve-memory 1200M --constraint node.labels.zone==a'));
	story.do(create('api', '--replicas 5 --replicas-max-per-node 1')).do(create('agent', '--mode global'));
	for (const machine of zones.b) story.do(`fault power off ${machine}`, 15);

	it('says why a zone was chosen', () => {
		const decisions = spread.map(({ placement }) => placement!).sort((a, b) => a.seq - b.seq);
		const [first, second, , fourth] = decisions.map(({ choice, nodes }) =>
			nodes.map((finding) => CLUSTER_TEXTS.en.replicas.verdict(finding, choice, 'web')[0]).join('\n')
		);
		expect(first).toMatch(/zone=. has 0 tasks of web, and no group has fewer/);
		expect(second).toMatch(/zone=. is getting its share of web/);
		expect(fourth).toMatch(/zone=. has 3 tasks of web/);
	});

	it('blames the constraint before the memory', () => {
		const survivors = layoutOf(story, about('db')).rows.filter(({ node }) => zones.a.includes(node.mark.machine));
		for (const row of survivors) expect(said([row])).toMatch(/^zone=a .*needs (node\.labels\.)?zone == b/);
		expect(survivors).toHaveLength(5);
	});

	it('covers no label, whichever service is the subject', () => {
		let pictures = 0;
		for (const language of LANGUAGES)
			for (const subject of [[], ['web'], ['db'], ['hog', 'db', 'api', 'web', 'agent']])
				for (const [width, height] of [
					[974, 316],
					[574, 316],
					[390, 180],
					[974, 700]
				]) {
					layoutOf(story, { ...about(...subject), texts: CLUSTER_TEXTS[language] }, width, height);
					pictures++;
				}
		console.log(`${pictures} pictures`);
	});
});

describe('in words that a stranger knows', () => {
	const actionOf = ({ world: { view, sim } }: Story, hidesWhy = false): string | undefined => {
		const action = lastActionIn(view, sim.now);
		return action && actionWordings(action, sim.now, 'en', hidesWhy, true)[0];
	};

	it('says that no node fits, and why only if that may be told', () => {
		const story = Story.swarm(1, 1).do(create('web')).do(create('api', '--constraint node.hostname==wrk1'));
		story.do('docker node update --availability drain wrk1', 20);
		expect(wordsIn(layoutOf(story, about('web')))).toContain('no node fits (wrk1: drained)');
		expect(wordsIn(layoutOf(story, about('web')))).toContain('Drain: takes no tasks');
		expect(wordsIn(layoutOf(story, { ...about('api'), hidesDiagnosis: true }))).toMatch(/no node fits(?! \()/);
	});

	it('tells versions with one image apart by their settings, and names the setting without its value', () => {
		const story = Story.swarm(1, 1).do(create('web', '--replicas 2 --update-delay 60s'));
		story.do('docker service update -d --env-add PASSWORD=hunter2 web', 8);
		const words = wordsIn(layoutOf(story, about('web')));
		expect([words.includes('old settings'), words.includes('new settings'), words.includes('#')]).toEqual([
			true,
			true,
			false
		]);
		expect(actionOf(story)).toBe('Just now: The environment setting of web was changed');
	});

	it('shows one rejection on a node, however often it was tried', () => {
		const story = Story.swarm(1, 0).do('docker service create -d --name web --replicas 3 nothing:v1', 30);
		expect(tasksIn(layoutOf(story)).filter(({ task }) => task.state === 'rejected')).toHaveLength(1);
	});

	it('names requests with their outcome, containers, images and all services of a command', () => {
		const story = Story.swarm(1, 0).do(create('web', '-p 8080:80')).do(create('api')).do('curl mgr1:8080', 2);
		expect(actionOf(story)).toBe('Just now: Your request to mgr1:8080 was answered by web.1');
		expect(actionOf(story, true)).toBe('Just now: You sent a request to mgr1:8080');
		expect(actionOf(story.do('docker run -d --name one nginx', 5))).toContain('The container one was started on mgr1');
		expect(actionOf(story.do('docker commit one mine:v1', 3))).toContain('The image mine:v1 was created on mgr1');
		const { view, sim } = story.do('docker service rm web api', 2).world;
		expect(actionWordings(lastActionIn(view, sim.now)!, sim.now, 'en')).toContain('Just now: web and api were removed');
	});
});

it('ticks only the chosen node of a tie, and points out no other task than the one that the margin explains', () => {
	const story = Story.swarm(1, 2).do(create('web')).do('docker service scale -d web=6', 0);
	const tasksOf = (): TaskMark[] => viewOf(story).nodeRows.flatMap(({ tasks }) => tasks);
	for (let i = 0; i < 120 && tasksOf().filter(({ state }) => state === 'running').length < 6; i++) story.do('', 0.5);
	const { name, node, placement } = tasksOf().findLast(({ placement }) => placement?.choice?.kind === 'random')!;
	const machines = [node, ...['mgr1', 'wrk1', 'wrk2'].filter((one) => one !== node)];
	const question = { point: { at: 'node', service: 'web', targets: machines.map((one) => [one]) } } as Prediction;
	const reasons = { at: 'node' as const, task: name, choice: placement!.choice!, findings: [...placement!.nodes] };
	const margin = questionMargin(
		{ question, guess: 1, result: { came: [0, 1], reasons } },
		story.world.view,
		CLUSTER_TEXTS.en
	);
	expect(machines.map((one) => margin.pointers.get(one))).toMatchObject([
		{ isRight: true, hasTick: true },
		{ isRight: true, hasTick: false },
		{ isRight: false, hasTick: false }
	]);
	const layout = layoutOf(story, { inMargin: margin.task });
	expect(tasksIn(layout).flatMap(({ hasRing, task }) => (hasRing ? task.name : []))).toEqual([name]);
	expect(said(layout.rows).replace(name, '')).not.toMatch(/web\.\d/);
	expect(said(layoutOf(story).rows)).toContain('just started');
});

it('says that a service is pinned to an old image, and shows each image once', () => {
	const name = '127.0.0.1:5000/web:v1';
	const push = (image: string): string =>
		`docker pull ${image} && docker tag ${image} web:v1 && docker tag web:v1 ${name} && docker push ${name}`;
	const story = Story.swarm(1, 1).do('docker service create -d --name registry -p 5000:5000 registry:3');
	story.do(push('nginx'), 90).do(`docker service create -d --name web --replicas 2 ${name}`, 60);
	const chips = (): string[][] =>
		['mgr1', 'wrk1'].map((one) =>
			distinctImages(imagesView(story.world.view), one)
				.map(({ name, age }) => `${name} ${age ?? ''}`.trim())
				.sort()
		);
	function drawn(held: Partial<SceneOptions> = {}): { words: string; text: string; looks: string[] } {
		const view = withImages(viewOf(story), story.world.view);
		const texts = CLUSTER_TEXTS.en;
		const scene = sceneOf(view, { now: view.now, texts, ...about('web'), ...held });
		const layout = replicasLayout([scene], { width: 974, height: 316, texts })(scene);
		const card = layout.panel.services.find(({ band }) => band.name === 'web')!;
		return {
			words: said([card]),
			text: JSON.stringify(replicasText(view, 'en', held)),
			looks: card.cells.map(({ look }) => look)
		};
	}
	expect(chips()).toEqual([['web:v1'], ['web:v1']]);
	expect(JSON.stringify(drawn())).not.toContain('pinned');
	story.do(push('nginx:alpine'), 90).do('docker service update -d --env-add A=1 web', 60);
	expect(chips()).toEqual([['web old', 'web:v1 new'], ['web old']]);
	expect(drawn().words).toContain("pinned to the old image's digest");
	expect(drawn().text).toContain("web is pinned to the old image's digest");
	expect(drawn().looks).toEqual(['running', 'running']);
	for (const held of [{ isAsked: true }, { hidesDiagnosis: true }])
		expect(JSON.stringify(drawn(held))).not.toContain('pinned');
});
