import { describe, expect, it } from 'vitest';
import { byName } from '../../../src/core/view/by-name.ts';
import { ingressText, describeRequest } from '../../../src/languages/narration/ingress-text.ts';
import { ingressView } from '../../../src/core/view/ingress/ingress.ts';
import { raftView } from '../../../src/core/view/raft/raft.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { replicasText } from '../../../src/languages/narration/replicas-text.ts';
import { raftText } from '../../../src/languages/narration/text-alternative.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { CASES, viewOf } from '../../support/cases/cases.ts';
import { Story } from '../../support/cases/story.ts';

const cluster = (name: string) => viewOf(CASES.find((one) => one.name === name)!.build());
const raft = (name: string) => raftView(cluster(name), () => 'manager');
const replicas = (name: string) => replicasView(cluster(name), () => 'worker');
const ingress = (name: string) => ingressView(cluster(name), () => 'worker');

describe('Raft', () => {
	it('names the sides of a partition in the order of their rows, and says which has a quorum', () => {
		const { partition, quorum, managers } = raft('partition');
		expect(partition!.sides.map(({ letter, isMajority, running }) => [letter, isMajority, running])).toEqual([
			['A', false, 1],
			['B', true, 2]
		]);
		expect(quorum).toMatchObject({ of: 3, needed: 2, reachable: 2, tolerates: 1, holds: true });
		expect(managers.map(({ machine, role, term }) => [machine, role, term])).toEqual([
			['mgr1', 'candidate', 7],
			['mgr2', 'follower', 5],
			['mgr3', 'leader', 5]
		]);
	});

	it("drops an expired message even if its arrival wasn't reported, as at 100× speed", () => {
		const view = cluster('partition');
		const sent = view.messages.filter(({ state }) => state === 'flying');
		const shown = (): number[] => raftView(view, () => 'manager').messages.map(({ id }) => id);
		expect(sent.length).toBeGreaterThan(0);
		expect(shown()).toEqual(expect.arrayContaining(sent.map(({ id }) => id)));
		view.now += 60_000;
		expect(shown()).toEqual([]);
	});

	it('shows what each manager believes, and where it differs from the leader', () => {
		const { beliefs } = raft('partition');
		expect(beliefs.map(({ machine, leader, readyNodes, can }) => [machine, leader, readyNodes, can.kind])).toEqual([
			['mgr1', '', 6, 'votes'],
			['mgr2', 'mgr3', 4, 'passes'],
			['mgr3', 'mgr3', 4, 'leads']
		]);
		expect(beliefs[0]!.differs).toEqual({ leader: true, nodes: true, services: true });
		expect(beliefs[1]!.differs).toMatchObject({ leader: false, nodes: false });
	});

	it('distinguishes committed from uncommitted entries for each manager', () => {
		const { log } = raft('partition');
		const last = log.rows.map((row) => [row.machine, row.cells.at(-1)?.label, row.cells.at(-1)?.state]);
		expect(last).toEqual([
			['mgr1', undefined, undefined],
			['mgr2', 'scale=6', 'open'],
			['mgr3', 'scale=6', 'committed']
		]);
		expect(log.indices).toHaveLength(5);
	});

	it('strikes an overwritten entry through for two seconds, then shows the one that took its place', () => {
		const view = cluster('overwritten');
		const cell = () => raftView(view, () => 'manager').log.rows[0]!.cells.find(({ index }) => index === 43);
		expect(cell()).toMatchObject({ label: 'scale=9', state: 'overwritten' });
		view.now += 2000;
		expect(cell()).toMatchObject({ label: 'leader', state: 'open' });
	});

	it('says that nothing can be changed when two of three managers are down', () => {
		const view = raft('lost-quorum');
		expect(view.quorum).toMatchObject({ needed: 2, reachable: 1, holds: false });
		expect(CLUSTER_TEXTS.en.raft.panel.state(view.quorum)[0]).toBe('1 reachable: too few, so no changes');
		expect(raftText(view, 'en').sentence).toBe(
			"There's no leader at the moment. mgr1 and mgr2 can't be reached, and the swarm can't be changed until at least 2 of its 3 managers are back."
		);
		expect(raftText(view, 'zh-CN').sentence).toContain('3 个管理节点中至少要有 2 个正常工作，才能修改集群');
	});

	it('a candidate votes for itself, and a vote of an older term is not shown', () => {
		expect(raft('partition').managers.map(({ votedFor }) => votedFor)).toEqual(['mgr1', 'mgr3', 'mgr3']);
	});

	it('has no managers before there is a swarm', () => {
		expect(raft('bare-machines').managers).toEqual([]);
	});
});

describe('replicas', () => {
	it('draws a replacement as a new task on its node, and keeps the failed task', () => {
		const { nodeRows, services } = replicas('leader-replaced');
		const named = nodeRows.flatMap(({ mark, tasks }) =>
			tasks.filter(({ slot }) => slot === 4).map(({ id, state }) => [mark.machine, state, id])
		);
		expect(named.map(([machine, state]) => [machine, state])).toEqual([
			['mgr1', 'failed'],
			['wrk3', 'running']
		]);
		expect(new Set(named.map(([, , id]) => id)).size).toBe(2);
		expect(services[0]).toMatchObject({ wanted: 5, running: 5 });
	});

	it('counts updated and changing slots of a rolling update, and brackets those in flight', () => {
		const { services, nodeRows } = replicas('rolling-update');
		const { slots, update } = services[0]!;
		expect(update).toMatchObject({ updated: 2, underWay: 2, image: 'nginx:1.27' });
		expect(slots.map(({ wantedVersion }) => wantedVersion)).toEqual(Array(6).fill('1.27'));
		expect(slots.map(({ version, underWay }) => `${version}${underWay ? ' under way' : ''}`)).toEqual([
			'1.27 under way',
			'1.26',
			'1.27',
			'1.27 under way',
			'1.26',
			'1.27'
		]);
		expect(nodeRows.flatMap(({ history }) => history).length).toBe(4);
		expect(CLUSTER_TEXTS.en.replicas.progress(update!, 6)).toBe('2 of 6 updated, 2 in progress');
	});

	it('does not call a scaled service a new version', () => {
		expect(replicas('partition').services[0]!.slots.every(({ version }) => version === '')).toBe(true);
	});

	it('shows the state of a task on a lost node as unknown', () => {
		const lost = replicas('every-state').nodeRows.find(({ mark }) => mark.machine === 'wrk4')!;
		expect(lost.tasks.filter(({ state }) => state === 'lost').length).toBeGreaterThan(0);
		expect(lost.tasks.some(({ state }) => state === 'running')).toBe(false);
	});

	it('keeps pending tasks and missing slots visible', () => {
		const { waiting } = replicas('every-state');
		expect(waiting.find(({ state }) => state === 'pending')?.err).toMatch(/no suitable node/);
		expect(waiting.some(({ state }) => state === 'missing')).toBe(true);
	});

	it('gives machines outside a swarm rows of their own', () => {
		expect(replicas('bare-machines').nodeRows.map(({ mark }) => [mark.machine, mark.state])).toEqual([
			['pi6', 'none'],
			['pi1', 'none']
		]);
	});
});

describe('ingress', () => {
	it('opens the port on every node, also where no task runs', () => {
		const { nodes } = ingress('ingress-flight').ports[0]!;
		expect(nodes.map(({ state }) => state)).toEqual(Array(6).fill('open'));
		expect(nodes[0]!.tasks).toEqual([]);
	});

	it('follows a request hop by hop, and points out that it crossed the routing mesh', () => {
		const flight = ingress('ingress-flight').flight!;
		expect(flight.path.map(({ to }) => to?.name)).toEqual(['mgr1', 'web-fe.4']);
		expect(flight.isWaiting).toBe(true);
		const answered = ingress('ingress-answered').flight!;
		expect(describeRequest(answered, 'en').headline).toBe(
			'web-fe.4 on wrk3 answered your request to mgr1:8080 through the routing mesh.'
		);
		expect(describeRequest(answered, 'zh-CN').headline).toBe(
			'你访问 mgr1:8080，路由网格把请求转给了 wrk3 上的 web-fe.4。'
		);
	});

	it('says which task was next in the rotation', () => {
		expect(describeRequest(ingress('ingress-flight').flight!, 'en').details[0]).toContain(
			'on mgr1 picked web-fe.4 (4 of 5 in its rotation)'
		);
	});

	it('says why a request failed', () => {
		expect(describeRequest(ingress('refused').flight!, 'en').headline).toBe(
			'Your connection to mgr3:9090 failed because port 9090 was closed on mgr3.'
		);
		expect(describeRequest(ingress('timed-out').flight!, 'en').headline).toBe('Your connection to wrk2:8080 failed.');
	});

	it('in host mode the port is open only where a task is', () => {
		expect(ingress('host-mode').ports[0]!.nodes.map(({ state }) => state)).toEqual([
			'host-elsewhere',
			'host',
			'host-elsewhere',
			'host'
		]);
	});

	it('draws the full path of a selected request', () => {
		const { key } = ingress('ingress-flight').last.find(({ n }) => n === 2)!;
		const view = ingressView(cluster('ingress-flight'), () => 'worker', key);
		expect(view.flight!.n).toBe(2);
		expect(view.stages.at(-1)!.stops.find(({ isChosen }) => isChosen)?.name).toBe('web-fe.2');
	});
});

describe('texts', () => {
	it('sort names in natural order', () => {
		expect(['mgr10', 'mgr2', 'mgr1', 'a'].sort(byName)).toEqual(['a', 'mgr1', 'mgr2', 'mgr10']);
	});

	it('only name the first of many machines', () => {
		const story = new Story(3, 22).at(1000).form('mgr1');
		for (const name of story.workers) story.setNode(name, { availability: 'drain' }, ['mgr1']);
		const view = replicasView(viewOf({ events: story.events, now: 9000 }), () => 'worker');
		expect(replicasText(view, 'en').sentence).toContain(
			'wrk1, wrk2, wrk3, wrk4 and 18 more are drained, so no tasks run there.'
		);
		expect(replicasText(view, 'zh-CN').sentence).toContain(
			'wrk1、wrk2、wrk3、wrk4 等 22 台机器都处于 Drain 状态，不运行任何任务。'
		);
	});

	it('are complete in both languages for every case', () => {
		let said = 0;
		for (const one of CASES) {
			const view = viewOf(one.build());
			const alternatives = (['en', 'zh-CN'] as const).map((language) => [
				raftText(
					raftView(view, () => 'manager'),
					language
				),
				replicasText(
					replicasView(view, () => 'worker'),
					language
				),
				ingressText(
					ingressView(view, () => 'worker'),
					language
				)
			]);
			for (const [i, english] of alternatives[0]!.entries()) {
				const chinese = alternatives[1]![i]!;
				for (const alternative of [english, chinese]) {
					const text = JSON.stringify(alternative);
					expect(text, one.name).not.toMatch(/undefined|NaN|\[object/);
					said++;
				}
				expect(chinese.sentence).toMatch(/[\u4e00-\u9fff]/);
				expect(english.sentence).not.toMatch(/[\u4e00-\u9fff]/);
				expect(chinese.tables.map(({ rows }) => rows.map(({ key }) => key))).toEqual(
					english.tables.map(({ rows }) => rows.map(({ key }) => key))
				);
			}
		}
		console.log(`${said} text alternatives of ${CASES.length} cases`);
		expect(said).toBeGreaterThan(50);
	});
});
