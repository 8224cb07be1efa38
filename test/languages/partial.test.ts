import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { LANGUAGE_INFO, LANGUAGES } from '../../src/core/locale/languages.ts';
import { withEnglish } from '../../src/languages/with-english.ts';

it('fills in missing texts at any depth, and takes lists and functions as a whole', () => {
	const english = { next: 'Next', step: { of: (n: number) => `Step ${n}`, hint: 'Hint' }, days: ['Mon', 'Tue'] };
	const texts = withEnglish(english, { step: { of: (n) => `Schritt ${n}` }, days: ['Mo'] });
	expect([texts.next, texts.step.of(2), texts.step.hint, texts.days]).toEqual(['Next', 'Schritt 2', 'Hint', ['Mo']]);
	expect(english.step.of(2)).toBe('Step 2');
	// @ts-expect-error The English texts have no such key.
	withEnglish(english, { step: { hnit: 'Tipp' } });
});

/** The English files that the page loads. The ones in `page/` and other folders are only parts of them. */
const FILES = [...readdirSync('src/languages/en').filter((name) => name.includes('.')), 'class/projector.ts'];

it.each(LANGUAGES)('the row of %s in core/locale/languages.ts says which files it has', (language) => {
	const present = FILES.filter((file) => existsSync(`src/languages/${language}/${file}`));
	expect((LANGUAGE_INFO[language].files ?? FILES).toSorted()).toEqual(present.toSorted());
	const exported = (folder: string, file: string): string[] =>
		readFileSync(`src/languages/${folder}/${file}`, 'utf8').match(/(?<=^export const )\w+/gm) ?? [];
	for (const file of present)
		expect(exported(language, file), file).toEqual(expect.arrayContaining(exported('en', file)));
});

it('whatever loads a file of texts asks `folderOf`, since a partial language may lack it', () => {
	const direct = readdirSync('src', { recursive: true, encoding: 'utf8' })
		.filter((path) => /\.(ts|svelte)$/.test(path))
		// The terminal's notes have no English file, and stay as they are without a translation.
		.filter((path) => /languages\/\$\{(?!folderOf\()[^}]*\}\/(?!notes\.ts)/.test(readFileSync(`src/${path}`, 'utf8')));
	expect(direct).toEqual([]);
});
