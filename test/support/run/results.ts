// Saves each suite's results, so that `.ci/run --failed` can repeat only the files that failed.
import { existsSync, readFileSync, rmSync } from 'node:fs';

/** The part of Vitest's JSON report that we read. */
interface Results {
	testResults: { name: string; status: string }[];
}

/**
 * Returns Vitest's options for a suite. They only print failures and totals.
 * @param onlyFailed true to select the files that failed last time. The whole suite runs if none did, as after an
 * interruption or an error outside the tests.
 */
export function reportOptions(suite: string, onlyFailed: boolean): string[] {
	const file = `test/output/results/${suite}.json`;
	const earlier = onlyFailed && existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Results).testResults : [];
	rmSync(file, { force: true });
	return [
		...['minimal', 'json', './test/support/run/run-log.ts'].map((name) => `--reporter=${name}`),
		`--outputFile.json=${file}`,
		...earlier.filter(({ status }) => status !== 'passed').map(({ name }) => name)
	];
}
