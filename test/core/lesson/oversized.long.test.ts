import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { compile } from '../../../src/clone/compile.mjs';

const ALIASES = "the aliases up to here stand for too much text. Swarmlab's limit is 1,000,000 characters.";
const STEPS = "open swarmlab: line 9: this expression takes too long. Swarmlab's limit is 5,000,000 steps.";

/** The expected message for each case in oversized-lessons.ts. */
const TOLD: Readonly<Record<string, string>> = {
	'aliases in the settings': `en.md:13: ${ALIASES}`,
	'aliases in a goal': `en.md:19: ${ALIASES}`,
	'aliases in course.yaml': `course.yaml:9: ${ALIASES}`,
	'aliases in glossary.yaml': `glossary.yaml:8: ${ALIASES}`,
	'aliases in images.yaml': `images.yaml:8: ${ALIASES}`,
	'an alias in itself': `en.md:6: ${ALIASES}`,
	'a few aliases': 'accepted',
	'brackets in the settings': "en.md:6: this is nested too deeply. Swarmlab's limit is 100 levels.",
	'brackets in a goal': "en.md:10: this is nested too deeply. Swarmlab's limit is 100 levels.",
	'brackets in an expression': "en.md:11: this expression is too long. Swarmlab's limit is 10,000 characters.",
	'fewer brackets in an expression': "en.md:11: this expression is nested too deeply. Swarmlab's limit is 250 levels.",
	'a long sum': 'en.md:11: this is nested too deeply',
	'brackets in a command': "en.md:10: this command is nested too deeply. Swarmlab's limit is 256 levels.",
	'brackets in the text': 'accepted',
	'a pattern as a key': 'en.md:6: unknown key `(a+)+$`.',
	'half a pattern as a key': 'en.md:6: unknown key `(`.',
	'a hostile pattern': 'open without a reason',
	'a hostile pattern that matches': 'reached',
	'a hostile back-reference': 'open swarmlab: line 9: this pattern takes too long; the limit is',
	'a large pattern': 'en.md:11: this pattern is too large; the limit is',
	'loops in loops': STEPS,
	'a text that doubles': STEPS,
	'a list that doubles': STEPS,
	'a list that doubles without a loop': STEPS,
	'many fields': 'accepted',
	'blanks in a heading': 'accepted',
	'braces in a heading': 'en.md:9: this step has no ID.',
	'blanks in a choice': 'accepted',
	'blanks in a quiz': 'accepted',
	'fences that never end': 'en.md:9: this fence is never closed.',
	'links that never end': 'accepted',
	'empty lines in sample output': 'accepted',
	'a command that never ends':
		"en.md:10: this command is too long; is a quote missing? Swarmlab's limit is 1,000 lines.",
	'many placeholders': 'false'
};

test(
	'an oversized lesson either parses, or fails with the file, the line and the limit',
	{ timeout: 180_000 },
	async () => {
		const script = fileURLToPath(await compile('test/core/lesson/oversized-lessons.ts'));
		const { stdout, stderr, status } = spawnSync(process.execPath, ['--max-old-space-size=400', script], {
			encoding: 'utf8',
			timeout: 170_000
		});
		expect(status, stderr).toBe(0);
		const told = stdout.trim().split('\n');
		console.log(`${told.length} oversized lessons`);
		const wanted = Object.entries(TOLD).map(([name, text]) => `${name} => ${text}`);
		expect(told.map((line, i) => line.slice(0, wanted[i]?.length))).toEqual(wanted);
	}
);
