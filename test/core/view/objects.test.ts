// Tests that the explanation line reports networks, secrets, configs and volumes that are created or removed, and names
// the command.
import { expect, test } from 'vitest';
import { isSignificant } from '../../../src/app/cluster/explanation/event-explainer.ts';
import { Story } from './story.ts';

/** Returns the explanations that are shown without the learner selecting an event. */
function told(story: Story, since: number): string[] {
	const lines = story.lines();
	return story.world.sim.trace.retained
		.map((event, i) => ({ event, line: lines[i]! }))
		.slice(since)
		.filter(({ event }) => isSignificant(event))
		.map(({ line }) => line);
}

test.each([
	['docker network create -d overlay backend', 'docker network rm backend', 'The backend network was', ''],
	['docker network create backend', 'docker network rm backend', 'The backend network was', ' on mgr1'],
	['echo x | docker secret create password -', 'docker secret rm password', 'The password secret was', ''],
	['echo x | docker config create settings -', 'docker config rm settings', 'The settings config was', ''],
	['docker volume create data', 'docker volume rm data', 'The data volume was', ' on mgr1']
])('%s', (create, remove, start, on) => {
	const story = Story.swarm(3, 0);
	const since = story.world.sim.trace.retained.length;
	story.do(create, 5).do(remove, 5);
	expect(told(story, since)).toEqual([
		`${start} created${on} because you ran ${create} on mgr1`,
		`${start} removed${on} because you ran ${remove} on mgr1`
	]);
});

test("a swarm's built-in networks aren't announced", () => {
	const story = Story.swarm(1, 0, false).do('docker swarm init', 10);
	expect(told(story, 0).filter((line) => line.includes('network'))).toEqual([]);
});
