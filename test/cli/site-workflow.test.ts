import fc from 'fast-check';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { pagesWorkflow, updatedWorkflow } from '../../src/cli/site-workflow.ts';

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
	const ownLine = fc.option(fc.record({ at: fc.nat(50), text: fc.constantFrom('# Mine', '', '  - run: make') }), {
		freq: 2
	});
	const numRuns = 100;
	fc.assert(
		fc.property(fc.constantFrom(old, now), fc.constantFrom('\n', '\r\n'), ownLine, (text, newline, own) => {
			const lines = text.split('\n');
			if (own) lines.splice(own.at, 0, own.text);
			expect(updatedWorkflow(lines.join(newline), now)).toBe(own ? undefined : now.replaceAll('\n', newline));
		}),
		{ seed: 1, numRuns }
	);
	console.log(`${numRuns} saved workflows`);
});
