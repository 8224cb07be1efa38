// Reads oversized lessons and prints the result or error for each. oversized.long.test.ts caps its memory.
import { runInNewContext } from 'node:vm';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { parseCourse } from '../../../src/core/lesson/course/course.ts';
import { isSameCommand } from '../../../src/core/lesson/script/same-command.ts';
import { parseGlossary } from '../../../src/core/lesson/course/glossary.ts';
import { parseImages } from '../../../src/core/lesson/course/images.ts';
import { solutionOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';

/** Time limit per case. A case normally takes a fraction of this, but minutes if a limit is missing. */
const PATIENCE_MS = 20_000;
const MANY = 300_000;

const fence = (kind: string, text: string): string => `\`\`\`${kind}\n${text}\n\`\`\`\n`;
const nested = (open: string, close: string): string => `${open.repeat(20_000)}1${close.repeat(20_000)}`;
const tenfold = (n: number): string => `&a${n + 1} [${Array<string>(10).fill(`*a${n}`).join(', ')}]`;
/** Eleven lines of YAML aliases that expand to ten billion words. */
const ALIASES = ['&a0 lol', ...Array.from({ length: 10 }, (_, n) => tenfold(n))]
	.map((item) => `\n  - ${item}`)
	.join('');
const AS = 'a'.repeat(60);

/** Parses a minimal lesson. In error messages, `setting` is on line 6, and `body` starts on line 9 if `setting` is one line. */
function lesson(body: string, setting = 'cluster: { managers: 1 }'): Lesson {
	const text = `---\nformat: 1\ntitle: A\nsummary: B\nsource: none\n${setting}\n---\n## A {#a}\n${body}`;
	return parseLesson(text, 'a', 'en', 'en.md', { chapter: '' });
}

/** Parses a lesson with one goal. In error messages, the expression `that` is on line 11. */
const goal = (that: string): Lesson =>
	lesson(fence('check', `goal: G\nthat: ${JSON.stringify(that)}`) + fence('console', `mgr1$ : ${AS}!`));

function played(that: string): string {
	const play = new LessonPlay(goal(that));
	play.enter(0);
	play.attempt({ actions: [...solutionOf(play.runner.step)] });
	return play.untilDone() ? 'reached' : `open ${play.runner.state.steps[0]!.checks[0]!.say || 'without a reason'}`;
}

const CASES: Readonly<Record<string, () => unknown>> = {
	'aliases in the settings': () => lesson('', `era:${ALIASES}`),
	'aliases in a goal': () => lesson(fence('check', `goal: G\nthat: "true"\nwithin:${ALIASES}`)),
	'aliases in course.yaml': () => parseCourse(`chapters:\n- id:${ALIASES}`, 'course.yaml'),
	'aliases in glossary.yaml': () => parseGlossary(`a:${ALIASES}`, 'glossary.yaml'),
	'aliases in images.yaml': () => parseImages(`a:${ALIASES}`, 'images.yaml'),
	'an alias in itself': () => lesson('', 'seed: &a [*a]'),
	'a few aliases': () =>
		lesson(fence('check', 'goal: &g G\nthat: "true"\nelse: [{ say: *g }]') + fence('console', 'mgr1$ ls')),
	'brackets in the settings': () => lesson('', `view: ${nested('[', ']')}`),
	'brackets in a goal': () => lesson(fence('check', `goal: ${nested('[', ']')}`)),
	'brackets in an expression': () => goal(nested('(', ')')),
	'fewer brackets in an expression': () => goal(`${'('.repeat(2000)}1${')'.repeat(2000)}`),
	'a long sum': () => goal(`${'1+'.repeat(4000)}1 > 0`),
	'brackets in a command': () => lesson(fence('console', `mgr1$ ${nested('( ', ' )')}`)),
	'brackets in the text': () => lesson(`${nested('[', ']')}\n\n${nested('> ', '')}`),
	'a pattern as a key': () => lesson(` ${AS}!`, '"(a+)+$": 1'),
	'half a pattern as a key': () => lesson('', '"(": 1'),
	'a hostile pattern': () => played("commands.exists(c, c.line.matches('(a+)+$'))"),
	'a hostile pattern that matches': () => played("commands.exists(c, c.line.matches('(a+)+$|!'))"),
	'a hostile back-reference': () => played("commands.exists(c, c.line.matches(r'(a*)*(a*)*(a*)*(a*)*\\1\\2\\3\\4b'))"),
	'a large pattern': () => goal("'a'.matches('((a{1000}){1000}){1000}')"),
	'loops in loops': () => played(`${'[0,1,2,3,4,5,6,7,8,9].all(x, '.repeat(12)}true${')'.repeat(12)}`),
	'a text that doubles': () => played(`['ab']${'.map(x, x + x)'.repeat(40)}[0].size() == 0`),
	'a list that doubles': () => played(`[[1]]${'.map(x, x + x)'.repeat(40)}[0].size() == 0`),
	'a list that doubles without a loop': () =>
		played(`cel.bind(x, [1], ${'cel.bind(x, x + x, '.repeat(40)}x.size() == 0${')'.repeat(41)}`),
	'many fields': () => goal(`${'tasks.all(t,t.id==t.id)&&'.repeat(200)}true`),
	'blanks in a heading': () => lesson(`## B${' '.repeat(MANY)}b {#b}`),
	'braces in a heading': () => lesson(`## B${'{'.repeat(MANY)}`),
	'blanks in a choice': () => lesson(fence('predict', `ask: A\nchoices: ["[x] a${' '.repeat(MANY)}b", c]`)),
	'blanks in a quiz': () => lesson(fence('quiz', `ask: A\nchoices: ["[x] a${' '.repeat(MANY)}b => c", c => d]`)),
	'fences that never end': () => lesson('```text\n'.repeat(MANY / 4)),
	'links that never end': () => lesson('](term:'.repeat(MANY / 2)),
	'empty lines in sample output': () => lesson(fence('console', `mgr1$ ls\na${'\n'.repeat(MANY)}b`)),
	'a command that never ends': () => lesson(fence('console', `mgr1$ echo "${'a\n'.repeat(MANY)}`)),
	'many placeholders': () => String(isSameCommand(AS, `${'{{worker-token}}'.repeat(20)}b`))
};

for (const [name, run] of Object.entries(CASES)) {
	let told: string;
	try {
		const result: unknown = runInNewContext('run()', { run }, { timeout: PATIENCE_MS });
		told = typeof result === 'string' ? result : 'accepted';
	} catch (error) {
		told = (error as Error).message;
	}
	console.log(`${name} => ${told.slice(0, 300)}`);
}
