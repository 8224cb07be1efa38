import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { CHECK_IDS } from '../../src/cli/lessons/checks.ts';
import { testLanguages } from '../../src/cli/lessons/test.ts';
import { parseLesson } from '../../src/core/lesson/parse/parse.ts';
import { parseTranslation } from '../../src/core/lesson/translation/read.ts';
import { fieldsPages } from './fields-page.ts';

const GUIDE = 'lessons/README.md';
const read = (path: string): string => readFileSync(path, 'utf8');

it('lists the fields that goals have today, and explains each of them', async () => {
	for (const [path, page] of Object.entries(fieldsPages())) {
		await expect(page).toMatchFileSnapshot(`../../${path}`);
		expect(page.split('\n').filter((line) => line.endsWith('|  |'))).toEqual([]);
	}
});

it('explains each check by its number', () => {
	expect(read('docs/lessons/testing.md').match(/(?<=^\| )CI-\d+/gm)).toEqual(CHECK_IDS);
});

it("has an example and its translation that pass a lesson's tests", () => {
	const example = (file: string): { text: string; file: string } => ({
		text: /^````markdown\n([^]*?)^````/m.exec(read(file))![1]!,
		file
	});
	const original = { ...example(GUIDE), language: 'en' } as const;
	const translation = { ...example('docs/lessons/translating.md'), language: 'de' } as const;
	const lessons = [
		parseLesson(original.text, 'a', 'en', GUIDE, { chapter: '' }),
		parseTranslation(translation, original, 'a', { chapter: '' }, new Map())
	];
	expect(testLanguages(lessons, { seeds: 1 }).map(({ problems, warnings }) => [...problems, ...warnings])).toEqual([
		[],
		[]
	]);
});
