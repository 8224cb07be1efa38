// @module-tag actionlint
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { pagesWorkflow } from '../../src/cli/site-workflow.ts';
import { ACTIONLINT, provideActionlint } from '../support/install/actionlint.ts';

beforeAll(() => expect(provideActionlint(), 'actionlint is installed').toBe(true), 600_000);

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
