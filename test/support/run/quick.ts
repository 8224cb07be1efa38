// `npm test -- [VITEST OPTION…]` runs the quick tests and one lesson in a browser. It leaves out the tests that this computer
// can't run, and lists them at the end. With CI=true, leaving tests out fails the run. `--failed` repeats the files that failed.
import { spawnSync } from 'node:child_process';
import { HAS_DESCRIPTION, NOT_VALIDATED } from '../../real/api-description/description.ts';
import { NEEDS, provideAll } from './needs.ts';
import { describeGaps, isAcceptable, type Gap } from './not-run.ts';
import { reportOptions } from './results.ts';
import { QUICK_PROJECTS, SUITES, VITEST } from './suites.ts';
import { TAGS, withoutTags } from './tags.ts';

// SWARMLAB_DIST names a site that's already built.
if (!process.env['SWARMLAB_DIST'] && !NEEDS.site.provide()) process.exit(1);
const tags = SUITES['quick']!.tags!;
const missing = await provideAll(['browser', ...tags]);
const skipped = tags.filter((tag) => missing.has(tag));
const gaps: Gap[] = skipped.map((need) => ({ tests: TAGS[need], need }));
const projects = [QUICK_PROJECTS.inNode];
if (missing.has('browser')) gaps.push({ tests: 'the lesson in a browser', need: 'browser' });
else projects.push(QUICK_PROJECTS.inBrowser);

const given = process.argv.slice(2).filter((word) => word !== '--failed');
// A run of chosen files mustn't replace the results of a whole one.
const reports = reportOptions(given.length > 0 ? 'chosen' : 'test', process.argv.includes('--failed'));
const args = [...VITEST, ...projects, ...withoutTags(skipped), ...reports, ...given];
process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;

if (!HAS_DESCRIPTION) console.log(NOT_VALIDATED);
process.stdout.write(describeGaps(gaps));
const isCi = !['', '0', 'false'].includes(process.env['CI'] ?? '');
if (!gaps.every((gap) => isAcceptable(gap, isCi ? 'none' : 'all'))) {
	console.log('Failed: all tests must run when CI is set.');
	process.exitCode = 1;
}
