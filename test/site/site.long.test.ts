import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { CourseEntry } from '../../src/app/catalog/site-index.ts';
import { lessonFiles, withIndex } from '../../src/site/lesson-files.ts';
import { readLessons } from '../../src/site/read-lessons.ts';
import { swarmlab } from '../cli/swarmlab.ts';
import { wholeCourse } from '../course/course.ts';
import { byTier } from '../support/tiers.ts';

const lesson = (title: string): string =>
	`---\nformat: 1\ntitle: ${title}\nsummary: s\nsource: https://example.org\n---\n\n## Begin {#begin}\n\nHello.\n`;

/** Creates a folder with the given lessons (keyed by ID) and other files (keyed by name). */
function folder(lessons: Readonly<Record<string, string>>, files: Readonly<Record<string, string>> = {}): string {
	const root = mkdtempSync(join(tmpdir(), 'swarmlab-lessons-'));
	onTestFinished(() => rmSync(root, { recursive: true }));
	for (const [id, title] of Object.entries(lessons)) {
		mkdirSync(join(root, id));
		writeFileSync(join(root, id, 'en.md'), lesson(title));
	}
	for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text);
	return root;
}

const entriesOf = (paths: readonly string[]): CourseEntry[] => entriesIn(readLessons(paths));

function entriesIn({ lessons, course }: ReturnType<typeof wholeCourse>): CourseEntry[] {
	const { index, files } = lessonFiles(lessons, course);
	return JSON.parse(files.get(index.course) as string) as CourseEntry[];
}

it('lists custom lessons before the built-in course, and lets them replace built-in lessons', () => {
	const root = folder({ mine: 'Mine', 'first-swarm': 'My first swarm' });
	const entries = entriesOf([root, ...byTier(['lessons/first-swarm', 'lessons/deep-dive-scale'], ['lessons'])]);
	expect(entries.slice(0, 2).map(({ id }) => id)).toEqual(['mine', 'first-swarm']);
	expect(entries[0]!.chapter!.title).toEqual({ en: 'Lessons', 'zh-CN': '课程' });
	expect(entries[1]!.languages.en!.title).toBe('My first swarm');
	expect(entries.filter(({ id }) => id === 'first-swarm')).toHaveLength(1);
	expect(entries.map(({ id }) => id)).toContain('deep-dive-scale');
});

it('accepts chapter titles in one language, and a single lesson without a chapter', () => {
	const course = 'chapters:\n  - id: all\n    title: Everything\n    lessons: [two]\n';
	const root = folder({ one: 'One', two: 'Two' }, { 'course.yaml': course });
	const titles = entriesOf([root]).map(({ id, chapter }) => [id, chapter?.title['zh-CN']]);
	expect(titles).toEqual([
		['two', 'Everything'],
		['one', '课程']
	]);
	expect(entriesOf([join(folder({ alone: 'Alone' }), 'alone')])).toMatchObject([{ id: 'alone', chapter: null }]);
});

it('gives chapters their stage and their source, and marks the lessons of an optional stage', () => {
	const course = `stages:
  extra: { title: Extras, optional: true }
chapters:
  - { id: a, title: A, lessons: [one], source: { title: My post, url: "https://example.org/post" } }
  - { id: b, title: B, lessons: [two], stage: extra }
`;
	const root = folder({ one: 'One', two: 'Two' }, { 'course.yaml': course });
	expect(entriesOf([root]).map(({ chapter }) => chapter)).toMatchObject([
		{ source: { title: { 'zh-CN': 'My post' }, url: 'https://example.org/post' } },
		{ stage: { id: 'extra', title: { 'zh-CN': 'Extras' }, optional: true } }
	]);
	const read = readLessons([root]);
	expect(lessonFiles(read.lessons, read.course).index.lessons.map(({ optional }) => optional)).toEqual([
		undefined,
		true
	]);
});

it.each([
	['stages: [a]\nchapters: []', '1: `stages` must map'],
	['stages:\n  a:\n    optional: true\nchapters: []', '2: `stages` must map'],
	['stages:\n  a:\n    title: A\n    optional: maybe\nchapters: []', '4: `optional` must be'],
	[
		'stages:\n  a: { title: A }\nchapters:\n  - id: x\n    stage: a\n  - id: y\n    stage: b',
		"7: there's no stage `b`"
	],
	[
		'former-core:\n  - [one]\n  - one\nchapters: [{ id: x, lessons: [one] }]',
		'3: `former-core` mixes lessons and lists'
	],
	['former-core:\n  - [one]\n  - [two]\nchapters: [{ id: x, lessons: [one] }]', '3: `former-core` has `two`'],
	['core: [one]\nafter-core: one\nchapters: [{ id: x, lessons: [one] }]', '2: `after-core` must name one lesson'],
	['core: one\nchapters: []', '1: `core` must be a list'],
	['core:\n  - two\nchapters: [{ id: x, lessons: [one] }]', '2: `core` has `two`, but no chapter lists'],
	['chapters:\n  - id: x\n    source: https://example.org', '3: `source` needs a `title`'],
	['chapters:\n  - id: x\n    source:\n      title: T\n      url: example.org', '5: `url` must begin with']
])('reports the line of an error in the course outline: %j', (course, message) => {
	expect(() => readLessons([folder({ one: 'One' }, { 'course.yaml': course })])).toThrow(`course.yaml:${message}`);
});

it("lists old Docker versions in the course's optional stage, with the year in each title", () => {
	const old = entriesIn(wholeCourse()).filter(({ era, chapter }) => era.startsWith('1.12') || chapter!.stage?.optional);
	expect(old).toHaveLength(7);
	for (const { chapter, languages } of old) {
		expect(chapter!.stage).toMatchObject({ id: 'history', optional: true });
		for (const { title } of Object.values(languages)) expect(title).toMatch(/^201[46]/);
	}
});

it("escapes HTML in the site index, so that it can't close the script tag", () => {
	const root = folder({ odd: 'x' }, { 'course.yaml': 'chapters: [{ id: a, title: "</script><b>", lessons: [odd] }]' });
	const { lessons, course } = readLessons([root]);
	const { index } = lessonFiles(lessons, course);
	const page = withIndex(withIndex('<head><script src="a"></script></head>', index), index);
	const [, text] = /^<head><script type="application\/json" id="site-index">([^<]*)<\/script>\s*<script src/.exec(
		page
	)!;
	expect(JSON.parse(text!)).toEqual(index);
});

it("says what's wrong with the arguments or with the course", async () => {
	expect(await swarmlab('site')).toMatchObject({ code: 2, stderr: expect.stringContaining('--out DIR') as string });
	expect(await swarmlab('site', '--out', 'package.json')).toMatchObject({ code: 1 });
	const root = folder({ one: 'One' }, { 'course.yaml': 'chapters:\n  - id: all\n    lessons: [one, lost]\n' });
	const { code, stderr } = await swarmlab('site', root, '--out', join(root, 'out'));
	expect(code).toBe(1);
	expect(stderr).toMatch(/course\.yaml:3: the course lists the lesson `lost`/);
	expect(readFileSync('package.json', 'utf8')).toContain('"name": "swarmlab"');
});

it('finds files case-insensitively', () => {
	const root = folder(
		{ one: 'One' },
		{ 'COURSE.YAML': 'chapters:\n  - { id: all, lessons: [one] }\n', 'one/zh-cn.md': lesson('一') }
	);
	renameSync(join(root, 'one/en.md'), join(root, 'one/EN.MD'));
	expect(entriesOf([root])).toMatchObject([
		{ chapter: { id: 'all' }, languages: { en: { title: 'One' }, 'zh-CN': { title: '一' } } }
	]);
});

it('writes a site for a folder that only has an essay', async () => {
	const root = folder({ thoughts: 'Thoughts\nkind: essay' });
	const { stdout } = await swarmlab('site', root, '--out', join(root, 'site'), '--url', 'https://example.org');
	expect(stdout).toContain('Wrote a site with 1 essay');
	expect(readFileSync(join(root, 'site/thoughts.html'), 'utf8')).toContain('Hello.');
	const errors = readFileSync(join(root, 'site/errors.html'), 'utf8');
	expect(errors).toContain('href="https://example.org/errors.html"');
	expect(errors).toContain('https://docs.docker.com/');
	expect(errors).not.toContain('#/lesson/');
});
