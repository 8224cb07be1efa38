import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { pagesWorkflow } from '../../src/cli/site-workflow.ts';

const FOLDER = resolve('node_modules/.cache/actionlint');
const ACTIONLINT = join(FOLDER, 'bin/actionlint');

beforeAll(() => {
	if (!existsSync(ACTIONLINT))
		execFileSync('micromamba', ['create', '-q', '-y', '-p', FOLDER, '-c', 'conda-forge', 'actionlint']);
}, 600_000);

const lint = (input: string) => spawnSync(ACTIONLINT, ['-'], { input, encoding: 'utf8' });

it.each<readonly [string, string]>([
	...readdirSync('.github/workflows').map(
		(name) => [name, readFileSync(join('.github/workflows', name), 'utf8')] as const
	),
	['the workflow for the drill', /```yaml\n(name:[^`]*)/.exec(readFileSync('docs/drill.md', 'utf8'))![1]!],
	['the workflow for the course', pagesWorkflow([])],
	["the workflow for an author's lessons", pagesWorkflow(["./it's: my #1", '--course'])]
])('%s passes actionlint', (_, text) => {
	expect(lint(text)).toMatchObject({ status: 0, stdout: '' });
	expect(lint(text.replace('runs-on', 'run-on')).status).toBe(1);
});
