import { expect, it } from 'vitest';
import { shownCommand, shownOutput } from '../../../../src/app/cluster/pictures/shown-command.ts';
import { maskFor } from './mask-for.ts';

const mask = maskFor([]);
const LIST = 'docker service ls';

it('puts a continued command on one line', () => {
	expect(shownCommand('docker service create \\\n  nginx', mask)).toBe('docker service create nginx');
});

it('masks a line before it cuts it off, since the cut could remove what marks the password', () => {
	const url = `postgres://ann:${'s3cret'.repeat(8)}@db`;
	const [line] = shownOutput(LIST, `connecting to ${url}`, mask);
	expect(line).toBe('connecting to postgres://ann:••••••@db');
});

it('shows the start of a table, and the end of a progress display', () => {
	expect(shownOutput(LIST, 'ID   NAME\n1    a\n\n2    b\n3    c', mask)).toEqual(['ID NAME', '1 a', '2 b']);
	expect(
		shownOutput(LIST, 'web\noverall progress: 1 out of 1 tasks\n1/1: running\nverify: Service converged', mask)
	).toEqual(['overall progress: 1 out of 1 tasks', 'verify: Service converged']);
});

it('counts a Chinese character as two columns', () => {
	expect(shownOutput(LIST, '好'.repeat(40), mask)).toEqual([`${'好'.repeat(23)}…`]);
});
