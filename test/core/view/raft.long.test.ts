import { expect, it } from 'vitest';
import { raftLayout } from '../../../src/app/cluster/diagrams/raft/raft-layout.ts';
import { raftView, type RaftViewModel } from '../../../src/core/view/raft/raft.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { raftText } from '../../../src/languages/narration/text-alternative.ts';
import { Story } from './story.ts';

const viewOf = ({ world }: Story): RaftViewModel => raftView(world.view, () => 'manager');

it('keeps a forwarded request in view, until something breaks', () => {
	const story = Story.swarm(3, 1).do('docker service create -d --name one nginx:alpine');
	expect(viewOf(story).forwarded).toBeUndefined();
	story.do('mgr3$ docker service create -d --name two nginx:alpine', 300);
	expect(viewOf(story).forwarded).toEqual({ from: 'mgr3', to: 'mgr1' });
	expect(raftText(viewOf(story), 'en').sentence).toContain('mgr3 forwarded a request to mgr1');
	expect(viewOf(story.do('fault power off mgr1')).forwarded).toBeUndefined();
});

it("says so if Raft's messages are dropped", () => {
	const view = viewOf(Story.swarm(3, 0).do('fault drop raft 97%', 1));
	const { panel } = raftLayout(view, { width: 974, height: 316, texts: CLUSTER_TEXTS.en, now: view.now, fills: true });
	expect(panel.labels.map(({ text }) => text).join(' ')).toContain('losing 97% of');
	expect(raftText(view, 'en').sentence).toContain('97% of');
});
