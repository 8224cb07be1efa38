import { expect, test } from 'vitest';
import { version } from '../../package.json';
import { spawnSwarmlab } from '../cli/swarmlab.ts';

test("the `swarmlab` command compiles itself in this clone, and prints the package's version", () => {
	expect(spawnSwarmlab(['--version'])).toMatchObject({ status: 0, stdout: `swarmlab ${version}\n`, stderr: '' });
});
