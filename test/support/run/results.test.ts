import { expect, it } from 'vitest';
import { replaceFile } from '../replace-file.ts';
import { reportOptions } from './results.ts';

it('repeats only the failed files, and the whole suite after an interrupted run', () => {
	const files = (): string[] => reportOptions('example', true).filter((word) => !word.startsWith('--'));
	const testResults = ['passed', 'failed'].map((status) => ({ name: `${status}.test.ts`, status }));
	replaceFile('test/output/results/example.json', JSON.stringify({ testResults }));
	expect([files(), files()]).toEqual([['failed.test.ts'], []]);
});
