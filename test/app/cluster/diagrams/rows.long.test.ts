// Lays out Replicas, Raft and Ingress for the gallery's cases. No label may overlap another, and no machine may move
// between the views.
import { describe, expect, it } from 'vitest';
import { ingressLayout } from '../../../../src/app/cluster/diagrams/ingress/ingress-layout.ts';
import { raftLayout } from '../../../../src/app/cluster/diagrams/raft/raft-layout.ts';
import { replicasLayout } from '../../../../src/app/cluster/diagrams/replicas/replicas-layout.ts';
import { sceneOf } from '../../../../src/app/cluster/diagrams/replicas/scene.ts';
import type { Frame } from '../../../../src/app/cluster/diagrams/rows/frame.ts';
import { LANGUAGES } from '../../../../src/core/locale/languages.ts';
import { ingressView } from '../../../../src/core/view/ingress/ingress.ts';
import { raftView } from '../../../../src/core/view/raft/raft.ts';
import { replicasView } from '../../../../src/core/view/replicas/replicas.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';
import { scriptsOf } from '../../../../src/languages/narration/raft-script.ts';
import { CASES, viewOf } from '../../../support/cases/cases.ts';
import { MANAGER_CASES } from '../../../support/cases/managers.ts';
import { ingressProblems } from './ingress-problems.ts';
import { raftProblems } from './raft-problems.ts';
import { layoutProblems } from './replicas-problems.ts';
import { Story as Swarm } from '../../../core/view/story.ts';

/** The stage at 1366 × 768, the same beside the editor, and a phone. */
const SPACES = [
	{ width: 974, height: 316, fills: true },
	{ width: 574, height: 316, fills: true },
	{ width: 390, height: 260 },
	{ width: 390, height: 180 }
];
const shapeOf = (): 'worker' => 'worker';
const clusters = new Map([...CASES, ...MANAGER_CASES].map((one) => [one.name, viewOf(one.build())]));
const placesIn = ({ rows }: Frame): string[] =>
	rows.map(({ node, x, y, width, height }) => [node.mark.machine, x, y, width, height].join());

describe.each(LANGUAGES)('in %s', (language) => {
	const texts = CLUSTER_TEXTS[language];

	it.each(SPACES)('nothing overlaps, and the machines stay in place at $width × $height', (space) => {
		const problems: string[] = [];
		let pictures = 0;
		for (const [name, cluster] of clusters) {
			const { now } = cluster;
			const options = { ...space, texts, now };
			const scene = sceneOf(replicasView(cluster, shapeOf), { now, texts });
			const replicas = replicasLayout([scene], options)(scene);
			const view = raftView(cluster, shapeOf);
			const raft = raftLayout(view, options);
			const details = [{ log: true }, { beliefs: true }, { log: true, beliefs: true }].map((extra) =>
				raftLayout(view, { ...options, ...extra })
			);
			const ingress = ingressLayout(ingressView(cluster, shapeOf), options);
			const found = [
				...layoutProblems(replicas),
				...ingressProblems(ingress),
				...[raft, ...details].flatMap(raftProblems)
			];
			problems.push(...new Set(found.map((problem) => `${name}: ${problem}`)));
			for (const { frame } of [raft, ingress]) expect.soft(placesIn(frame), name).toEqual(placesIn(replicas.frame));
			pictures += 3 + details.length;
		}
		console.log(`${pictures} pictures`);
		expect(pictures).toBeGreaterThan(100);
		expect(problems).toEqual([]);
	});

	it.each(SPACES)('each exchange keeps its request, its answers and its result at $width × $height', (space) => {
		let exchanges = 0;
		for (const { name } of MANAGER_CASES) {
			const cluster = clusters.get(name)!;
			for (const { script, bubbles } of raftLayout(raftView(cluster, shapeOf), { ...space, texts, now: cluster.now })
				.exchanges) {
				exchanges++;
				const after = <Own extends { column: number }>(all: Own[]): Own[] => all.filter(({ column }) => column > 0);
				expect.soft(after(bubbles), name).toHaveLength(after(script.lines).length);
			}
		}
		expect(exchanges).toBeGreaterThan(8);
	});
});

it.each([
	['quiet', []],
	['timers-running', []],
	['one-manager', ['mgr1: Your command', 'mgr1: Stores the change', 'mgr1: It takes effect at once']],
	[
		'updated-through-follower',
		[
			'mgr2: Passes your command on',
			'mgr1: Stores the change',
			'mgr2: Has a copy',
			'mgr3: Has a copy',
			'mgr1: 3 copies, 2 needed: done'
		]
	],
	['asked-follower', ['mgr2: Passes your command on', 'mgr1: Answers it']],
	[
		'promoted',
		[
			'wrk1: May I join?',
			'mgr1: Stores the change',
			'mgr2: Has a copy',
			'wrk1: Has a copy',
			'mgr1: 3 copies, 2 needed: done'
		]
	],
	[
		'bad-links',
		['mgr1: Your command', 'mgr1: Stores the change', 'mgr2: On its way', 'mgr1: 1 so far, 2 needed: not yet']
	]
])('tells the latest exchange of %s', (name, lines) => {
	const cluster = clusters.get(name)!;
	const scripts = scriptsOf(raftView(cluster, shapeOf), cluster.now, CLUSTER_TEXTS.en);
	expect(
		scripts.flatMap((script) => script.lines.map(({ machine, wordings }) => `${machine}: ${wordings[0]}`))
	).toEqual(lines);
});

it("doesn't count managers that have yet to reconnect after a split, and says so", () => {
	const cluster = clusters.get('just-repaired')!;
	const view = raftView(cluster, shapeOf);
	expect(view.quorum).toMatchObject({ reachable: 3, of: 5 });
	const { panel } = raftLayout(view, { ...SPACES[0]!, texts: CLUSTER_TEXTS.en, now: cluster.now });
	expect(panel.labels.map(({ text }) => text).join(' ')).toContain("mgr1 and mgr2 haven't reconnected");
});

it("names a change in plain words, and doesn't take the leader's bookkeeping for a command's", () => {
	const story = Swarm.swarm(3, 0).do('docker service create -d --name web nginx', 5);
	const titlesAfter = (line: string): string[] => {
		const { view } = story.do(line, 12).world;
		return scriptsOf(raftView(view, shapeOf), view.now, CLUSTER_TEXTS.en).map(({ titles }) => titles[0]!);
	};
	expect(titlesAfter('docker service scale -d web=3')).toEqual(['The change: scale to 3 replicas']);
	expect(titlesAfter('mgr3$ docker swarm leave --force').join()).not.toContain('leave');
	const { view } = story.world;
	const { panel } = raftLayout(raftView(view, shapeOf), { ...SPACES[0]!, texts: CLUSTER_TEXTS.en, now: view.now });
	expect(panel.labels.map(({ text }) => text).join(' ')).toContain('mgr3 has left, but is still on the list');
});

it('tells each side of a split on its own, and never lets a minority win', () => {
	const resultsOf = (name: string): string[] => {
		const cluster = clusters.get(name)!;
		return scriptsOf(raftView(cluster, shapeOf), cluster.now, CLUSTER_TEXTS.en).map(
			({ lines }) => lines.at(-1)!.wordings[0]!
		);
	};
	expect(resultsOf('even-split')).toEqual(['2 votes, but it needs 3', '2 votes, but it needs 3']);
	expect(resultsOf('leader-cut-off')).toContain("Only 1, 2 needed: it doesn't count");
	expect(resultsOf('seven-managers')).toEqual(['5 votes with its own: leader']);
});
