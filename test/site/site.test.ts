import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { CourseEntry } from '../../src/app/course/site-index.ts';
import { lessonFiles, withIndex } from '../../src/site/lesson-files.ts';
import { readLessons } from '../../src/site/read-lessons.ts';
import { swarmlab } from '../cli/swarmlab.ts';

const lesson = (title: string): string =>
	`---\nformat: 1\ntitle: ${title}\nsummary: s\nsource: https://example.org\n---\n\n## Begin {#begin}\n\nHello.\n`;

/** A folder of lessons by ID, with other files by name. */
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

function entriesOf(paths: readonly string[]): CourseEntry[] {
	const { lessons, course } = readLessons(paths);
	const { index, files } = lessonFiles(lessons, course);
	return JSON.parse(files.get(index.course) as string) as CourseEntry[];
}

it("puts somebody's own lessons before the course, and lets them replace its lessons", () => {
	const entries = entriesOf([folder({ mine: 'Mine', 'first-swarm': 'My first swarm' }), 'lessons']);
	expect(entries.slice(0, 2).map(({ id }) => id)).toEqual(['mine', 'first-swarm']);
	expect(entries[0]!.chapter!.title).toEqual({ en: 'Lessons', 'zh-CN': '课程' });
	expect(entries[1]!.languages.en!.title).toBe('My first swarm');
	expect(entries.filter(({ id }) => id === 'first-swarm')).toHaveLength(1);
	expect(entries.map(({ id }) => id)).toContain('deep-dive-scale');
});

it('takes chapters with texts in a single language, and a single lesson without any', () => {
	const course = 'chapters:\n  - id: all\n    title: Everything\n    lessons: [two]\n';
	const root = folder({ one: 'One', two: 'Two' }, { 'course.yaml': course });
	const titles = entriesOf([root]).map(({ id, chapter }) => [id, chapter?.title['zh-CN']]);
	expect(titles).toEqual([
		['two', 'Everything'],
		['one', '课程']
	]);
	expect(entriesOf([join(folder({ alone: 'Alone' }), 'alone')])).toMatchObject([{ id: 'alone', chapter: null }]);
});

it('keeps text that looks like HTML within the index', () => {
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
