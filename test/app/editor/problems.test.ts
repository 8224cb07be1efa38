import { expect, it } from 'vitest';
import { problemsOf } from '../../../src/app/editor/problems.ts';
import type { StackFinding } from '../../../src/core/docker/compose/check.ts';
import { editor } from '../../../src/languages/en/editor.ts';

it('lists the most harmful problem first, and equal ones by line', () => {
	const at = (line: number) => ({ line, service: 'web' });
	const ignored = (line: number, key: string): StackFinding => ({
		...at(line),
		kind: 'ignored',
		key,
		isSilent: false,
		isUsed: false
	});
	const findings: StackFinding[] = [
		ignored(1, 'restart'),
		ignored(2, 'depends_on'),
		ignored(3, 'privileged'),
		{ ...at(4), kind: 'unset', variable: 'PASSWORD' },
		{ ...at(5), kind: 'error', message: 'replicas must be a integer' }
	];
	expect(problemsOf('', [], findings, 'mgr1', editor).map(({ line }) => line)).toEqual([5, 4, 3, 1, 2]);
});
