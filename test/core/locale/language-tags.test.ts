import { expect, it } from 'vitest';
import { directionOf, languageTag, nameOf, tagProblem } from '../../../src/core/locale/language-tags.ts';
import { inLanguage, pageLanguageOf } from '../../../src/core/locale/languages.ts';

it('accepts tags in any case, and spells them as BCP 47 does', () => {
	const tags = ['de', 'pt-BR', 'zh-CN', 'zh-Hant', 'es-419', 'fil', 'ca-valencia', 'new-Deva'];
	expect(tags.map((tag) => languageTag(tag.toUpperCase()))).toEqual(tags);
});

it('refuses words that only have the form of a tag', () => {
	const words = ['', 'README', 'notes', 'faq', 'new', 'xx', 'en-draft', 'de-copy', 'de-', 'de-DE-DE', '../de'];
	expect(words.filter(languageTag)).toEqual([]);
});

it.each([
	['pt_BR', 'For Brazilian Portuguese, write pt-BR'],
	['deu', 'For German, write de'],
	['new', 'For Newari, write new-Deva'],
	['german', 'Use a BCP 47 tag, such as de']
])('says what to write instead of %s', (text, advice) => {
	expect(languageTag(text)).toBeUndefined();
	expect(tagProblem(text)).toContain(advice);
});

it("knows a language's names and direction", () => {
	expect([nameOf('es'), nameOf('zh-CN'), nameOf('fi', 'en')]).toEqual(['Español', '简体中文', 'Finnish']);
	expect(['ar', 'he', 'fa-IR', 'pa-Arab', 'pa', 'en'].map(directionOf).join()).toBe('rtl,rtl,rtl,rtl,ltr,ltr');
});

it('falls back to another region, then to English, then to anything', () => {
	expect(['zh-TW', 'haw'].map(pageLanguageOf)).toEqual(['zh-CN', 'en']);
	const all = { fi: 1, en: 2, 'pt-BR': 3 };
	expect([inLanguage(all, 'pt-PT'), inLanguage(all, 'haw'), inLanguage({ fi: 1 }, 'haw')]).toEqual([3, 2, 1]);
});
