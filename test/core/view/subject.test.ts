// Tests what the picture is about: the step's subject, and how it follows the learner.
import { describe, expect, it } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { testLesson } from '../../../src/cli/lessons/test.ts';
import type { Action } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { awaitsAttempt, stepSubject } from '../../../src/core/lesson/run/step-picture.ts';
import { standingOf } from '../../../src/core/view/lifetime.ts';
import { NO_SUBJECT, subjectIn, type SelectedService, type Subject } from '../../../src/core/view/subject.ts';

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```\n'].join('\n');
const goal = (that: string): string => fence('check', 'goal: G', `that: "${that}"`);
const lesson = parseLesson(
	[
		'---\nformat: 1\ntitle: T\nsummary: S\ncluster: { managers: 1, workers: 1 }\n---',
		'## A {#a}',
		fence(
			'console',
			'mgr1$ docker service create --name web -p 8080:80 nginx',
			'mgr1$ docker service create --name=api -p published=9000,target=80 nginx'
		),
		goal("converged('api') && converged('web')"),
		'## B {#b}',
		fence('fault', 'power off wrk1'),
		goal("serves('web', 8080) && services.web.desired == 2"),
		goal('answers(8081)'),
		fence('solution', 'mgr1$ docker service scale web=2 api=2'),
		'## C {#c subject="api 80 wrk1"}',
		goal('services.web.desired == 3'),
		fence('console', 'mgr1$ docker service scale web=3')
	].join('\n'),
	'own',
	'en',
	'own.md',
	{ chapter: '' }
);

it('comes from the goals and the cards, or from the heading, but never from a hidden solution', () => {
	expect(lesson.steps.map(({ subject }) => subject)).toEqual([
		{ services: ['api', 'web'], ports: [8080, 9000], machines: [] },
		{ services: ['web'], ports: [8080, 8081], machines: ['wrk1'] },
		{ services: ['api'], ports: [80], machines: ['wrk1'] }
	]);
});

it("`lesson test` warns about a name that isn't a service or a machine", () => {
	const step = {
		...lesson.steps[0]!,
		subject: { ...NO_SUBJECT, services: ['wbe', 'api'] },
		isSubjectNamed: true as const
	};
	const { warnings } = testLesson({ ...lesson, steps: [step] }, { seeds: 0 });
	expect(warnings.filter((text) => text.includes('`subject`'))).toEqual([expect.stringContaining('`wbe`')]);
});

describe('in a step about web', () => {
	function after(...lines: string[]): LessonPlay {
		const play = new LessonPlay(lesson);
		play.enter(0);
		play.attempt(lesson.steps[0]!.solutions[0]!);
		play.enter(1);
		play.attempt({ actions: lines.map((text): Action => ({ type: 'command', node: 'mgr1', text })) });
		return play;
	}
	const subjectOf = ({ world, runner }: LessonPlay, selected?: SelectedService): Subject =>
		subjectIn(world.view, stepSubject(runner.step, runner.state.steps[runner.state.current]), selected);
	const SCALE_API = 'docker service scale api=2';

	it.each<[string[], Partial<Subject>]>([
		[[], { services: ['web'], ports: [8080, 8081] }],
		[['docker service scale web=2'], { services: ['web'], ports: [8081, 8080] }],
		[['docker service ps api'], { services: ['web'] }],
		[[SCALE_API], { services: ['api'], ports: [9000] }],
		[[SCALE_API, 'docker node update --label-add a=b mgr1'], { services: ['api'], machines: ['mgr1', 'wrk1'] }],
		[[SCALE_API, 'docker service scale web=3'], { services: ['web'], ports: [8080, 8081] }],
		[['docker service rm api'], { services: ['web'] }],
		[['curl mgr1:9000'], { services: ['web'], ports: [9000, 8080, 8081] }],
		[['fault kill task api.1'], { services: ['api'] }]
	])('after %j, it is %j', (lines, subject) => expect(subjectOf(after(...lines))).toMatchObject(subject));

	it('follows a selection, until the next change or step', () => {
		const play = after();
		const selected = { name: 'api', after: play.world.sim.trace.retained.at(-1)!.seq };
		expect(subjectOf(play, selected).services).toEqual(['api']);
		play.attempt({ actions: [{ type: 'command', node: 'mgr1', text: 'docker service scale web=3' }] });
		expect(subjectOf(play, selected).services).toEqual(['web']);
		expect(subjectIn(play.world.view, NO_SUBJECT).services).toEqual(['web']);
		play.enter(2);
		expect(subjectOf(play)).toEqual(lesson.steps[2]!.subject);
	});

	it("the diagnosis waits for a command of the learner's own", () => {
		const waits = ({ runner, world }: LessonPlay): boolean =>
			awaitsAttempt(runner.step, runner.state.steps[1], world.view);
		expect([after(), after('fault power off wrk1'), after('docker service ps web')].map(waits)).toEqual([
			true,
			true,
			false
		]);
	});

	it('a mark gets a date, and ends with its condition or with the next action', () => {
		const play = after(SCALE_API);
		const { view } = play.world;
		const mark = view.action!.effects[0]!;
		expect([0, 10_000].map((ms) => standingOf(mark, view, mark.t + ms))).toEqual(['fresh', 'dated']);
		expect(standingOf(mark, view, mark.t, { holds: false })).toBe('over');
		play.attempt({ actions: [{ type: 'fault', text: 'power off wrk1' }] });
		expect(standingOf(mark, view, mark.t)).toBe('over');
		expect(standingOf(mark, view, mark.t, { isProblem: true })).toBe('fresh');
	});
});
