// `npm test -- [VITEST OPTION…]` runs the quick tests and one lesson in a browser. It leaves out the tests that this computer
// can't run, and lists them at the end. With CI=true, leaving tests out fails the run. `--failed` repeats the files that failed.
import { spawnSync } from 'node:child_process';
import { HAS_DESCRIPTION, NOT_VALIDATED } from '../../real/api-description/description.ts';
import { NEEDS, provideAll } from './needs.ts';
import { describeGaps, isAcceptable } from './not-run.ts';
import { reportOptions } from './results.ts';
import { needsOf, VITEST, vitestOptions } from './suites.ts';

if (!NEEDS.site.provide()) process.exit(1);
const needs = needsOf('quick').filter(({ need }) => need !== 'site');
const missing = await provideAll(needs.map(({ need }) => need));
const gaps = needs.filter(({ need }) => missing.has(need));

const given = process.argv.slice(2).filter((word) => word !== '--failed');
// A run of chosen files mustn't replace the results of a whole one.
const reports = reportOptions(given.length > 0 ? 'chosen' : 'test', process.argv.includes('--failed'));
const args = [...VITEST, ...vitestOptions('quick', missing), ...reports, ...given];
process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;

if (!HAS_DESCRIPTION) console.log(NOT_VALIDATED);
process.stdout.write(describeGaps(gaps));
const isCi = !['', '0', 'false'].includes(process.env['CI'] ?? '');
if (!gaps.every((gap) => isAcceptable(gap, isCi ? 'none' : 'all'))) {
	console.log('Failed: all tests must run when CI is set.');
	process.exitCode = 1;
}
