// Tests that the lessons, the course and the posts of 1.14.0 keep their meaning.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { incidentAfter, nextLesson } from '../../src/app/catalog/course-route.ts';
import { CuriousLearner } from '../../src/cli/lessons/curious/curious-learner.ts';
import { TerminalPlay } from '../../src/cli/lessons/curious/terminal-play.ts';
import { LessonPlay } from '../../src/cli/lessons/play.ts';
import { lookAhead } from '../../src/core/lesson/guide/look-ahead.ts';
import { openCheck } from '../../src/core/lesson/guide/left-over.ts';
import { variantOf } from '../../src/core/lesson/incident/variant.ts';
import type { Lesson } from '../../src/core/lesson/lesson-types.ts';
import { playNow } from '../../src/core/lesson/run/player.ts';
import { loadLanguages } from '../../src/languages/all.ts';
import { courseEntries, inOrder } from '../../src/site/lesson-files.ts';
import { readLessons } from '../../src/site/read-lessons.ts';
import { filmOf } from '../app/course/watch/films.ts';
import { swarmlab } from '../cli/swarmlab.ts';
import { EXPECTED, fixture, readFixture } from './fixtures-1.14.0.ts';

const read = readLessons([fixture('lessons')]);
const lessons = read.lessons.map(({ lesson }) => lesson);
const lessonOf = (id: string): Lesson => lessons.find((lesson) => lesson.id === id)!;

it.each(Object.entries(EXPECTED.fixes))('%s passes with the `fix` of post check', async (name, { line, services }) => {
	type Fix = { hint: string; line: number; paste: string };
	const before = await swarmlab('post', 'check', '--json', fixture(`check/${name}`));
	const { fix } = (JSON.parse(before.stdout) as { posts: { problems: { fix: Fix }[] }[] }).posts[0]!.problems[0]!;
	expect(fix).toEqual({ hint: expect.any(String) as string, line, paste: expect.any(String) as string });

	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	const lines = readFixture(`check/${name}`).split('\n');
	writeFileSync(join(folder, name), lines.toSpliced(line - 1, 0, fix.paste).join('\n'));
	const { code, stdout } = await swarmlab('post', 'check', '--json', join(folder, name));
	expect(JSON.parse(stdout)).toMatchObject({ posts: [{ problems: [], services }] });
	expect(code).toBe(0);
});

it('lesson test --verbose passes, and lists each lesson', async () => {
	const { code, stdout } = await swarmlab('lesson', 'test', '--verbose', '--seeds=1', fixture('lessons'));
	for (const id of EXPECTED.course.all) expect(stdout).toContain(id);
	expect(code).toBe(0);
});

describe("a note's key", () => {
	const { notes } = EXPECTED;
	const lesson = lessonOf('marked-notes');
	const create = (name: string): string => `docker service create -d --name ${name} nginx`;

	/** Returns a learner who has run the commands in a step. */
	function after(step: string, ...commands: string[]): { play: TerminalPlay; learner: CuriousLearner } {
		const play = TerminalPlay.at(
			lesson,
			lesson.steps.findIndex(({ id }) => id === step)
		);
		play.type(commands.map((text) => ({ type: 'command', node: 'mgr1', text })));
		return { play, learner: new CuriousLearner(play) };
	}

	it('`silent` keeps later notes from appearing', () => {
		expect(after('silent', create('loud')).learner.note()).toContain(notes.silent);
		expect(after('silent', create('loud'), create('hush')).learner.note()).not.toContain(notes.silent);
	});

	it.each([
		['--health-cmd true --health-interval 40s', true],
		['--constraint node.hostname==none', false]
	])('`waiting` makes the page look ahead: with %s, waiting helps: %s', (flags, helps) => {
		const { play, learner } = after('waiting', create(`slow ${flags}`));
		expect(learner.note()).toContain(notes.waiting);
		expect(openCheck(lesson, play.runner.state.current, play.facts)?.noteKind).toBe('waiting');
		expect(playNow(lookAhead(play.runner, play.machines)) > 0).toBe(helps);
	});

	it('`restart` offers to restart the step', () => {
		const { learner } = after('restart', create('stray'));
		expect(learner.note()).toContain(notes.restart);
		expect(learner.obstacle()).toEqual({ kind: 'asked' });
	});

	it('`removes` keeps a removal from being reported as damage', () => {
		const [scale, remove] = ['docker service scale -d web=3', 'docker service rm web'];
		expect(after('removes', scale).learner.note()).toContain(notes.removes);
		const { learner } = after('removes', scale, remove);
		expect(learner.note()).toContain(notes.removed);
		expect(learner.obstacle()).toBeUndefined();
		expect(after('removes', remove).learner.obstacle()?.kind).toBe('blocking');
	});
});

it("an earlier goal's test can't repair the cluster for a goal with `alone`", () => {
	const lesson = lessonOf(EXPECTED.course.incident);
	const play = new LessonPlay(variantOf(lesson, lesson.seed));
	play.begin();
	const report = play.testFix();
	expect(report.isFixed).toBe(false);
	expect(JSON.stringify(report)).toContain(EXPECTED.incident.alone);
});

it("the film has the captions, which the lesson's text lacks, and only tells the stories that steps choose", async () => {
	await loadLanguages();
	const { text, captions, diagram } = EXPECTED.film;
	const lesson = lessonOf('short-film');
	const { shots } = filmOf(lesson);
	const written = JSON.stringify(lesson.steps.map(({ blocks }) => blocks));
	expect(written).toContain(text);
	for (const [chapter, caption] of captions.entries()) {
		const own = shots.filter((shot) => shot.chapter === chapter);
		expect(own.map((shot) => shot.caption).join()).toContain(caption);
		expect(written).not.toContain(caption);
		expect(own.some((shot) => shot.diagram === diagram)).toBe(chapter === 1);
	}
});

it('a core lesson leads to the next core lesson, and offers its incident', () => {
	const { all, first, next, incident } = EXPECTED.course;
	const course = courseEntries(inOrder(read.course, all), lessons, read.course);
	const noProgress = (): undefined => undefined;
	expect(nextLesson(course, noProgress)?.id).toBe(first);
	expect(nextLesson(course, noProgress, first)?.id).toBe(next);
	expect(incidentAfter(first, course, noProgress)?.entry.id).toBe(incident);
});
