// What Raft and the shared rows say, in simulated situations in which they used to mislead.
import { describe, expect, it } from 'vitest';
import { nodeStyle } from '../../../../src/app/cluster/diagrams/glyphs/node-style.ts';
import {
	raftLayout,
	type RaftLayout,
	type RaftOptions
} from '../../../../src/app/cluster/diagrams/raft/raft-layout.ts';
import { rowOf } from '../../../../src/app/cluster/diagrams/rows/frame.ts';
import { subtitlesOf } from '../../../../src/app/cluster/diagrams/rows/row-head.ts';
import { ClusterView } from '../../../../src/core/view/cluster.ts';
import { lastActionIn } from '../../../../src/core/view/last-action.ts';
import { veiledView } from '../../../../src/core/view/perspectives/veiled-view.ts';
import { raftView, type RaftViewModel } from '../../../../src/core/view/raft/raft.ts';
import { sideIndexOf } from '../../../../src/core/view/sides.ts';
import { NO_SUBJECT } from '../../../../src/core/view/subject.ts';
import { actionWordings } from '../../../../src/languages/narration/action-text.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';
import { raftText } from '../../../../src/languages/narration/text-alternative.ts';
import { Story } from '../../../core/view/story.ts';
import { raftProblems } from './raft-problems.ts';

const texts = CLUSTER_TEXTS.en;
const viewOf = ({ world }: Story): RaftViewModel => raftView(world.view, () => 'worker');
const layoutOf = (story: Story, options: Partial<RaftOptions> = {}): RaftLayout =>
	raftLayout(viewOf(story), { width: 974, height: 316, fills: true, texts, now: story.world.sim.now, ...options });
const wordsOf = ({ panel, timers, labels, exchanges }: RaftLayout): string =>
	[
		...panel.labels,
		...timers.labels,
		...labels,
		...exchanges.flatMap(({ bubbles }) => bubbles.map(({ label }) => label))
	]
		.map(({ text }) => text)
		.join(' ');

describe('the last action', () => {
	function said({ world: { view, sim } }: Story, hidesWhy = false): string | undefined {
		const action = lastActionIn(view, sim.now);
		return action && actionWordings(action, sim.now, 'en', hidesWhy)[0];
	}

	it('is named with its age, and moves no row', () => {
		const story = Story.swarm(3, 1);
		const placesOf = (): number[] => layoutOf(story).frame.rows.map(({ y }) => y);
		const before = placesOf();
		expect(said(story)).toBeUndefined();
		story.do('docker service create -d --name web --replicas 7 nginx').do('docker service scale -d web=2', 2);
		expect(said(story)).toBe('Just now: web was scaled from 7 to 2 replicas');
		expect(said(story.do('docker service ls', 25))).toBe('20 seconds ago: web was scaled from 7 to 2 replicas');
		expect(said(story.do('fault power off mgr2').do('fault power on mgr2', 70))).toBe(
			'1 minute ago: You turned mgr2 back on'
		);
		expect(said(story.do('fault partition mgr3').do('fault heal', 1))).toBe('Just now: You repaired the network');
		expect(placesOf()).toEqual(before);
	});

	it('is a machine leaving or joining', () => {
		const story = Story.swarm(1, 2).do('docker service create -d --name web nginx');
		expect(said(story.do('wrk2$ docker swarm leave', 15))).toMatch(/^10 seconds ago: wrk2 left/);
		expect(said(story.do('wrk2$ docker swarm join --token {{worker-token}} mgr1:2377', 5))).toMatch(
			/^Just now: wrk2 joined/
		);
	});

	it.each(['fault power off wrk1', 'docker service create -d --name web nginx'])("is never a setup's `%s`", (line) => {
		const { sim } = Story.swarm(1, 1).do(line).world;
		const isNamed = (isSetup: boolean): boolean => {
			const view = new ClusterView();
			for (const event of sim.trace.retained)
				view.apply(isSetup && ['command', 'fault'].includes(event.type) ? { ...event, isHistory: true } : event);
			return lastActionIn(view, sim.now) !== undefined;
		};
		expect([isNamed(false), isNamed(true)]).toEqual([true, false]);
	});

	it('is a command that hangs without a quorum', () => {
		const story = Story.swarm(3, 0).do('docker service create -d --name web nginx');
		story.do('fault partition mgr1', 1).do('docker service scale -d web=2', 5);
		expect(said(story)).toContain("mgr1, and it's still waiting for a leader");
		expect(said(story, true)).toBe('Just now: Your command on mgr1 is still waiting');
	});
});

it('gives each state of a machine its own look and words', () => {
	const story = Story.swarm(3, 4).do('fault power off wrk1', 1).do('fault stop wrk2', 1).do('fault partition wrk3', 40);
	const looks = viewOf(story)
		.replicas.nodeRows.slice(3)
		.map((row) => [nodeStyle(row.mark), subtitlesOf(row, texts)[0]!.text]);
	expect(looks).toEqual([
		['off', 'no power'],
		['stopped', 'stopped'],
		['usual', 'on, but cut off'],
		['usual', 'worker']
	]);
});

it('never shows two real leaders in a split, or a timer that has stopped', () => {
	const story = Story.swarm(3, 0).do('fault partition mgr1', 0.5);
	let stranded = 0;
	for (let second = 0; second < 60; second++) {
		const { managers } = viewOf(story.do('true', 1));
		const words = wordsOf(layoutOf(story));
		const [old] = managers;
		expect(old!.mark.isStranded === true).toBe(old!.role === 'leader');
		expect(managers.slice(1).some(({ mark }) => mark.isStranded)).toBe(false);
		if (old!.role === 'leader') expect(words).toContain("heartbeats don't get across");
		if (old!.role === 'leader') stranded++;
		for (const { timer } of managers)
			if (timer) expect(timer.from + timer.ms).toBeGreaterThan(story.world.sim.now - 1000);
		const hasLeader = managers.slice(1).some(({ role }) => role === 'leader');
		const { sentence, tables } = raftText(viewOf(story), 'en');
		expect(sentence.includes('can still change')).toBe(hasLeader);
		const timers = tables.find(({ caption }) => caption === 'Election timers')!.rows.map(({ cells }) => cells[0]);
		expect(timers).toEqual(expect.arrayContaining(managers.flatMap(({ machine, timer }) => (timer ? machine : []))));
	}
	expect(stranded).toBeGreaterThan(3);
});

it('calls the sides the same in the choices, on the line, in the panel and in the text', () => {
	const groups = [['mgr2'], ['mgr3', 'mgr1'], []];
	const story = Story.swarm(3, 0).do('fault partition mgr2 | mgr1 mgr3');
	const { frame, panel } = layoutOf(story);
	expect(groups.slice(0, 2).map((own) => sideIndexOf(own, groups, ['mgr1', 'mgr2', 'mgr3']))).toEqual([1, 0]);
	expect(frame.splits[0]!.label.text).toContain('side A ↑, side B ↓');
	expect(panel.labels.map(({ text }) => text).join(' ')).toMatch(/Side A: 2 managers.*Side B: 1 manager/);
	expect(panel.managers.map(({ mark }) => mark.machine)).toEqual(frame.rows.map(({ node }) => node.mark.machine));
	expect(raftText(viewOf(story), 'en').sentence).toContain('Side B (mgr2)');
});

it("drops a minority's lost election once the network is repaired", () => {
	const story = Story.swarm(5, 0).do('fault partition mgr4 mgr5', 60).do('fault heal', 0.1);
	for (let second = 0; second < 60; second++) {
		const { exchanges, leader } = viewOf(story.do('true', 1));
		if (leader) expect(exchanges.filter((one) => one.type === 'election' && !one.isWon)).toEqual([]);
	}
});

it('says what is missing without a quorum, and not what you could lose', () => {
	const words = wordsOf(layoutOf(Story.swarm(3, 0).do('fault power off mgr2', 1).do('fault power off mgr3')));
	expect(words).toContain('1 manager must come back');
	expect(words).not.toContain('can lose');
});

it.each([
	[2, 'true'],
	[3, 'docker node update --label-add a=b mgr1'],
	[3, 'fault power off mgr1'],
	[4, 'fault partition mgr1 mgr2']
])('draws no conclusion about %i managers after `%s` while a question is open', (managers, line) => {
	const story = Story.swarm(managers, 0).do(line, 45);
	const conclusion = /lose|need|enough|too few|majority|minority|changes|quorum/i;
	const allOf = (isAsked: boolean): string[] => [
		wordsOf(layoutOf(story, { isAsked })),
		wordsOf(layoutOf(story, { isAsked, beliefs: true })),
		JSON.stringify(raftText(viewOf(story), 'en', story.world.sim.now, isAsked))
	];
	for (const text of allOf(false)) expect(text).toMatch(conclusion);
	for (const text of allOf(true)) expect(text).not.toMatch(conclusion);
});

it("shows the zones, and keeps the subject's tasks first, named and inside their rows", () => {
	const story = Story.swarm(5, 4);
	for (const [i, name] of [...story.world.view.machines.keys()].entries())
		story.do(`docker node update --label-add zone=${'ab'[i % 2]} ${name}`, 1);
	story.do('docker service create -d --name web --replicas 24 nginx', 5);
	story.do('docker service create -d --name db --replicas 2 --constraint node.labels.zone==b nginx');
	const layout = layoutOf(story, { subject: { ...NO_SUBJECT, services: ['db'] } });
	const { boxes, labels } = layout.tasks;
	expect(raftProblems(layout)).toEqual([]);
	expect(labels.filter(({ text }) => text.startsWith('zone='))).toHaveLength(9);
	expect(boxes).toHaveLength(26);
	for (const { task, x, y, height, labels: names } of boxes) {
		const row = rowOf(layout.frame, task.node)!;
		expect(Math.min(y - row.y, row.y + row.height - y - height)).toBeGreaterThan(1);
		if (task.service === 'db') expect([x, names.length]).toEqual([Math.min(...boxes.map((box) => box.x)), 1]);
	}
});

it("marks a change's entry in each manager's log", () => {
	const { log } = layoutOf(Story.swarm(3, 1).do('mgr2$ docker node update --label-add disk=ssd wrk1', 3), {
		log: true
	});
	expect(log!.entries.filter(({ isNew }) => isNew).map(({ machine }) => machine)).toEqual(['mgr1', 'mgr2', 'mgr3']);
	expect(log!.labels.filter(({ text }) => text.includes('new'))).toHaveLength(1);
});

it("doesn't point at the machine with a blocked port while the diagnosis is withheld", () => {
	const story = Story.swarm(1, 2);
	const textOf = (isVeiled: boolean): string =>
		JSON.stringify(
			raftText(
				raftView(veiledView(story.world.view, isVeiled), () => 'worker'),
				'en'
			)
		);
	story.do('fault block wrk1 4789', 1);
	expect(textOf(false)).toContain('port blocked');
	expect(textOf(true)).not.toContain('port blocked');
	story.do('fault power off wrk2', 1);
	expect(textOf(true)).toContain('no power');
});

describe('the panel and the text version', () => {
	it('explain a candidate after a repair, its old copies, and terms', () => {
		const story = Story.swarm(3, 0).do('docker service create -d --name web --replicas 3 nginx', 20);
		story.do('fault partition mgr3', 60).do('fault heal', 1);
		const words = wordsOf(layoutOf(story));
		for (const said of [words, raftText(viewOf(story), 'en').sentence])
			expect(said).toContain("mgr3 hasn't reconnected to the leader yet, so it keeps asking for votes.");
		expect(words).toContain('Striped tasks are old copies');
		expect(words).toContain('Each election starts a new term.');
		expect(wordsOf(layoutOf(story, { isAsked: true }))).not.toMatch(/keeps asking|new term/);
	});

	it('say that a manager that has left still counts', () => {
		const story = Story.swarm(3, 0).do('mgr3$ docker swarm leave --force', 30);
		for (const said of [wordsOf(layoutOf(story)), raftText(viewOf(story), 'en').sentence])
			expect(said).toContain('mgr3 has left, but is still on the list of managers.');
	});
});

it.each(['fault power off leader', 'docker service create -d --name web nginx'])(
	'draws large bubbles after `%s`, which stay in place from the request to the result',
	(line) => {
		const story = Story.swarm(5, 0);
		const leader = viewOf(story).managers.find(({ role }) => role === 'leader')!.machine;
		const { sim } = story.do(line.replace('leader', leader), 0).world;
		const places = new Map<string, string>();
		const end = sim.now + 25_000;
		while (sim.now < end && sim.step()) {
			const [{ script, bubbles } = { script: undefined, bubbles: [] }] = layoutOf(story, { width: 1100 }).exchanges;
			for (const { key, x, label } of bubbles) {
				const [name, place] = [`${script!.key}: ${key}`, `${x} ${label.font.px}`];
				expect(label.font.px).toBeGreaterThanOrEqual(13);
				expect(places.get(name) ?? place, name).toBe(place);
				places.set(name, place);
			}
			if (bubbles.some(({ look }) => look === 'won') && script!.at! >= end - 25_000) break;
		}
		expect(places.size).toBeGreaterThan(4);
	}
);
