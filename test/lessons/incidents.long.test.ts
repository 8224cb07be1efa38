// Plays each cause of the course's incidents once. SEEDS=16 plays that many variants of each.
import { expect, test } from 'vitest';
import { testLanguages } from '../../src/cli/lessons/test.ts';
import { chosen } from './chosen.ts';
import { incidents } from './incidents.ts';

const seeds = Number(process.env['SEEDS'] ?? 0);

test.each(chosen(incidents()))(
	'$id has its symptom, and only real fixes pass',
	({ id, languages }) => {
		const reports = testLanguages(languages, { seeds });
		const { tally } = reports[0]!;
		console.log(`${id}: ${tally['CI-8']} variants, ${tally['CI-2'] + tally['CI-3']} fixes, ${tally['CI-4']} refusals`);
		expect(reports.flatMap(({ problems }) => problems)).toEqual([]);
		expect(tally['CI-8']).toBeGreaterThan(0);
	},
	1_800_000
);
