// Tests that rules.txt accounts for every rule of swarm mode in SEMANTICS.md, and that the tests it names exist.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { sharedPath } from '../reference/shared-path.ts';

const TABLE = 'test/real/semantics/rules.txt';
const NOT_SIMULATED = 'not simulated: ';

interface Rule {
	section: string;
	text: string;
	/** A fingerprint of the rule's text. Editing the rule changes it, which forces a review of the rule's tests. */
	print: string;
}

/** Extracts one rule from each list item, table row and paragraph in the numbered sections. */
function rulesOf(markdown: string): Rule[] {
	const rules: Rule[] = [];
	const lines = markdown.split('\n');
	let section = '';
	let paragraph: string[] | undefined;
	const end = (): void => {
		const text = paragraph
			?.join(' ')
			.replace(/^(\||\*(?= )|-(?= )|\d+\.) *|\*\*/g, '')
			.replace(/\s+/g, ' ')
			.trim();
		if (text) rules.push({ section, text, print: createHash('sha256').update(text).digest('hex').slice(0, 6) });
		paragraph = undefined;
	};
	lines.forEach((line, i) => {
		const isRow = line.startsWith('|');
		if (line === '' || isRow || /^(#|\* | *- |\d+\. )/.test(line) || lines[i - 1]?.startsWith('|')) end();
		if (line.startsWith('#')) section = /^#+ ([\d.]*\d)/.exec(line)?.[1] ?? '';
		else if (section && !isLineOfHeader(line) && !isLineOfHeader(lines[i + 1])) (paragraph ??= []).push(line.trim());
	});
	end();
	return rules;
}

const isLineOfHeader = (line = ''): boolean => /^\|[-| ]+\|$/.test(line);

/** Maps each rule's fingerprint to the tests that cover it. */
function readTable(): Map<string, string[]> {
	const table = new Map<string, string[]>();
	let covers: string[] = [];
	for (const line of readFileSync(TABLE, 'utf8').split('\n')) {
		const rule = /^([0-9a-f]{6}) /.exec(line);
		if (rule) table.set(rule[1]!, (covers = []));
		else if (line.startsWith('\t')) covers.push(line.trim());
	}
	return table;
}

/** Checks a reference of the form `file: text`, where the text is the start of a test title or a phrase from a data file. */
function exists(cover: string): boolean {
	const colon = cover.indexOf(': ');
	const path = resolve('test', cover.slice(0, colon));
	return (
		existsSync(path) &&
		readFileSync(path, 'utf8')
			.replaceAll("\\'", "'")
			.includes(cover.slice(colon + 2))
	);
}

test('every rule of SwarmKit has a test', () => {
	const rules = rulesOf(readFileSync(sharedPath('reference', 'swarmkit', 'SEMANTICS.md'), 'utf8'));
	const table = readTable();
	const untested = rules.filter(({ print }) => !table.get(print)?.length);
	expect(
		untested.map(({ section, print, text }) => `${section}: ${print} ${text.slice(0, 60)}`),
		`new or changed rules: find or write a test for each, and add it to ${TABLE}`
	).toEqual([]);
	const prints = new Set(rules.map(({ print }) => print));
	expect([...table.keys()].filter((print) => !prints.has(print))).toEqual([]);

	const covers = new Set([...table.values()].flat());
	const tests = [...covers].filter((cover) => !cover.startsWith(NOT_SIMULATED));
	expect(tests.filter((cover) => !exists(cover))).toEqual([]);
	const left = [...table.values()].filter(([cover]) => cover!.startsWith(NOT_SIMULATED)).length;
	console.log(`${rules.length} rules: ${rules.length - left} covered by ${tests.length} tests, ${left} not simulated`);
	expect(rules.length).toBeGreaterThan(250);
	expect(left).toBeLessThan(10);
});
