// Tests lessons that authors have written for earlier versions. courses.long plays the earlier versions of our own course.
import { dirname } from 'node:path';
import { describe, expect, it } from 'vitest';
import { incidentAfter, nextLesson } from '../../src/app/catalog/course-route.ts';
import type { Progress } from '../../src/classroom/progress/progress.ts';
import { CuriousLearner } from '../../src/cli/lessons/curious/curious-learner.ts';
import { TerminalPlay } from '../../src/cli/lessons/curious/terminal-play.ts';
import { LessonPlay } from '../../src/cli/lessons/play.ts';
import { openCheck } from '../../src/core/lesson/guide/left-over.ts';
import { lookAhead } from '../../src/core/lesson/guide/look-ahead.ts';
import { variantOf } from '../../src/core/lesson/incident/variant.ts';
import { solutionOf, type Lesson } from '../../src/core/lesson/lesson-types.ts';
import { playNow } from '../../src/core/lesson/run/player.ts';
import { takeSnapshot } from '../../src/core/lesson/snapshot/snapshot.ts';
import { loadLanguages } from '../../src/languages/all.ts';
import { courseEntries, inOrder } from '../../src/site/lesson-files.ts';
import { readLessons } from '../../src/site/read-lessons.ts';
import { filmOf } from '../app/course/watch/films.ts';
import { expectCommand, type Command } from './commands.ts';
import { expectTexts, type Texts } from './expectations.ts';
import { casesOf, type Release } from './releases.ts';
import { summaryOf, type Summary } from './summary.ts';

function lessonIn(release: Release, name: string): Lesson {
	const path = release.path(name);
	return readLessons([dirname(dirname(path))]).lessons.find(({ file }) => file.path === path)!.lesson;
}

describe('the command', () => {
	it.each(casesOf<Command>('lessonCommands'))('%s', async (_, { release, expected }) => {
		await expectCommand(release, expected);
	});
});

/** `shows` and `hides` apply to all texts of the parsed lesson. */
interface Meaning extends Texts {
	/** Part of the parsed lesson. */
	parsed?: object;
	/** The cluster after all solutions. */
	ends?: Partial<Summary>;
	/** A note in the report, if an incident is tested before it's repaired. */
	failedTestSays?: string;
}

describe('a lesson keeps its meaning', () => {
	it.each(casesOf<Meaning>('lessons'))('%s', (_, { release, name, expected }) => {
		const { parsed = {}, ends, failedTestSays, ...texts } = expected;
		const lesson = lessonIn(release, name);
		expect(lesson).toMatchObject(parsed);
		expectTexts(JSON.stringify(lesson), texts);
		if (ends) {
			const play = new LessonPlay(lesson);
			for (const [index, step] of lesson.steps.entries()) {
				play.enter(index);
				play.attempt({ actions: [...solutionOf(step)] });
				play.untilDone();
			}
			expect(summaryOf(takeSnapshot(play.world.view))).toMatchObject(ends);
		}
		if (failedTestSays) {
			const play = new LessonPlay(variantOf(lesson, lesson.seed));
			play.begin();
			const report = play.testFix();
			expect(report.isFixed).toBe(false);
			expect(JSON.stringify(report)).toContain(failedTestSays);
		}
	});
});

/** `shows` and `hides` apply to the note that the learner sees. */
interface Note extends Texts {
	/** The lesson's file and the step, as `FILE#STEP`. */
	step: string;
	/** The commands that the learner runs on mgr1. */
	run: string[];
	waitingHelps?: boolean;
	/** The kind of obstacle that the page reports, or `none`. */
	obstacle?: string;
}

describe("a note's keys", () => {
	it.each(casesOf<Note>('notes'))('%s', (_, { release, expected }) => {
		const { step, run, waitingHelps, obstacle, ...texts } = expected;
		const [file = '', stepId] = step.split('#');
		const lesson = lessonIn(release, file);
		const index = lesson.steps.findIndex(({ id }) => id === stepId);
		const play = TerminalPlay.at(lesson, index);
		play.type(run.map((text) => ({ type: 'command', node: 'mgr1', text })));
		const learner = new CuriousLearner(play);
		expectTexts(learner.note(), texts);
		if (obstacle) expect(learner.obstacle()?.kind ?? 'none').toBe(obstacle);
		if (waitingHelps === undefined) return;
		expect(openCheck(lesson, index, play.facts)?.noteKind).toBe('waiting');
		expect(playNow(lookAhead(play.runner, play.machines)).helpsUntil > 0).toBe(waitingHelps);
	});
});

/** `shows` and `hides` apply to the whole film: each shot's caption, command, `diagram:` and `choices:`. */
interface Film extends Texts {
	/** The same for each of its chapters. */
	chapters?: Texts[];
	/** The same for the text of the lesson's steps. */
	text?: Texts;
}

describe("a lesson's film", () => {
	it.each(casesOf<Film>('films'))('%s', async (_, { release, name, expected }) => {
		await loadLanguages();
		const { chapters = [], text = {}, ...texts } = expected;
		const lesson = lessonIn(release, name);
		const { shots } = filmOf(lesson);
		const script = (own: typeof shots): string =>
			own
				.flatMap(({ caption, command, diagram, hold }) => [
					`${caption} ${command?.text}`,
					`diagram: ${diagram}`,
					`choices: ${hold?.choices?.join()}`
				])
				.join('\n');
		expectTexts(script(shots), texts);
		for (const [i, own] of chapters.entries()) expectTexts(script(shots.filter(({ chapter }) => chapter === i)), own);
		expectTexts(JSON.stringify(lesson.steps.map(({ blocks }) => blocks)), text);
	});
});

interface Route {
	/** The lesson that the learner is leaving, and one that they've finished. */
	after?: string;
	finished?: string;
	notNext?: string;
}

describe('the way through a course', () => {
	it.each(casesOf<Route>('routes'))('%s', (_, { release, expected }) => {
		const { after, finished, notNext, ...offers } = expected;
		const read = readLessons([release.path('lessons')]);
		const lessons = read.lessons.map(({ lesson }) => lesson);
		const ids = lessons.map(({ id }) => id);
		const course = courseEntries(inOrder(read.course, ids), lessons, read.course);
		const done = lessons.find(({ id }) => id === finished)?.steps.map(({ id }) => id) ?? [];
		const progressOf = (id: string): Progress | undefined =>
			id === finished ? { step: done.at(-1)!, done, assisted: [], answers: {} } : undefined;
		const next = nextLesson(course, progressOf, after)?.id;
		expect({ next, incident: after && incidentAfter(after, course, progressOf)?.entry.id }).toMatchObject(offers);
		if (notNext) expect(next).not.toBe(notNext);
	});
});
