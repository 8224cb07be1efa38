import { describe, expect, test } from 'vitest';
import { parseGlossary, termIn } from '../../../src/core/lesson/course/glossary.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';

const HEAD = `---
format: 1
title: A lesson
summary: One sentence.
source: none
cluster: { managers: 1, workers: 1 }
---
`;

const GLOSSARY = parseGlossary(
	'manager:\n  en: { name: manager, text: It decides. }\n  zh-CN: { name: 管理节点, text: 由它决定。 }\n',
	'lessons/glossary.yaml'
);
const parse = (text: string) =>
	parseLesson(text, 'a-lesson', 'en', 'lessons/a-lesson/en.md', { chapter: '' }, GLOSSARY);
const problem = (text: string): string => {
	try {
		parse(text);
	} catch (error) {
		return (error as Error).message;
	}
	return 'no error';
};

const fence = (kind: string, ...lines: string[]): string => ['```' + kind, ...lines, '```', ''].join('\n');

describe('authoring errors give the file, the line and the allowed values', () => {
	test.each([
		[
			'a newer format, whose keys we cannot know',
			HEAD.replace('format: 1', 'voice: calm\nformat: 2'),
			'lessons/a-lesson/en.md:3: this lesson has `format: 2`, so it needs a newer version of Swarmlab. Allowed: 1.'
		],
		[
			'a non-numeric format',
			HEAD.replace('format: 1', 'format: "1"'),
			'lessons/a-lesson/en.md:2: `format` must be a whole number without quotes, but it is "1". Allowed: 1.'
		],
		[
			'no format',
			HEAD.replace('format: 1\n', ''),
			'lessons/a-lesson/en.md:1: `format: 1` is missing at the top of the file.'
		],
		[
			'a preview of a step that the lesson lacks',
			HEAD.replace('source:', 'preview:') + '## One {#one}\n',
			'lessons/a-lesson/en.md:5: `preview` must be the ID of a step before the first challenge, so that it shows no solution. Incidents have none.'
		],
		[
			'an unknown key in the front matter',
			HEAD.replace('source:', 'sauce:'),
			'lessons/a-lesson/en.md:5: unknown key `sauce`. Did you mean `source`? Allowed: format, title, summary, source, minutes, side-minutes, era, cluster, seed, view, preview, files, missing, browser, define, difficulty, variants, kind.'
		],
		[
			'a diagram that the lesson does not have',
			`${HEAD}## Step {#one view="classic"}\n`,
			'lessons/a-lesson/en.md:8: this lesson has no diagram called `classic`. Allowed: replicas, raft, ingress, messages, networks, app, rollout.'
		],
		[
			'an empty row in a figure',
			`${HEAD}## Step {#one}\n${fence('figure', 'caption: x', 'rows:', '  -')}`,
			'lessons/a-lesson/en.md:10: each row of a figure needs a `label` and a `flow`, which is a list of boxes.'
		],
		[
			'a frame without boxes in a figure',
			`${HEAD}## Step {#one}\n${fence('figure', 'caption: x', 'rows:', '  - { label: a, flow: [b, { label: c }] }')}`,
			'lessons/a-lesson/en.md:10: each frame of a figure needs a `label` and a `flow`, which is a list of boxes.'
		],
		[
			'an unknown key of a check',
			`${HEAD}## Step {#one}\n${fence('check', 'goal: x', 'than: "true"')}`,
			'lessons/a-lesson/en.md:11: unknown key `than`. Did you mean `that`? Allowed: goal, that, draw, while, else, within, progress, holds, follows, test, alone.'
		],
		[
			'a check with invalid syntax',
			`${HEAD}## Step {#one}\n${fence('check', 'goal: x', 'that: services.web.running ==')}`,
			"lessons/a-lesson/en.md:11: there's a mistake in the expression `services.web.running ==`: "
		],
		[
			'an unknown name in a check',
			`${HEAD}## Step {#one}\n${fence('check', 'goal: x', 'that: servics.web.running == 5')}`,
			"lessons/a-lesson/en.md:11: there's a mistake in the expression `servics.web.running == 5`: Unknown variable: servics. Did you mean `services`?"
		],
		[
			'operators from other languages',
			`${HEAD}## Step {#one}\n${fence('check', 'goal: x', "that: swarm.quorum and swarm.leader = 'a or b'")}`,
			'. Write `&&` instead of `and`. Write `==` to compare.'
		],
		[
			'a field that no service has',
			`${HEAD}## Step {#one}\n${fence('check', 'goal: x', "that: services['web'].runing == 5")}`,
			'lessons/a-lesson/en.md:11: `services` has no field `runing`. Did you mean `running`? Allowed: image, mode,'
		],
		[
			'a field that no task has, in a filter',
			`${HEAD}## Step {#one}\n${fence('check', 'goal: x', "that: tasks.exists(t, t.service == 'web' && t.machine == 'mgr1')")}`,
			'lessons/a-lesson/en.md:11: `tasks` has no field `machine`. Allowed: name, service, slot, node,'
		],
		[
			'a command that does not parse',
			`${HEAD}## Step {#one}\n${fence('console', 'mgr1$ docker node ls )')}`,
			"lessons/a-lesson/en.md:10: this command has a syntax error: unexpected token ')'"
		],
		[
			'a command that is not complete',
			`${HEAD}## Step {#one}\n${fence('console', 'mgr1$ echo "x')}`,
			'lessons/a-lesson/en.md:10: this command is incomplete; is a quote or a bracket missing? echo "x'
		],
		[
			'Chinese punctuation in a command',
			`${HEAD}## Step {#one}\n${fence('console', 'mgr1$ docker service create ——name web nginx')}`,
			"lessons/a-lesson/en.md:10: this command contains `—`, which a shell doesn't understand."
		],
		[
			'a machine that is not there',
			`${HEAD}## Step {#one}\n${fence('console', 'mgr9$ docker node ls')}`,
			"lessons/a-lesson/en.md:10: there's no machine `mgr9` in this lesson. Available machines: mgr1, wrk1."
		],
		[
			'a fence of an unknown kind',
			`${HEAD}## Step {#one}\n${fence('consol', 'mgr1$ ls')}`,
			'lessons/a-lesson/en.md:9: unknown fence `consol`. Did you mean `console`? Allowed: console, check, predict,'
		],
		[
			'a fence that is never closed',
			`${HEAD}## Step {#one}\n\`\`\`console\nmgr1$ ls\n`,
			'lessons/a-lesson/en.md:9: this fence is never closed.'
		],
		[
			'an unknown fault',
			`${HEAD}## Step {#one}\n${fence('fault', 'explode mgr1')}`,
			'lessons/a-lesson/en.md:10: unknown fault `explode`. Allowed: stop, start,'
		],
		[
			'an unknown era',
			HEAD.replace('source:', 'era: "3.14"\nsource:') + '## S {#s}\n',
			"lessons/a-lesson/en.md:5: Swarmlab can't simulate Docker `3.14`. Available versions: 1.12.0-rc1, "
		],
		['no step at all', HEAD, 'lessons/a-lesson/en.md:8: this lesson has no steps. Start one with a heading: '],
		[
			'a step without an id',
			`${HEAD}## Step\n`,
			'lessons/a-lesson/en.md:8: this step has no ID. Add one to the heading: '
		],
		[
			'two steps with the same ID',
			`${HEAD}## A {#a}\n## B {#a}\n`,
			'lessons/a-lesson/en.md:9: another step already has the ID `a`.'
		],
		[
			'a prediction with two right answers',
			`${HEAD}## A {#a}\n${fence('predict', 'ask: x?', 'choices:', '  - "[x] a"', '  - "[x] b"')}`,
			'lessons/a-lesson/en.md:10: mark exactly one choice as the right answer: start it with `[x]`.'
		],
		[
			'two predictions with the same ID',
			`${HEAD}## A {#a}\n${fence('predict', 'ask: x?', 'choices: ["[x] a", b]')}${fence('predict', 'ask: y?', 'id: predict', 'choices: ["[x] a", b]')}`,
			'lessons/a-lesson/en.md:15: another prediction in this step already has the ID `predict`.'
		],
		[
			'a quiz without a right answer',
			`${HEAD}## A {#a}\n${fence('quiz', 'ask: x?', 'choices:', '  - "a => because"', '  - "b => because"')}`,
			'lessons/a-lesson/en.md:11: a quiz has exactly one right answer, which starts with `[x]`. This one has 0.'
		],
		[
			'a quiz with two right answers',
			`${HEAD}## A {#a}\n${fence('quiz', 'ask: x?', 'choices:', '  - "[x] a => because"', '  - "[x] b => because"')}`,
			'lessons/a-lesson/en.md:11: a quiz has exactly one right answer, which starts with `[x]`. This one has 2.'
		],
		[
			'a quiz with an answer that has no reason',
			`${HEAD}## A {#a}\n${fence('quiz', 'ask: x?', 'choices:', '  - "[x] a => because"', '  - b')}`,
			"lessons/a-lesson/en.md:13: the answer `b` has no reason. Write `=>` and why it's right or not,"
		],
		[
			'a quiz with an unknown key',
			`${HEAD}## A {#a}\n${fence('quiz', 'ask: x?', 'reveal: 1')}`,
			'lessons/a-lesson/en.md:11: unknown key `reveal`. Allowed: ask, choices, id, was, order.'
		],
		[
			'a quiz with the ID of a prediction',
			`${HEAD}## A {#a}\n${fence('predict', 'ask: x?', 'choices: ["[x] a", b]')}${fence('quiz', 'ask: y?', 'id: predict', 'choices: ["[x] a => c", b => c]')}`,
			'lessons/a-lesson/en.md:15: another prediction in this step already has the ID `predict`.'
		],
		[
			'a prediction with an invalid ID',
			`${HEAD}## A {#a}\n${fence('predict', 'ask: x?', 'choices: ["[x] a", b]', 'id: 2nd')}`,
			'lessons/a-lesson/en.md:12: `id` must start with a letter'
		],
		[
			'a term missing from the glossary',
			`${HEAD}## A {#a}\nA [word](term:manger).`,
			'lessons/a-lesson/en.md:9: the glossary has no term `manger`. Did you mean `manager`? Allowed: manager.'
		],
		[
			'an invalid diagram mark',
			`${HEAD}## A {#a}\n\n[Show me](mark:graph/web)`,
			"lessons/a-lesson/en.md:10: there's no diagram `graph`. Allowed: replicas, raft, ingress, messages, networks, app, rollout."
		],
		[
			'bold text whose end Markdown does not see',
			`${HEAD}## A {#a}\n${fence('note', '**今天：**一条命令。')}`,
			"lessons/a-lesson/en.md:10: `**` next to `：` doesn't work as emphasis here. Move the `：` outside the asterisks."
		],
		[
			'emphasis next to a link that Markdown does not recognize',
			`${HEAD}## A {#a}\n每个*[节点](https://docker.com)*都行。`,
			"lessons/a-lesson/en.md:9: `*` next to `[` doesn't work as emphasis here. Move the `[` outside the asterisks."
		],
		[
			'a goal that nothing reaches',
			`${HEAD}## A {#a}\n${fence('check', 'goal: x', 'that: swarm.active')}`,
			'step `a` has a `check`, but no commands that reach it. Add a `console` or `solution` fence.'
		]
	])('%s', (_name, text, message) => {
		expect(problem(text)).toContain(message);
	});
});

describe('the glossary', () => {
	test.each([
		[
			'a language has no name',
			'manager:\n  en: { name: manager, text: It decides. }\n  zh-CN: { text: 它做决定。 }\n',
			'lessons/glossary.yaml:3: the term `manager` has no `name` for zh-CN.'
		],
		[
			'a key is unknown',
			'# words\nnode:\n  en: { name: node, txt: A machine. }\n',
			'lessons/glossary.yaml:3: unknown key `txt`. Did you mean `text`? Allowed: name, text.'
		]
	])('%s', (_name, text, message) => {
		expect(() => parseGlossary(text, 'lessons/glossary.yaml')).toThrow(message);
	});

	test('a term that has not been translated yet is shown in English', () => {
		const glossary = parseGlossary('manager:\n  en: { name: manager, text: It decides. }\n', 'glossary.yaml');
		expect(termIn(glossary, 'manager', 'zh-CN')).toMatchObject({ name: 'manager', text: 'It decides.' });
	});

	test('a lesson carries the terms it links to, once each, and its links are buttons', () => {
		const lesson = parse(
			`${HEAD}A [manager](term:manager), [another](term:manager) and [a page](https://example.org).\n\n## A {#a}\n\n[Look](mark:raft/leader)`
		);
		expect(lesson.terms).toEqual([{ id: 'manager', name: 'manager', text: 'It decides.', other: '管理节点' }]);
		expect(lesson.intro).toContain(
			'<button type="button" class="term" aria-haspopup="dialog" data-term="manager">manager</button>'
		);
		expect(lesson.intro).toContain('<a href="https://example.org" target="_blank" rel="noreferrer">a page</a>');
		expect(lesson.steps[0]!.blocks[0]).toMatchObject({
			html: '<p><button type="button" class="jump" data-points-at="raft/leader">Look</button></p>\n'
		});
	});
});

describe('a parsed lesson', () => {
	test('commands keep their continuation lines, and are separated from their output', () => {
		const lesson = parse(
			`${HEAD}## A {#a}\n${fence('console', 'mgr1$ for i in 1 2', 'do echo $i', 'done', '1', '2', 'wrk1$ ls \\', '  -l')}`
		);
		expect(lesson.steps[0]!.blocks).toEqual([
			{ type: 'command', command: { node: 'mgr1', text: 'for i in 1 2\ndo echo $i\ndone' }, line: 10 },
			{ type: 'output', text: '1\n2' },
			{ type: 'command', command: { node: 'wrk1', text: 'ls \\\n  -l' }, line: 15 }
		]);
	});

	test("the article's shell prompts are recognized", () => {
		const lesson = parse(`${HEAD}## A {#a}\n${fence('console', 'root@mgr1 $ docker version', 'root@wrk1 docker ps')}`);
		expect(lesson.steps[0]!.blocks).toMatchObject([
			{ command: { node: 'mgr1', text: 'docker version' } },
			{ command: { node: 'wrk1', text: 'docker ps' } }
		]);
	});

	test("an author's HTML is escaped, and a link can't run scripts", () => {
		const lesson = parse(`${HEAD}## A {#a}\n<script>alert(1)</script> [x](javascript:alert(1)) ok\n`);
		const html = (lesson.steps[0]!.blocks[0] as { html: string }).html;
		expect(html).toContain('&lt;script&gt;');
		expect(html).not.toContain('href="javascript');
	});
});
