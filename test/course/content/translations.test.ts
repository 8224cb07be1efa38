import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { LANGUAGES } from '../../../src/core/locale/languages.ts';
import { readAll } from '../../../src/cli/lessons/read-all.ts';
import { lintLanguages } from '../../../src/cli/lessons/test.ts';
import { startTranslations } from '../../../src/cli/lessons/translate.ts';
import { checksOf, commandsOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import {
	findLessons,
	lessonsAffectedBy,
	readEdited,
	readOriginal,
	skippedFiles
} from '../../../src/site/find-lessons.ts';
import { lessonFiles } from '../../../src/site/lesson-files.ts';
import { readLessons } from '../../../src/site/read-lessons.ts';
import { courseLesson } from '../course.ts';

const ORIGINAL = `---
format: 1
title: Scale
summary: More replicas.
source: https://example.org
cluster: { managers: 1, workers: 1 }
---

## Start {#start show="diagram"}

~~~predict
ask: How many?
choices:
  - say: "[x] Two => You asked for two."
    that: services.web.running == 2
  - One
reveal: 1
~~~

Run this:

~~~console
mgr1$ docker service create --name web --replicas 2 nginx
~~~

~~~after
goals
~~~

Well done.

~~~check
goal: It runs
that: services.web.running == 2
else:
  - { advice: missing, service: web }
  - when: services.web.desired != 2
    say: Wrong number.
  - say: Wait.
~~~

~~~wrong
mgr1$ docker service create --name web nginx
# => Wrong number
~~~
`;
const TRANSLATION = `---
original: en.md
title: 扩容
summary: 更多副本。
---

## 开始 {#start}

~~~predict
ask: 有几个？
choices:
  - "[x] 两个 => 你要了两个。"
  - 一个
~~~

执行：

[console]

很好。

~~~check
goal: 正在运行
else:
  - 数量不对。
  - 等一等。
~~~

~~~wrong
# => 数量不对
~~~
`;
const ADVICE = 'missing:\n  when: "!has(services.{service})"\n  en: No {service}.\n  zh-CN: 没有 {service}。\n';

const root = mkdtempSync(join(tmpdir(), 'swarmlab-translations-'));
afterAll(() => rmSync(root, { recursive: true }));

type Files = Record<string, string | undefined>;

function folderWith(changed: Files = {}): string {
	const folder = join(mkdtempSync(join(root, 'course-')), 'a');
	mkdirSync(folder);
	const files: Files = { 'en.md': ORIGINAL, 'zh-CN.md': TRANSLATION, '../advice.yaml': ADVICE, ...changed };
	for (const [name, text] of Object.entries(files))
		if (text) writeFileSync(join(folder, name), text.replaceAll('~', '`'));
	return folder;
}

function lint(changed?: Files): { lessons: Lesson[]; problems: string[]; warnings: string[] } {
	const { lessons, mistakes } = readAll([folderWith(changed)]);
	const reports = lintLanguages(lessons);
	const problems = [...mistakes, ...reports.flatMap((one) => one.problems)].map((text) =>
		text.replace(/^(?:\w:)?[^:]*\//, '')
	);
	return { lessons, problems, warnings: reports.flatMap((one) => one.warnings) };
}

const withoutLines = (value: unknown): string => JSON.stringify(value).replace(/"line":\d+/g, '');
const en = (old: string, now: string): Files => ({ 'en.md': ORIGINAL.replace(old, now) });
const zh = (old: string | RegExp, now: string): Files => ({ 'zh-CN.md': TRANSLATION.replace(old, now) });

describe('a text-only translation', () => {
	it('gives the same lesson as a complete translation', () => {
		const words =
			'Scale=扩容|More replicas.=更多副本。|Start=开始|How many?=有几个？|Two=两个|You asked for two.=你要了两个。|One=一个|Run this:=执行：|Well done.=很好。|It runs=正在运行|Wrong number.=数量不对。|Wait.=等一等。|Wrong number=数量不对';
		const complete = words
			.split('|')
			.reduce((text, pair) => text.replace(...(pair.split('=') as [string, string])), ORIGINAL);
		expect(lint()).toMatchObject({ lessons: { length: 2 }, problems: [], warnings: [] });
		expect(withoutLines(lint())).toBe(withoutLines(lint({ 'zh-CN.md': complete })));
	});

	it("starts from the original's text, inherits its logic, and is flagged when the original's text changes", () => {
		const folder = folderWith({ 'zh-CN.md': undefined });
		expect(startTranslations(folder, undefined)).toContain('Created');
		expect(startTranslations(folder, undefined)).toContain('nothing was written');
		const started = readFileSync(join(folder, 'zh-CN.md'), 'utf8');
		expect(started).not.toMatch(/docker|services\.|managers/);
		const logic = `${ORIGINAL.replaceAll(' 2', ' 3')}\n~~~solution alt\nmgr1$ true\n~~~\n`;
		const { lessons, ...said } = lint({ 'zh-CN.md': started, 'en.md': logic });
		expect(said).toEqual({ problems: [], warnings: [] });
		const step = lessons[1]!.steps[0]!;
		expect(checksOf(step)[0]!.that).toBe('services.web.running == 3');
		expect(commandsOf(step)[0]!.text).toContain('--replicas 3');
		const swapped = en('Wrong number.\n  - say: Wait.', 'Wait.\n  - say: Wrong number.');
		const [warning] = lint({ 'zh-CN.md': started, ...swapped }).warnings;
		expect(warning).toContain('zh-CN.md:7: step `start`: the words in en.md:9 have changed.');
		const confirmed = started.replace(/from="\w+"/, /from="\w+"/.exec(warning!)![0]);
		expect(lint({ 'zh-CN.md': confirmed, ...swapped }).warnings).toEqual([]);
		const needingQuotes = started.replace('Wrong number.', '`web`: falsche Zahl.').replace(/^(title: "?)/m, '$1Neu: ');
		expect(lint({ 'zh-CN.md': needingQuotes }).problems).toEqual([]);
	});

	it.each([
		[24, '`else` must list 2 texts, in the order of en.md:32, but it has 1.', zh('  - 等一等。\n', '')],
		[26, 'write only the text here', zh('- 等一等', '- say: 等一等')],
		[24, 'unknown key `that`. Allowed: goal, else.', zh('else:', 'that: true\nelse:')],
		[23, '`goal` is missing', zh('goal: 正在运行\n', '')],
		[12, '`[x]` must mark the same choice', zh('[x] ', '')],
		[22, 'text comes next (en.md:30), but this is the fence `check`. Where a fence', zh('[console]', '')],
		[18, 'this fence comes from en.md:22', zh('[console]', '~~~console\nmgr1$ ls\n~~~')],
		[30, 'its commands come from en.md:42', zh('# =>', 'mgr1$ ls\n# =>')],
		[29, 'the fence `hint` comes next (en.md:42)', en('~~~wrong', '~~~hint\nLook.\n~~~\n~~~wrong')],
		[32, "this is text, which en.md:9 doesn't have here", zh(/$/, '多余。')],
		[7, "a translation's heading can't have `.challenge`. Allowed: #id", zh('#start', '#start .challenge')]
	])("falls back to the original step if it doesn't match: line %i, %s", (line, problem, files) => {
		const { problems, lessons } = lint(files);
		expect(problems).toEqual([
			expect.stringContaining(`zh-CN.md:${line}: step \`start\` doesn't fit en.md: ${problem}`)
		]);
		expect(lessons[1]).toMatchObject({ title: '扩容', steps: [{ title: 'Start' }] });
	});

	it('names a step whose ID has changed', () => {
		expect(lint(en('#start', '#begin')).problems.join('\n')).toMatch(
			/^zh-CN.md:7: .*Allowed: \{#begin\}.\n.*`begin`.*missing/
		);
	});

	it.each([
		[/^zh-CN.md:2: .*no such file/, { 'en.md': undefined }],
		[/^zh-CN.md:2: .*such as en.md/, zh('en.md', '../b/en.md')],
		[/^zh-CN.md:3: .*can't have `era`/, zh('title', 'era: "29"\ntitle')],
		[/^en.md:23: there's no machine `mgr9`/, en('mgr1$', 'mgr9$')]
	])('reports a mistake once, where it is: %s', (message, files) => {
		expect(lint(files).problems).toEqual([expect.stringMatching(message)]);
	});

	it("can be the English file, but both files can't be text-only", () => {
		const english = { 'en.md': TRANSLATION.replace('en.md', 'zh-CN.md') };
		expect(lint({ ...english, 'zh-CN.md': ORIGINAL })).toMatchObject({
			problems: [],
			lessons: [{ language: 'zh-CN' }, { language: 'en' }]
		});
		expect(lint(english).problems[0]).toContain('zh-CN.md is a translation, too');
	});

	it('is reloaded with its original, and a mismatch only throws when the translation itself is saved', () => {
		const { files, course } = findLessons([folderWith(zh('[console]', ''))]);
		const [original, translation] = [files[0]!, files[1]!];
		expect(lessonsAffectedBy(original.path, files)).toEqual(files);
		expect(lessonsAffectedBy(translation.path, files)).toEqual([translation]);
		expect(readEdited(translation, course, original.path).steps).toHaveLength(1);
		expect(() => readEdited(translation, course, translation.path)).toThrow("doesn't fit");
	});

	it('is used throughout the course, and always matches its original', () => {
		const { files } = findLessons(['lessons']);
		const translations = files.filter(({ language }) => language !== 'en');
		expect(translations.filter((file) => !readOriginal(file))).toEqual([]);
		expect(
			translations.flatMap((file) => courseLesson(file).misfits?.map((one) => ({ file: file.shown, ...one })) ?? [])
		).toEqual([]);
		console.log(`${translations.length} translations`);
		expect(translations.length).toBeGreaterThan(0);
	});
});

describe("a lesson in a language that the page doesn't have", () => {
	const languagesOf = (files: Files): string[] => lint(files).lessons.map(({ language }) => language);

	it('is started by `translate`, fits its original, and takes advice in its own language or in English', () => {
		const folder = folderWith({ '../advice.yaml': `${ADVICE}  fi: Ei ole {service}.\n` });
		for (const tag of ['fi', 'pt-BR']) expect(startTranslations(folder, tag)).toContain(`${tag}.md`);
		expect(startTranslations(folder, 'fi')).toContain('already has fi.md');
		const { lessons, mistakes } = readAll([folder]);
		expect([...mistakes, ...lintLanguages(lessons).flatMap(({ problems }) => problems)]).toEqual([]);
		expect(lessons.map(({ language, steps }) => [language, checksOf(steps[0]!)[0]!.else[0]!.say])).toEqual([
			['en', 'No web.'],
			['zh-CN', '没有 web。'],
			['fi', 'Ei ole web.'],
			['pt-BR', 'No web.']
		]);
	});

	it('can be the only file, or the original, in any case', () => {
		const alone = { 'en.md': undefined, 'zh-CN.md': undefined, 'PT-br.md': ORIGINAL };
		expect(languagesOf(alone)).toEqual(['pt-BR']);
		expect(languagesOf({ ...alone, 'en.md': TRANSLATION.replace('en.md', 'pt-br.md') })).toEqual(['pt-BR', 'en']);
	});

	it("isn't seen in notes and drafts", () => {
		const drafts = ['README', 'notes', 'new', 'old', 'en-draft', 'en-copy'].map((name) => [`${name}.md`, ORIGINAL]);
		const files = { ...(Object.fromEntries(drafts) as Files), 'to-do.md': '- Write a second step' };
		expect(languagesOf(files)).toEqual(['en', 'zh-CN']);
		expect(skippedFiles(folderWith(files))).toEqual([]);
	});

	it.each([
		['pt_BR.md', TRANSLATION, 'For Brazilian Portuguese, write pt-BR'],
		['german.md', TRANSLATION, "`german` isn't a language tag. Use a BCP 47 tag"],
		['fi.md', '## Alku', "it doesn't start with settings"]
	])('gets a warning if %s is skipped', (name, text, warning) => {
		expect(skippedFiles(folderWith({ [name]: text }))).toEqual([expect.stringContaining(warning)]);
	});

	it("is in the site's index, with its own title", () => {
		const { lessons, course } = readLessons([folderWith({ 'fi.md': TRANSLATION.replace('扩容', 'Skaalaus') })]);
		const { index } = lessonFiles(lessons, course);
		expect(index.languages).toEqual([...LANGUAGES, 'fi']);
		expect(index.lessons[0]).toMatchObject({ title: { en: 'Scale', fi: 'Skaalaus' } });
		expect(index.lessons[0]!.files['fi']).toContain('a/fi-');
		expect(index.search['fi']).toContain('search-fi-');
	});
});

describe('shared advice', () => {
	const reasons = (files?: Files): unknown[] => lint(files).lessons.map(({ steps }) => checksOf(steps[0]!)[0]!.else[0]);

	it('has its placeholders filled in, in each language', () => {
		const when = '!has(services.web)';
		expect(reasons()).toEqual([
			{ when, say: 'No web.' },
			{ when, say: '没有 web。' }
		]);
	});

	it('asks for patience in each language', () => {
		const entry = 'en: Soon {service}.\n  zh-CN: 好。\n  waiting: true';
		expect(reasons({ 'advice.yaml': `missing:\n  ${entry}` })).toMatchObject([
			{ kind: 'waiting' },
			{ kind: 'waiting' }
		]);
	});

	it("is overridden by an item's own `when` and by the lesson's own file", () => {
		expect(reasons(en('web }', 'web, when: "false" }'))[1]).toEqual({ when: 'false', say: '没有 web。' });
		const own = { 'advice.yaml': 'missing:\n  en: Try {service} with ${tag} or {{end}}' };
		expect(reasons(own)[1]).toEqual({ say: 'Try web with ${tag} or {{end}}' });
	});

	it.each([
		['en.md:36: advice.yaml has no `mising`. Did you mean `missing`?', en('missing', 'mising')],
		['en.md:36: the advice `missing` needs a value for `service`', en(', service: web', '')],
		['en.md:36: unknown key `servce`', en('service: web', 'servce: web')],
		['en.md:36: this advice is too long', en('web }', `${'w'.repeat(2000)} }`)],
		['en.md:36: the advice `missing` needs an advice.yaml', { '../advice.yaml': undefined }],
		['advice.yaml:1: `missing`: unknown key `say`', { '../advice.yaml': 'missing: { say: No. }' }]
	])('reports %s', (message, files) => {
		expect(lint(files).problems).toEqual([expect.stringContaining(message)]);
	});
});
