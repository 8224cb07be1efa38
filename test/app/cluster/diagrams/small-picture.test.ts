// The picture above the text on a phone has what the puzzles' questions and hints refer to.
import { describe, expect, it } from 'vitest';
import { ingressLayout } from '../../../../src/app/cluster/diagrams/ingress/ingress-layout.ts';
import { marginWidth } from '../../../../src/app/cluster/diagrams/play/margin-layout.ts';
import { raftLayout } from '../../../../src/app/cluster/diagrams/raft/raft-layout.ts';
import { rowOf } from '../../../../src/app/cluster/diagrams/rows/frame.ts';
import { LANGUAGES } from '../../../../src/core/locale/languages.ts';
import { ingressView } from '../../../../src/core/view/ingress/ingress.ts';
import { raftView } from '../../../../src/core/view/raft/raft.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';
import { Story } from '../../../core/view/story.ts';
import { ingressProblems } from './ingress-problems.ts';
import { raftProblems } from './raft-problems.ts';

const shapeOf = (): 'worker' => 'worker';
const textsOf = (labels: readonly { text: string }[]): string[] => labels.map(({ text }) => text);

const mesh = Story.swarm(1, 2)
	.do('docker service create -d --name web --replicas 2 -p 8080:80 --constraint node.role==worker nginx')
	.do('curl wrk1:8080', 1);
const asked = ingressView(mesh.world.view, shapeOf);
mesh
	.do('wrk2$ ufw allow 22,2377,4789,7946,8080/tcp && ufw allow 7946/udp && ufw --force enable', 2)
	.do('for i in 1 2 3 4; do curl -m 2 mgr1:8080; done', 6);
const managers = Story.swarm(3, 0).do('docker service create -d --name web --replicas 9 nginx');

describe.each(LANGUAGES)('in %s', (language) => {
	const space = { width: 390, height: 176, fills: true, texts: CLUSTER_TEXTS[language] };
	const aside = marginWidth(space.width);

	it('names the replicas as a question does', () => {
		const layout = ingressLayout(asked, { ...space, aside, canSend: true });
		const names = layout.stops.filter(({ kind }) => kind === 'tasks').flatMap(({ labels }) => textsOf(labels));
		expect(names.sort()).toEqual(['web.1', 'web.2']);
		expect(ingressProblems(layout)).toEqual([]);
	});

	it('names the port that a firewall blocks, beside the failed requests', () => {
		const layout = ingressLayout(ingressView(mesh.world.view, shapeOf), { ...space, reserved: 48, canSend: true });
		expect(textsOf([...layout.panel.labels, ...layout.labels]).join()).toContain('4789/udp');
		expect(layout.panel.outcome.some(({ tone }) => tone === 'bad')).toBe(true);
		expect(ingressProblems(layout)).toEqual([]);
	});

	it('says who leads during a question, and shows what a number counts', () => {
		const { view, sim } = managers.world;
		const layout = raftLayout(raftView(view, shapeOf), { ...space, height: 146, aside, now: sim.now, isAsked: true });
		const row = rowOf(layout.frame, view.leader()!.machine)!;
		const inRow = layout.labels.filter(({ y }) => y > row.y && y < row.y + row.height);
		expect(space.texts.machine.leader).toContain(inRow[0]?.text);
		expect(textsOf(layout.tasks.labels)).toEqual(['×3', '×3', '×3']);
		expect(layout.tasks.boxes).toHaveLength(3);
		expect(raftProblems(layout)).toEqual([]);
	});
});
