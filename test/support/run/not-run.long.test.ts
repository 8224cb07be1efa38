import { expect, test } from 'vitest';
import { isAcceptable } from './not-run.ts';

test.each([
	['browser', 'all', 'darwin', true],
	['browser', 'references', 'linux', false],
	['browser', 'none', 'win32', false],
	['gnu', 'none', 'darwin', false],
	['gnu', 'none', 'win32', true],
	['shared', 'references', 'linux', true],
	['docker-28', 'references', 'linux', true],
	['docker-28', 'unavailable', 'linux', true],
	['docker-29', 'unavailable', 'linux', false],
	['docker-28', 'none', 'linux', false]
] as const)('a run without %s that tolerates %s passes on %s: %s', (need, tolerance, platform, passes) => {
	expect(isAcceptable({ tests: 'some tests', need }, tolerance, platform)).toBe(passes);
});
