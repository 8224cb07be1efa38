import { expect, it } from 'vitest';
import { entriesOf } from '../../../../src/app/course/cheat-sheet/entries.ts';
import type { CheatSheet } from '../../../../src/app/catalog/cheat-sheet.ts';
import type { SearchIndex } from '../../../../src/app/catalog/search-index.ts';
import { parseRoute, writeRoute } from '../../../../src/app/routing/route.ts';
import { Search } from '../../../../src/app/course/search/search.ts';
import { cheatSheet as en } from '../../../../src/languages/en/cheat-sheet.ts';
import { byLanguage, type Language } from '../../../../src/core/locale/languages.ts';
import { cheatSheet as zhCN } from '../../../../src/languages/zh-CN/cheat-sheet.ts';
import { lessonFiles } from '../../../../src/site/lesson-files.ts';
import { wholeCourse } from '../../../course/course.ts';

const { lessons, course } = wholeCourse();
const { index, files } = lessonFiles(lessons, course);
const read = (address: string): unknown => JSON.parse(files.get(address) as string);
const entries = byLanguage((language) =>
	entriesOf(read(index.cheatSheet[language]) as CheatSheet, language === 'en' ? en : zhCN)
);
const searches = byLanguage(
	(language) => new Search(read(index.search[language]) as SearchIndex, [], entries[language])
);
const found = (language: Language, typed: string): string[] =>
	searches[language].find(typed).entries.map(({ entry }) => entry.id);

it.each<[Language, string, string]>([
	['en', 'cheat sheet', ''],
	['en', 'cheatsheet', ''],
	['zh-CN', '速查表', ''],
	['en', 'docker service update', 'docker-service-update'],
	['en', '--update-delay', 'docker-service-update--update-delay'],
	['zh-CN', '网络', 'topic-networks']
])('in %s, "%s" first finds the entry "%s"', (language, typed, id) => {
	expect(found(language, typed)[0]).toBe(id);
});

it('finds no entry if only some words are in its name', () => {
	expect(found('en', 'leaked token')).toEqual([]);
});

it('gives each entry a unique URL', () => {
	const ids = entries.en.map(({ id }) => id);
	expect(new Set(ids).size).toBe(ids.length);
	for (const entry of ids.filter(Boolean))
		expect(parseRoute(writeRoute({ page: 'cheat-sheet', entry }))).toEqual({ page: 'cheat-sheet', entry });
	expect(parseRoute('#/cheat-sheet')).toEqual({ page: 'cheat-sheet' });
});
