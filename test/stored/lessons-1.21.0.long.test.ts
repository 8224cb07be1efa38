// Tests that the lessons, the recording and the stack files of 1.21.0 keep their meaning.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { nextLesson } from '../../src/app/catalog/course-route.ts';
import type { Progress } from '../../src/classroom/progress/progress.ts';
import { World } from '../../src/common/eager-world.ts';
import type { Lesson } from '../../src/core/lesson/lesson-types.ts';
import { readRecording, type Recording } from '../../src/core/world/recording.ts';
import { loadLanguages } from '../../src/languages/all.ts';
import { courseEntries, inOrder } from '../../src/site/lesson-files.ts';
import { readLessons } from '../../src/site/read-lessons.ts';
import { filmOf } from '../app/course/watch/films.ts';
import { spawnSwarmlab, swarmlab } from '../cli/swarmlab.ts';
import { COURSE, courseLesson } from '../course/course.ts';
import { EXPECTED, fixture, readFixture } from './fixtures-1.21.0.ts';

const read = readLessons([fixture('lessons')]);
const lessons = read.lessons.map(({ lesson }) => lesson);
const lessonOf = (id: string): Lesson => lessons.find((lesson) => lesson.id === id)!;

function temporaryFolder(): string {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	return folder;
}

it('lesson test accepts `point`, `draw`, `always`, `breaks` and side trips, with their wrong attempts', async () => {
	const { code, stdout } = await swarmlab('lesson', 'test', '--seeds=1', fixture('lessons'));
	expect(stdout).toContain(`Checked ${lessons.length} lessons in ${lessons.length} files: 0 problems found.`);
	expect(code).toBe(0);
});

it('a recording keeps its connections, and a page without one gets its own', async () => {
	const { path, requestsPerReplica, withoutConnections } = EXPECTED.connections;
	const requests = (recording: Recording): number[] => {
		const world = new World(recording);
		world.sim.runUntil(recording.end);
		const tasks = world.view.requests.map(({ task }) => task);
		return [...new Set(tasks)].map((task) => tasks.filter((one) => one === task).length).sort();
	};
	const text = readFixture('recordings/connections.json');
	expect(requests(readRecording(text))).toEqual(requestsPerReplica);
	expect(requests(readRecording(text.replace(/"connection":"\w+",/g, '')))).toEqual(withoutConnections);

	const script = join(temporaryFolder(), 'logs.txt');
	writeFileSync(script, 'mgr1$ docker service logs web\n');
	const { stdout } = spawnSwarmlab(['exec', '--from', fixture('recordings/connections.json'), script]);
	expect(stdout.split(`GET ${path} `)).toHaveLength(7);
	expect((await swarmlab('export', fixture('recordings/connections.json'))).stdout).toContain('docker service create');
});

it('the film leaves out actions without a caption, and asks in the words of one', async () => {
	await loadLanguages();
	const { shows, hides, choice } = EXPECTED.lessons.film;
	const { shots } = filmOf(lessonOf('cut-film'));
	const shown = shots.map(({ caption, command }) => `${caption} ${command?.text}`).join('\n');
	for (const text of shows) expect(shown).toContain(text);
	for (const text of hides) expect(shown).not.toContain(text);
	expect(shots.flatMap(({ hold }) => hold?.choices ?? []).join()).toContain(choice);
});

it("the preview shows the end of the lesson's chosen step", async () => {
	const site = temporaryFolder();
	expect(await swarmlab('site', fixture('lessons/cut-film'), '--out', site)).toMatchObject({ code: 0 });
	const picture = readFileSync(join(site, 'embed/cut-film.svg'), 'utf8');
	expect(picture).toContain(EXPECTED.lessons.preview.shows);
	expect(picture).not.toContain(EXPECTED.lessons.preview.hides);
});

it("whoever has finished the former core isn't led on to the new one", () => {
	const ids = lessons.map(({ id }) => id);
	const course = courseEntries(inOrder(read.course, ids), lessons, read.course);
	const done: Progress = { step: 'create', done: ['create'], assisted: [], answers: {} };
	expect(nextLesson(course, () => undefined)?.id).toBe('old-core');
	expect(nextLesson(course, (id) => (id === 'old-core' ? done : undefined))?.id).not.toBe('new-core');
});

it.each(Object.entries(EXPECTED.steps))('%s still has its steps', (lesson, ids) => {
	const { steps } = courseLesson(COURSE.files.find(({ id, language }) => id === lesson && language === 'en')!);
	expect(steps.flatMap(({ id, was = [] }) => [id, ...was])).toEqual(expect.arrayContaining(ids));
});

it.each(Object.entries(EXPECTED.drill))('the drill warns about %s, and can fail on it', async (name, finding) => {
	const file = fixture(`drill/${name}/compose.yaml`);
	const { code, stdout } = await swarmlab('drill', file, '--json', '--fail-on', finding.kind);
	expect((JSON.parse(stdout) as { findings: object[] }).findings).toContainEqual(expect.objectContaining(finding));
	expect(code).toBe(1);
});
