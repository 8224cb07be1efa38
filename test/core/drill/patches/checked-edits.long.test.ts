import * as fc from 'fast-check';
import { FAILSAFE_SCHEMA, load, mergeTag } from 'js-yaml';
import { expect, test } from 'vitest';
import { changedRows } from '../../../../src/core/drill/output/excerpts.ts';
import { SourceRedactor } from '../../../../src/core/redaction/source-redactor.ts';
import type { Source } from '../../../../src/core/drill/input.ts';
import { changesOnly, checkedEdits } from '../../../../src/core/drill/patches/checked-edits.ts';
import type { Edit } from '../../../../src/core/drill/patches/edits.ts';
import { readStackFile, type StackFile } from '../../../../src/core/drill/stack/stack-file.ts';
import { eraOf } from '../../../../src/core/era/eras.ts';
import { orderOf } from '../drilled.ts';
import { randomStack } from './random-stacks.ts';

const sourcesOf = (...texts: string[]): Source[] => texts.map((text) => ({ name: 'compose.yaml', text }));

function fileOf([first, ...overrides]: Source[]): StackFile {
	const order = orderOf(first!.text, { overrides });
	return readStackFile(order, eraOf(order.swarm.era), new SourceRedactor('')).file!;
}

/** Lists each scalar with its key path. For an independent check, this uses a different YAML library from the code under test. */
function valuesIn(text: string): string[] {
	const flat = (value: unknown, keys: string): string[] =>
		typeof value === 'string'
			? [`${keys}=${value}`]
			: Object.entries(value as object).flatMap(([key, item]) => flat(item, `${keys}.${key}`));
	return flat(load(text, { schema: FAILSAFE_SCHEMA.withTags(mergeTag) }), '');
}

test("edits only change the keys that they name, and keep the author's text", async () => {
	let count = 0;
	const property = fc.property(randomStack, ({ texts, edits }) => {
		const sources = sourcesOf(...texts);
		const after = checkedEdits(fileOf(sources), sources, 'web', edits)!.map(({ text }) => text);
		const [old, now] = [texts.flatMap(valuesIn), after.flatMap(valuesIn)];
		const names = (edit: Edit, value: string): boolean => value.startsWith(`.services.web.${edit.keys}`);
		const added = now.filter((value) => !old.includes(value));
		const lost = old.filter((value) => !now.includes(value));
		expect(added.filter((value) => !edits.some((edit) => names(edit, value)))).toEqual([]);
		expect(lost.filter((value) => !edits.some((edit) => 'set' in edit && names(edit, value)))).toEqual([]);
		expect(edits.filter((edit) => !added.some((value) => names(edit, value)))).toEqual([]);
		for (const [i, text] of texts.entries()) {
			for (const written of text.match(/# \w+|(one|two)[:=][^\r\n,}]*/g) ?? []) expect(after[i]).toContain(written);
			expect(after[i]).not.toMatch(text.includes('\r') ? /[^\r]\n/ : /\r/);
			// If a block scalar ends the file, Docker treats the final newline as part of its value.
			if (text.includes('|')) expect(after[i]!.endsWith(' more')).toBe(text.endsWith(' more'));
			else expect(after[i]!.endsWith('\n')).toBe(text.endsWith('\n'));
			if (text.startsWith('{')) expect(JSON.parse(after[i]!)).toHaveProperty('services');
		}
		count++;
	});
	await fc.assert(property, { seed: Number(process.env['SEED'] ?? 1), numRuns: Number(process.env['SEEDS'] ?? 60) });
	console.log(`${count} stacks edited`);
	expect(count).toBeGreaterThan(0);
});

test.for([
	['replicas: 1', 'replicas: 2', true],
	['03:30', '03:30, a.b: "true"', true],
	['03:30', '210', false],
	['0440', '"0440"', false],
	['80:80', '81:80', false],
	['image: redis', 'image: redis, deploy: {replicas: 2}', false],
	['3.8', '3.9', false],
	['replicas: 1', 'replicas: [', false]
] as const)("changing %s to %s stays within the patch's edits: %s", ([from, to, isWithin]) => {
	const text =
		'version: "3.8"\nservices:\n  web: {image: nginx, ports: ["80:80"], deploy: {replicas: 1, labels: {at: 03:30, mode: 0440}}}\n  db: {image: redis}';
	const edits = [
		{ keys: 'deploy.replicas', set: 2 },
		{ keys: 'deploy.labels', add: ['a.b=true'] }
	];
	const before = sourcesOf(text);
	expect(changesOnly(fileOf(before), [before, sourcesOf(text.replace(from, to))], 'web', edits)).toBe(isWithin);
});

test.for(['\n', '\r\n'])("the last line isn't shown as changed if it only gains the line ending %j", (end) => {
	const text = ['web:', '  environment:', '    DB_PASSWORD: x'].join(end);
	const [change] = changedRows(sourcesOf(text), sourcesOf(`${text}${end}  init: true`));
	expect(change!.rows.map((row) => row.sign + row.text)).toEqual([' web:', '+  init: true']);
});
