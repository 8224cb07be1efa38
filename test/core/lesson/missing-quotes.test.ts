import { expect, it } from 'vitest';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { YamlNode } from '../../../src/core/lesson/yaml/yaml-node.ts';

const parsing = (yaml: string) => (): unknown => YamlNode.parse(yaml, 'en.md', 11);

it.each([
	['- ', '[x] Three => They are a majority.'],
	['- ', '[x] Three => Count them: three'],
	['- ', '`web` runs'],
	['- say: ', 'Use this: mgr1'],
	['goal: ', '`web` runs'],
	['goal: ', 'Run this:'],
	['goal: ', '**Really** do it'],
	['goal: ', '[Show me](mark:raft) again'],
	['goal: ', '{name} runs'],
	['goal: ', '> 3 replicas'],
	['goal: ', '@mgr1 say "hi"'],
	['that: ', '!has(services.web)'],
	['that: ', 'a ? b : c']
])('%s%s needs quotes, and passes with the ones that the advice shows', (before, text) => {
	const withValue = (value: string): string => `first: 1\nlist:\n  ${before}${value}\nlast: 1`;
	expect(parsing(withValue(text))).toThrow(`en.md:13: Put this text in quotes: ${JSON.stringify(text)}`);
	expect(parsing(withValue(JSON.stringify(text)))).not.toThrow();
});

it.each(['"not closed', '"web" runs', "'it's up'", '"say "hi" now"', String.raw`"a \d b"`])(
	'the quotes in %s are reported on their own line',
	(text) => {
		expect(parsing(`goal: ${text}\nthat: a`)).toThrow('en.md:11: Put this text in quotes, from its start to its end.');
	}
);

it('names the first of two texts without quotes', () => {
	expect(parsing('a: `one`\nb: `two`')).toThrow('en.md:11: Put this text in quotes: "`one`"');
});

it.each([
	'a: 1\n  b: 2',
	'a: "x"\n  b: 2',
	'a:\n  - when: x\n   say: b',
	'a:\n\t- b',
	'a: 1\na: 2',
	'a: 1\nb c\nd: 1',
	'a: { managers: 1 workers: 2 }',
	'a: { managers: 1\nb: 1',
	'a: [one, two\nb: 1'
])("%j isn't blamed on quotes", (yaml) => {
	expect(parsing(yaml)).toThrow("this isn't valid YAML");
});

it.each([
	[3, '2024', ''],
	[3, 'Swarm: a start', ''],
	[9, 'A', 'check\nthat: "true"\ngoal: [web]'],
	[12, 'A', 'check\ngoal: A\nthat: "true"\nelse:\n  - when: "true"\n    say: 404'],
	[10, 'A', 'predict\nask: A\nchoices:\n  - Yes: it does\n  - "[x] No"'],
	[10, 'A', 'quiz\nask: A\nchoices:\n  - 3\n  - "[x] No => B"']
])("line %i of a lesson needs quotes, also if it's valid YAML (%s, %j)", (line, title, fence) => {
	const text = `---\nformat: 1\ntitle: ${title}\nsummary: B\n---\n## A {#a}\n~~~${fence}\n~~~\n`.replaceAll('~', '`');
	expect(() => parseLesson(text, 'a', 'en', 'en.md', { chapter: '' })).toThrow(
		`en.md:${line}: Put this text in quotes`
	);
});

const REST = '~~~check\ngoal: B\nthat: "true"\n~~~\n~~~solution\nmgr1$ docker ps\n~~~\n';
const warnedLines = (title: string, fence: string): number[] => {
	const text = `---\nformat: 1\ntitle: ${title}\nsummary: B\n---\n## A {#a}\n~~~${fence}\n~~~\n${REST}`.replaceAll(
		'~',
		'`'
	);
	return (parseLesson(text, 'a', 'en', 'en.md', { chapter: '' }).warnings ?? []).map(({ line }) => line);
};

it.each([
	[3, 'Lesson #2', 'check\ngoal: A\nthat: "true"'],
	[8, 'A', 'check\ngoal: Remove the lines with # in front\nthat: "true"'],
	[8, 'A', 'check\ngoal: 删除以 # 开头的行\nthat: "true"'],
	[12, 'A', 'check\ngoal: A\nthat: "true"\nelse:\n  - when: "true"\n    say: Restart task #1.'],
	[10, 'A', 'predict\nask: A\nchoices:\n  - Task #1\n  - "[x] No"']
])('line %i gets a warning, because # cuts its text short (%s, %j)', (line, title, fence) => {
	expect(warnedLines(title, fence)).toEqual([line]);
});

it.each([
	'goal: "Restart task #1" # the first one\nthat: "true"',
	'goal: Use C#\nthat: services.web.running == 2 # both tasks',
	'goal: |\n  Restart task #1\n# a comment\nthat: true #always',
	'goal: Restart it\n  # a comment\nthat: "true"'
])('%j gets no warning', (fence) => {
	expect(warnedLines('A', `check\n${fence}`)).toEqual([]);
});
