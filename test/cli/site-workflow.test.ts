import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { pagesWorkflow, upToDate } from '../../src/cli/site-workflow.ts';

/** The first version of each action that runs on Node.js 24. */
const OLDEST: Record<string, number> = {
	checkout: 5,
	'setup-node': 5,
	'configure-pages': 6,
	'upload-pages-artifact': 5,
	'deploy-pages': 5
};

it('no workflow uses an action that needs Node.js 20', () => {
	const ours = readdirSync('.github/workflows').map((name) => readFileSync(`.github/workflows/${name}`, 'utf8'));
	const used = [...[...ours, pagesWorkflow([])].join('').matchAll(/uses: actions\/(.*)@v(\d+)/g)];
	expect(used.length).toBeGreaterThan(0);
	for (const [line, name, version] of used) expect(Number(version), line).toBeGreaterThanOrEqual(OLDEST[name!]!);
});

it('recognises the workflow from 0.3.0 as ours, unless its author has changed it', () => {
	const old = readFileSync('test/testdata/workflow-0.3.0.txt', 'utf8');
	const now = pagesWorkflow(['./lessons']);
	expect([old, old.replaceAll('\n', '\r\n'), now].map(upToDate)).toEqual([now, now, now]);
	expect(upToDate(`${old}# Mine\n`)).not.toBe(now);
});
