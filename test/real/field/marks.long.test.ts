import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { marksFor } from '../../cli/grade/platforms.ts';

const ACCENTS = ['Ana Lima', 'Jürgen Müller', 'María García', 'François Dupont', '王小明'].map(
	(name, id) => `${id} ${name} Verified 10`
);

it.each([
	[['moodle-accents.zip'], ACCENTS],
	[['moodle-anonymous.zip'], [11, 12, 13].map((id) => `${id} Participant ${id} Verified 10`)],
	[['moodle-same-name.zip'], ['11 王小明 Verified 10', '12 王小明 Verified 1.67']],
	[['canvas.zip'], ['101 Ana Lima Verified 10', '102 smithdan Copied 0']],
	[
		['deep-handin.json', 'moodle-accents.zip'],
		[' Ana Lima Damaged 0', ...ACCENTS]
	]
])('grades %s', async (names, expected) => {
	const rows = await marksFor(
		Object.fromEntries(names.map((name) => [name, readFileSync(`test/real/field/marks/${name}`)]))
	);
	expect(rows.map((row) => `${row['Platform ID']} ${row['Learner']} ${row['Verdict']} ${row['Points']}`)).toEqual(
		expected
	);
});
