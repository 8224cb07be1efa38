import { expect, it } from 'vitest';
import { createWorld } from '../../../../src/cli/create-world.ts';

it.each([
	['yes', 'stdout'],
	['yes | cat >&2', 'stderr']
] as const)('`%s` without a terminal ends as if its pipe was closed, and the machine keeps working', (line, stream) => {
	const world = createWorld({ cluster: '1m0w' });
	const result = world.run(line);
	expect(result.code).toBe(141);
	expect(Math.floor(result[stream].length / 1_000_000)).toBe(64);
	expect(world.run('echo next')).toEqual({ code: 0, stdout: 'next\n', stderr: '' });
});
