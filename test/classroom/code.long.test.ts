import { expect, it } from 'vitest';
import { checksumOf, signedFile } from '../../src/classroom/progress/checksum.ts';
import { codesIn, readCode, writeCode } from '../../src/classroom/progress/code.ts';
import { readProgressFile, type Signature } from '../../src/classroom/progress/progress-file.ts';
import type { Progress } from '../../src/classroom/progress/progress.ts';
import { guidedLessons } from '../course/guided.ts';
import { courseLesson } from '../course/course.ts';

const { files } = guidedLessons();
const steps = new Map(files.map((file) => [file.id, [courseLesson(file).steps.map(({ id }) => id)]]));
const signature: Signature = {
	learner: { id: '00af31', name: '李娜 (Nana)' },
	class: 'Networks',
	saved: '2026-12-24T10:52:00.000Z'
};
const now = Date.parse(signature.saved!);

const half = (ids: readonly string[]): Progress => ({
	step: ids[2]!,
	done: [ids[0]!, ids[1]!],
	assisted: [ids[1]!],
	skipped: [ids[3] ?? ids[2]!],
	answers: {},
	reached: { [ids[1]!]: now - 120_000 },
	tries: { [ids[2]!]: 300 }
});
const of = (count: number): Record<string, Progress> =>
	Object.fromEntries([...steps].slice(0, count).map(([id, [ids]]) => [id, half(ids!)]));

it('a code has everything that the class page shows', () => {
	for (const lessons of [{}, of(1), of(steps.size)]) {
		const code = writeCode(lessons, signature, steps);
		const read = readCode(code, steps);
		expect(read).toEqual({
			lessons,
			signature: { learner: signature.learner, saved: signature.saved },
			unknown: 0
		});
	}
});

it('a code fits into a chat message', () => {
	const lengths = [1, 3, steps.size].map((count) => writeCode(of(count), signature, steps).length);
	console.log(`codes for 1, 3 and ${steps.size} lessons: ${lengths.join(', ')} characters`);
	expect(lengths[1]).toBeLessThan(120);
	expect(lengths[2]! / steps.size).toBeLessThan(16);
	expect(writeCode(of(3), signature, steps)).toMatch(/^swarmlab-2[0-9A-Za-z]+$/);
});

it('codes are found in a chat, whatever is around them', () => {
	const codes = [1, 2, 3].map((count) => writeCode(of(count), signature, steps));
	const [one, two, three] = codes as [string, string, string];
	const broken = `${two.slice(0, 40)}\n${two.slice(40)}`;
	const chat = `Ana, 10:31\nHere it is: ${one}\nBen\n${broken}\n> ${three.replace('s', 'S')}. Thanks\nswarmlab-progress.json`;
	const found = codesIn(chat);
	expect(found).toEqual([one, two, three.replace('s', 'S')]);
	expect(found.map((code) => Object.keys(readCode(code, steps).lessons).length)).toEqual([1, 2, 3]);
});

it('a modified or truncated code is rejected', () => {
	const code = writeCode(of(2), signature, steps);
	for (let at = 12; at < code.length; at++) {
		const other = code[at] === 'a' ? 'b' : 'a';
		expect(() => readCode(code.slice(0, at) + other + code.slice(at + 1), steps)).toThrow('damaged');
		expect(() => readCode(code.slice(0, at), steps)).toThrow('damaged');
	}
	expect(() => readCode(code.replace('-2', '-3'), steps)).toThrow('newer');
});

it('reading a code only skips the lessons whose steps have changed', () => {
	const [[first, [ids]]] = [...steps] as [[string, [string[]]]];
	const other = new Map([...steps, [first, [['new', ...ids]]] as const]);
	const { lessons, unknown } = readCode(writeCode(of(3), signature, steps), other);
	expect(unknown).toBe(1);
	expect(lessons).toEqual(Object.fromEntries(Object.entries(of(3)).slice(1)));
});

it("a code is read with an earlier edition's steps", () => {
	const today = new Map([...steps].map(([id, [ids]]) => [id, [ids!.slice(1), ids!]]));
	expect(readCode(writeCode(of(3), signature, steps), today)).toMatchObject({ lessons: of(3), unknown: 0 });
});

it('a checksum detects changes to the content, and ignores formatting', () => {
	const text = signedFile(of(2), signature);
	const file = JSON.parse(text) as { checksum: string; learner: { name: string } };
	expect(file.checksum).toMatch(/^[0-9A-Z]{4}-[0-9A-Z]{2}$/);
	expect(checksumOf(file)).toBe(file.checksum);
	expect(readProgressFile(text)).toEqual(of(2));
	const turned = Object.fromEntries(Object.entries(JSON.parse(JSON.stringify(file)) as object).toReversed());
	expect(checksumOf(turned)).toBe(file.checksum);
	expect(checksumOf({ ...file, learner: { ...file.learner, name: 'Ben' } })).not.toBe(file.checksum);
	expect(checksumOf(JSON.parse(text.replace('"done": [', '"done": ["x",')) as object)).not.toBe(file.checksum);
});
