import { expect, it } from 'vitest';
import { raftView } from '../../../src/core/view/raft/raft.ts';
import { Story } from './story.ts';

it("a manager's disk gives the secrets away until that manager has seen autolock, and a worker's never does", () => {
	const story = Story.swarm(3, 1).do('echo tea | docker secret create password -', 2);
	const disks = (): string[] =>
		raftView(story.world.view, () => 'manager').disks.map(({ kind, secrets }) => [kind, ...secrets].join(' '));
	expect(disks()).toEqual(['open password', 'open password', 'open password', 'worker']);

	story.do('fault stop mgr3', 1).do('docker swarm update --autolock', 20);
	expect(disks()).toEqual(['locked', 'locked', 'open password', 'worker']);

	story.do('fault start mgr3').do('mgr2$ service docker restart');
	expect(disks()).toEqual(['locked', 'locked', 'locked', 'worker']);
});
