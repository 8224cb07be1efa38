// A learner mistypes one word of a command that a step shows, and goes on. Either the step says how to get on, or it counts
// as done and the rest of the lesson still works. The cases in wrong-turns.txt say which message a learner must read
// after other mistakes. `LESSON=id,id` plays only some lessons.
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { htmlToText } from '../../../src/cli/lessons/lint.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { commandsOf, type Action, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { seemsDone } from '../../../src/core/lesson/run/step-state.ts';
import { isChosen } from '../chosen.ts';
import { guidedLessons } from '../guided.ts';
import { courseLesson } from '../course.ts';

/** What's mistyped in `docker service create`, and what it becomes. */
const TYPOS: Readonly<Record<string, readonly [RegExp, string]>> = {
	name: [/--name[ =][\w-]+/, '$&x'],
	image: [/ (nginx|httpd|redis|busybox|[\w.-]+\/[\w-]+)(?=(:\S+)?( sleep.*| echo.*| sh .*)?$)/, '$&x'],
	replicas: [/(?<=--replicas[ =])\d+/, '7'],
	'published port': [/(?<=(-p|--publish) )\d+/, '81'],
	'target port': [/(?<=(-p|--publish) \d+:)\d+/, '81'],
	network: [/--network \S+ /, ''],
	constraint: [/--constraint \S+/, '$&x']
};
/** A message that only asks for patience, or says that nothing was done, has none of these words. */
const WAY_ON = /\bremove\b|service rm|service scale/i;
const PATIENCE_MS = 30_000;
/** Until a learner looks at the goals. */
const REACTION_MS = 1000;

const tally = { typos: 0, explained: 0, harmless: 0, turns: 0 };

function finish(play: LessonPlay, from: number): string | undefined {
	for (const [index, step] of play.lesson.steps.entries()) {
		if (index < from) continue;
		play.enter(index);
		if (step.solutions[0]) play.attempt(step.solutions[0]);
		if (!play.untilDone()) return step.id;
	}
	return undefined;
}

/** @returns what goes wrong if the current step is solved with these actions */
function problemOf(play: LessonPlay, actions: readonly Action[]): string | undefined {
	const { current, steps } = play.runner.state;
	play.attempt({ actions: [...actions] });
	play.world.sim.runUntil(play.world.sim.now + PATIENCE_MS);
	if (steps[current]!.done) {
		const stuck = finish(play, current + 1);
		if (!stuck) tally.harmless++;
		return stuck && `the step counts as done, but \`${stuck}\` can't be completed`;
	}
	const said = htmlToText(steps[current]!.checks.find(({ passed }) => !passed)!.say);
	if (!WAY_ON.test(said)) return `the learner only reads "${said}"`;
	tally.explained++;
	return undefined;
}

function problemsOf(lesson: Lesson): string[] {
	const play = new LessonPlay(lesson);
	return lesson.steps.flatMap((step, index) => {
		play.enter(index);
		const actions = step.solutions[0]?.actions ?? [];
		const problems = actions.flatMap((action) => {
			if (step.challenge || action.type !== 'command' || !action.text.startsWith('docker service create')) return [];
			const line = action.text.replace(/\s*\\\s+/g, ' ');
			// Instead of pressing Ctrl-C when it doesn't end.
			const detached = lesson.era.startsWith('1.12') ? line : line.replace('create', 'create -d');
			return Object.entries(TYPOS).flatMap(([kind, [pattern, mistyped]]) => {
				if (!pattern.test(detached)) return [];
				tally.typos++;
				const typed: Action[] = [
					{ ...action, text: detached.replace(pattern, mistyped) },
					{ type: 'wait', ms: PATIENCE_MS }
				];
				const problem = problemOf(
					play.copy(),
					actions.flatMap((one) => (one === action ? typed : one))
				);
				return problem ? `${step.id}, wrong ${kind}: ${problem}` : [];
			});
		});
		play.attempt({ actions });
		play.untilDone();
		return problems;
	});
}

/** Plays the solutions up to a step, and turns to it. */
function playTo(lesson: Lesson, id: string): LessonPlay {
	const play = new LessonPlay(lesson);
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		if (step.id === id) return play;
		if (step.solutions[0]) play.attempt(step.solutions[0]);
		play.untilDone();
	}
	throw new Error(`${lesson.id} has no step called ${id}`);
}

/** Plays or checks one line of wrong-turns.txt. */
function follow(play: LessonPlay, line: string): void {
	const { current, steps } = play.runner.state;
	const said = steps[current]!.checks.map(({ say }) => htmlToText(say)).join('\n');
	const [first = '', ...words] = line.replace(/^# /, '').split(' ');
	const text = words.join(' ');
	const act = (action: Action): void => {
		play.attempt({ actions: [action, { type: 'wait', ms: REACTION_MS }] });
	};
	if (first === '=>') expect(said).toContain(text);
	else if (first === 'not') expect(said).not.toContain(text);
	else if (first === 'done') expect(seemsDone(steps[current]) && play.untilDone(), said).toBe(true);
	else if (first === 'next') play.enter(current + 1);
	else if (first === 'wait') act({ type: 'wait', ms: parseInt(text) * 1000 });
	else if (first === 'fault') act({ type: 'fault', text });
	else act({ type: 'command', node: first.replace('$', ''), text });
}

const { files } = guidedLessons();
const chosen = files.filter(({ id, language }) => language === 'en' && isChosen(id)).map(courseLesson);
const lessons = chosen.filter(({ steps }) =>
	steps.flatMap(commandsOf).some(({ text }) => text.startsWith('docker service create'))
);
const turns = readFileSync('test/lessons/wrong-turns.txt', 'utf8')
	.trim()
	.split('\n\n')
	.slice(1)
	.map((paragraph) => {
		const [title = '', ...lines] = paragraph.split('\n');
		const [id = '', step = ''] = title.split(' ');
		return { id, step, lines };
	})
	.filter(({ id }) => isChosen(id));

test.each(lessons)('$id: a typo is never a dead end', (lesson) => {
	expect(problemsOf(lesson)).toEqual([]);
});

test.each(turns)('$id, $step: after a wrong turn, the goals say what to do now', ({ id, step, lines }) => {
	const play = playTo(
		chosen.find((lesson) => lesson.id === id)!,
		step
	);
	for (const line of lines) follow(play, line);
	tally.turns++;
});

afterAll(() => {
	console.log(
		`${lessons.length} lessons, ${tally.typos} typos: the step explained ${tally.explained}, and ${tally.harmless} did no harm; ${tally.turns} wrong turns`
	);
	expect(tally.explained + tally.turns).toBeGreaterThan(0);
});
