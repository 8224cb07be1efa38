import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { COMPLETE_LANGUAGES, SOURCE_LANGUAGE } from '../../src/core/locale/languages.ts';

const sources = readdirSync('src', { recursive: true, encoding: 'utf8' })
	.map((path) => path.replaceAll('\\', '/'))
	.filter((path) => /\.(ts|svelte)$/.test(path) && !/^(languages|core\/locale)\//.test(path))
	.map((path) => ({ path, text: readFileSync(`src/${path}`, 'utf8') }));
const where = (pattern: RegExp): string[] => sources.filter(({ text }) => pattern.test(text)).map(({ path }) => path);

it(`none of the ${sources.length} files outside src/languages and core/locale names a translation`, () => {
	expect(sources.length).toBeGreaterThan(1000);
	expect(where(new RegExp(`\\b(${COMPLETE_LANGUAGES.filter((tag) => tag !== SOURCE_LANGUAGE).join('|')})\\b`))).toEqual(
		[]
	);
});

it('no production code compares the language with a specific one', () => {
	const asking = where(new RegExp(`[lL]ang(uage)? [!=]== '(${COMPLETE_LANGUAGES.join('|')})'`));
	expect(asking).toEqual([]);
});
