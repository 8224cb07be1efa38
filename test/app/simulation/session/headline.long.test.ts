import { expect, test } from 'vitest';
import { EventExplainer as Told } from '../../../../src/app/cluster/explanation/event-explainer.ts';
import { Headline, headlineAt } from '../../../../src/app/simulation/session/headline.ts';
import { LessonPlay } from '../../../../src/cli/lessons/play.ts';
import type { World } from '../../../../src/core/world/world.ts';
import { findLessons, readLesson } from '../../../../src/site/find-lessons.ts';
import { Story } from '../../../core/view/story.ts';

/** Returns the page's one-line explanation of the latest event, and checks that it's the same live and in the history view. */
function lineOf({ world }: { world: World }): string {
	const past = new Told(world.sim.trace.retained);
	const live = new Headline();
	for (const event of past.events) live.apply(event, past);
	expect(headlineAt(past.events).event).toBe(live.event);
	const { text, causes } = past.explain(live.event!, 'en');
	return [text, ...causes.map((cause) => cause.text)].join(' because ');
}

const withWeb = (): Story => Story.swarm(1, 2).do('docker service create -d --name web --replicas 3 -p 80:80 nginx');

test("a paused update and a rollback stay in the explanation line while tasks change, until the learner's next change", () => {
	const story = withWeb().do('docker service update -d --image nginx:nosuch web', 60);
	expect(lineOf(story)).toMatch(/^The update of web was paused because \w+ rejected web\.\d/);
	story.do('docker service rollback -d web', 1).do('docker service ps web', 60);
	expect(lineOf(story)).toMatch(/^web was rolled back to its previous settings/);
	expect(lineOf(story.do('curl mgr1'))).toMatch(/answered/);
});

test('a failed health check stays with its output, until the check passes', () => {
	const story = withWeb();
	story.do('docker service create -d --name api --health-cmd "echo not ready; exit 1" --health-interval 1s nginx');
	for (let i = 0; i < 10; i++)
		expect(lineOf(story.do('docker service ls', 1.3))).toMatch(/^api\.1 .*health check.*not ready/);
	expect(lineOf(story.do('docker service update -d --health-cmd true api'))).toMatch(/^api\.1 is running/);
});

test('a failed --force-new-cluster stays in the explanation line', () => {
	const story = Story.swarm(1, 0).do('docker swarm init --force-new-cluster --advertise-addr nope', 15);
	expect(lineOf(story)).toMatch(/--force-new-cluster.* failed on mgr1/);
});

test.each([
	['ship-secrets', 'rotate', /login/],
	['ship-updates', 'rollback', /rolled back/],
	['deep-dive-backup', 'force', /^mgr2 is back in the swarm because .*--force-new-cluster/]
])('%s, %s: the explanation line settles on %s', (id, last, expected) => {
	const { files, course } = findLessons([`lessons/${id}`]);
	const play = new LessonPlay(readLesson(files[0]!, course));
	const lines: string[] = [];
	for (const [index, step] of play.lesson.steps.entries()) {
		play.enter(index);
		for (const action of step.solutions[0]?.actions ?? []) {
			play.attempt({ actions: [action] });
			if (step.id === last) lines.push(lineOf(play));
		}
		play.untilDone();
		if (step.id === last) break;
	}
	expect([...lines, lineOf(play)].join('\n')).toMatch(expected);
});
