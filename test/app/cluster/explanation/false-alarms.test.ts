import { describe, expect, it } from 'vitest';
import { todoText } from '../../../../src/common/step-message.ts';
import { isRecovering } from '../../../../src/app/course/lesson/incident/recovering.ts';
import { isSignificant } from '../../../../src/app/simulation/session/event-log.ts';
import type { Session } from '../../../../src/app/simulation/session/session.svelte.ts';
import { LessonPlay } from '../../../../src/cli/lessons/play.ts';
import { solutionOf } from '../../../../src/core/lesson/lesson-types.ts';
import { appView } from '../../../../src/core/view/app/app.ts';
import { ingressView } from '../../../../src/core/view/ingress/ingress.ts';
import type { World } from '../../../../src/core/world/world.ts';
import { page } from '../../../../src/languages/en/page.ts';
import { Story } from '../../../core/view/story.ts';
import { watchScreen } from '../../../course/checkers/screen.ts';
import { COURSE, courseLesson } from '../../../course/course.ts';

function open(id: string): LessonPlay {
	const play = new LessonPlay(courseLesson(COURSE.files.find((file) => file.id === id && file.language === 'en')!));
	play.enter(0);
	play.until(() => false, 3000);
	return play;
}

/** Returns the numbers of failed requests in the Ingress and the App diagram. */
const failuresIn = ({ view }: World): number[] => [
	ingressView(view, () => 'worker').failures,
	appView(view).links.reduce((sum, { failed }) => sum + failed, 0)
];

describe('a failed health check', () => {
	const options = `--health-cmd 'test ! -e /bye' --health-interval 1s alpine sh -c 'trap "touch /bye" TERM; while :; do sleep 1; done'`;
	const service = `docker service create -d --name web ${options}`;
	it.each([
		[service, 'docker service update -d --force web', false],
		[service, 'docker service rm web', false],
		[`docker run -d --name web ${options}`, 'docker stop web', false],
		[service, 'docker exec $(docker ps -q) touch /bye', true]
	])("is only news if the container isn't stopping: %#", (start, line, isNews) => {
		const { world } = Story.swarm(1, 0).do(start, 15).do(line, 9);
		const failed = world.sim.trace.retained.filter((one) => one.type === 'health' && one.status === 'unhealthy');
		expect(failed.map(isSignificant)).toEqual([isNews]);
		expect(/failed its health check/.test(watchScreen(world)().line)).toBe(isNews);
	});
});

it('names the command of a line that is still running', () => {
	const command = Story.swarm(1, 0).do('cd /tmp && sleep 9', 1).world.view.commands[0]!;
	expect(todoText({ kind: 'running', command }, page.goals, undefined, String)).toBe(
		'`sleep` is still running on mgr1.'
	);
});

describe('polling', () => {
	const create = 'docker service create -d --name web -p 80:80';
	const poll = 'until curl -fs 127.0.0.1; do sleep 1; done';

	it("isn't reported while a start script waits for its services, or afterwards", () => {
		const play = open('ship-updates');
		const read = watchScreen(play.world);
		const lines = new Set<string>();
		play.world.sim.root.every(1000, () => void lines.add(read().line));
		play.attempt({ actions: [...solutionOf(play.lesson.steps[0]!)] });
		expect([...lines].filter((line) => line.includes('failed'))).toEqual([]);
		expect(failuresIn(play.world)).toEqual([0, 0]);
	});

	it("isn't counted once a new service has answered", () => {
		expect(failuresIn(Story.swarm(1, 0).do(`${create} nginx`, 0.2).do(poll).world)).toEqual([0, 0]);
	});

	it('is counted if it gives up, or if the service had been working', () => {
		const gaveUp = Story.swarm(1, 0).do(`${create} ngnix; for i in 1 2 3; do curl 127.0.0.1; sleep 1; done`);
		expect(failuresIn(gaveUp.world)).toEqual([3, 3]);
		const killed = Story.swarm(1, 0).do(`${create} nginx`).do('curl 127.0.0.1').do('fault kill task web.1', 1).do(poll);
		expect(failuresIn(killed.world)[0]).toBeGreaterThan(1);
	});
});

describe('visitors', () => {
	it("don't fail before the learner has deployed anything for them", () => {
		const play = open('ship-images');
		const read = watchScreen(play.world);
		expect(read().line).not.toContain('failed');
		expect([...read().strips.values(), ...failuresIn(play.world)]).toEqual([
			'Waiting for a service on this port',
			0,
			0
		]);
		expect(play.runner.snapshots().now.visitors).toMatchObject({ failing: true, failed: 6, why: 'closed' });
		play.attempt({ actions: [{ type: 'command', node: 'mgr1', text: 'docker service create -d -p 80:8080 nginx' }] });
		play.until(() => false, 2000);
		expect(read().strips.get('8080')).toMatch(/^Failing for [12]\ss: ([3-5]) of \1 requests failed$/);
	});

	it('fail at once if the learner sends them to a closed port', () => {
		const { world } = Story.swarm(1, 0).do('visitors 8080', 3);
		expect(watchScreen(world)().strips.get('8080')).toMatch(/^Failing/);
	});

	it("are only said to fail after an incident's fix while the diagram says so too", () => {
		const story = Story.swarm(1, 0).do('visitors 80', 3).do('docker service create -d -p 80:80 nginx', 0);
		const { view } = story.world;
		const facts = { present: { cluster: view }, presentLesson: { moments: { fixed: view.now } } };
		const read = watchScreen(story.world);
		const seen = new Set<string>();
		for (let i = 0; i < 40; i++) {
			story.do('true', 0.5);
			seen.add(`${read().strips.get('80')!.split(' ')[0]} ${isRecovering({ facts } as unknown as Session)}`);
		}
		expect([...seen]).toEqual(['Failing true', 'Working false']);
	});
});
