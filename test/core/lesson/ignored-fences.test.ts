import { expect, it } from 'vitest';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';

const RULE = "name: site\nsay: It answers\nbroken: It's down.\nthat: serves('web')";
const HEAD = '---\nformat: 1\ntitle: T\nsummary: S\n---\n## A {#a}\nText\n\n';
const lessonOf = (body: string): Lesson => parseLesson(`${HEAD}${body}\n`, 'own', 'en', 'own.md', { chapter: '' });
const fenced = (opening: string, text = RULE): string => `${opening}\n${text}\n${/^\W*?[`~]+/.exec(opening)![0]}`;

it.each([
	...['```yaml always', '```yml {.always}', '```text Always', '```yaml'].map((one) => [fenced(one), 'always']),
	...['~~~always', '~~~~ always', '~~~yaml always', '  ```always', '> ```always'].map((one) => [fenced(one), 'always']),
	[fenced('```yaml check', 'goal: G'), 'check'],
	[fenced('~~~predict', 'ask: Why?'), 'predict'],
	[fenced('```sh solution', 'mgr1$ ls'), 'solution'],
	[fenced('~~~console', 'mgr1$ ls'), 'console']
])('%j is only text, and gets a warning', (body, name) => {
	const { steps, warnings } = lessonOf(body);
	expect(steps[0]!.always).toBeUndefined();
	expect(warnings).toEqual([{ line: 9, problem: expect.stringContaining(`If you meant it as \`${name}\``) as string }]);
});

it.each([
	fenced('```always'),
	fenced('```yaml', 'restart: always'),
	fenced('~~~yaml', 'restart: always'),
	fenced('```yaml title="Health check"', 'test: ls'),
	fenced('````text', fenced('~~~always'))
])('%j gets no warning', (body) => expect(lessonOf(body).warnings).toBeUndefined());

it.each([
	['', '`site` is empty'],
	['""', '`site` is empty'],
	['8080:80', 'Write `8080`, not `8080:80`']
])('`site: %s` is refused', (site, message) => {
	expect(() => lessonOf(fenced('```always', `${RULE}\nsite: ${site}`))).toThrow(message);
});
