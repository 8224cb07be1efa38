import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withLesson } from '../../../src/cli/lessons/course-edit.ts';
import { decodeTextFile } from '../../../src/common/decode-text.ts';
import { parseCourse } from '../../../src/core/lesson/course/course.ts';

/** Ways to write a chapter. `ID` stands for its ID, and `¶` for a place where a comment can be. */
const CHAPTERS = [
	'- id: ID¶\n  lessons: [ID-a]¶',
	'- id: "ID"¶\n  lessons: [ ]¶\n  title: 第二周',
	"- lessons: ['ID-a', ID-b, ]¶\n  id: ID¶",
	'- id: ID\n  lessons: [¶\n    ID-a,¶\n    ID-b¶\n    ]',
	'- id: ID\n  lessons:¶\n    - ID-a¶\n\n    # - old\n    - "ID-b"¶\n  defaults: { era: 20.10 }',
	'-   id: ID\n    lessons:\n    -  ID-a¶',
	'- id: ID\n  summary: |\n    lessons: [not, these]\n  lessons: &ID\n    - ID-a¶',
	'- id: ID¶\n  lessons:¶',
	'- id: ID¶\n  title: 03:30',
	'- { id: ID, lessons: [ID-a] }¶',
	'- { id: ID }¶'
];
const ENCODINGS = [
	(text: string) => Buffer.from(text),
	(text: string) => Buffer.from(`\ufeff${text}`),
	(text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
	(text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()
];

const courses = fc.record({
	chapters: fc.array(fc.constantFrom(...CHAPTERS), { minLength: 1, maxLength: 4 }),
	comment: fc.constantFrom('', '  ', ' # more', '   # lessons: [x]'),
	indent: fc.constantFrom('', '  ', '    '),
	newline: fc.constantFrom('\n', '\r\n', '\r'),
	end: fc.constantFrom('', '\n', '\n# The end\n'),
	encode: fc.constantFrom(...ENCODINGS)
});

const added = (text: string): string | undefined => withLesson(Buffer.from(text), 0, 'new')?.toString();

test('`lesson new` only inserts its lesson, however the course is written', async () => {
	const numRuns = 300;
	await fc.assert(
		fc.property(courses, fc.nat(), fc.constantFrom('new', 'null'), (course, choice, id) => {
			const { chapters, comment, indent, newline, end, encode } = course;
			const body = chapters.map((one, i) => one.replaceAll('ID', `week${i}`).replace(/^/gm, indent)).join('\n');
			const before = encode(`chapters:¶\n${body}${end}`.replaceAll('¶', comment).replaceAll('\n', newline));
			const chapter = choice % chapters.length;
			const after = Buffer.from(withLesson(before, chapter, id)!);

			const expected = parseCourse(decodeTextFile(before), '').chapters;
			expected[chapter]!.lessons.push(id);
			expect(parseCourse(decodeTextFile(after), '').chapters).toEqual(expected);
			const at = after.findIndex((byte, i) => byte !== before[i]);
			expect(after.subarray(at + after.length - before.length).equals(before.subarray(at))).toBe(true);
			expect(
				new Set(
					after
						.toString()
						.replaceAll('\0', '')
						.match(/\r\n?|\n/g)
				)
			).toEqual(new Set([newline]));
		}),
		{ seed: 1, numRuns }
	);
	console.log(`${numRuns} courses`);
});

test('the new lesson is written like its neighbours', () => {
	expect(added('chapters:\n- id: a\n  lessons: [one] # more\n')).toContain('[one, new] # more\n');
	expect(added('chapters:\n- id: a\n  lessons:\n    - one # first\n')).toContain('- one # first\n    - new\n');
	expect(added('chapters:\n- id: a\n  lessons: ~\n')).toContain('lessons: [new]\n');
	expect(added('{"chapters": [{"id": "a"}]}')).toBe('{"chapters": [{"id": "a", "lessons": ["new"]}]}');
});

test('a list that two chapters share is left alone', () => {
	const course = Buffer.from('chapters:\n- id: a\n  lessons: &both [one]\n- id: b\n  lessons: *both\n');
	expect([0, 1].map((chapter) => withLesson(course, chapter, 'new'))).toEqual([undefined, undefined]);
});
