import { expect, it } from 'vitest';
import type { ClusterView } from '../../../src/core/view/cluster.ts';
import { incidentView } from '../../../src/core/view/perspectives/incident-view.ts';
import { raftView } from '../../../src/core/view/raft/raft.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { replicasText } from '../../../src/languages/narration/replicas-text.ts';
import { raftText } from '../../../src/languages/narration/text-alternative.ts';
import { Story } from './story.ts';

const shapeOf = (): 'worker' => 'worker';
const texts = (view: ClusterView): string =>
	JSON.stringify([replicasText(replicasView(view, shapeOf), 'en'), raftText(raftView(view, shapeOf), 'en')]);

it("the diagrams name autolock, an update's pace and a log driver, except in an incident", () => {
	const story = Story.swarm(1, 0).do('docker service create -d --name web nginx:alpine', 10);
	const settings = [/Autolock is on/, /updates 2 tasks at a time, 10\ss apart/, /log driver local/];
	const shown = (view: ClusterView): boolean[] => settings.map((setting) => setting.test(texts(view)));
	expect(shown(story.world.view)).toEqual([false, false, false]);
	story.do('docker swarm update --autolock', 5);
	story.do('docker service update -d --update-parallelism 2 --update-delay 10s --log-driver local web', 60);
	expect(shown(story.world.view)).toEqual([true, true, true]);
	expect(shown(incidentView(story.world.view))).toEqual([false, false, false]);
});
