import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-autograder-'));
afterAll(() => rmSync(folder, { recursive: true }));

it("the manual's run_autograder leaves results even if swarmlab can't start", { tags: 'gnu' }, () => {
	const [, script] = /## run_autograder[^]*?```bash\n([^]*?)```/.exec(
		readFileSync('docs/reference/platforms.md', 'utf8')
	)!;
	mkdirSync(join(folder, 'bin'));
	writeFileSync(join(folder, 'bin/swarmlab'), '#!/no/node\n', { mode: 0o755 });
	const ended = spawnSync('bash', ['-c', script!.replace(/\/autograder|\/opt\/swarmlab/g, folder)], {
		encoding: 'utf8',
		env: { ...process.env, LC_ALL: 'C' }
	});
	expect(ended).toMatchObject({ status: 0, stderr: expect.stringMatching(/failed to run command .swarmlab/) });
	expect(JSON.parse(readFileSync(join(folder, 'results/results.json'), 'utf8'))).toEqual({
		output: expect.stringContaining("hasn't been graded")
	});
});
