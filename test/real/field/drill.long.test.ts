import { copyFileSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { swarmlab } from '../../cli/swarmlab.ts';

const STACKS = ['test/real/field/drill', 'test/real/field/patches'].flatMap((folder) =>
	readdirSync(folder)
		.filter((name) => name.endsWith('.yml'))
		.map((name) => `${folder}/${name}`)
);

test.for(STACKS)('%s', async (path, { onTestFinished }) => {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-field-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	const variables = path.replace(/yml$/, 'env');
	copyFileSync(path, join(folder, 'stack.yml'));
	if (existsSync(variables)) copyFileSync(variables, join(folder, '.env'));
	const { stdout, stderr } = await swarmlab('drill', join(folder, 'stack.yml'), '--json');
	const { findings } = JSON.parse(stdout) as { findings: Record<'kind' | 'service' | 'level', string>[] };

	const original = readFileSync(path, 'utf8');
	if (original.includes('# must-not-patch')) await swarmlab('drill', join(folder, 'stack.yml'), '--fix');
	const patched = readFileSync(join(folder, 'stack.yml'), 'utf8');

	const rules = [...original.matchAll(/^# (must[\w-]*): (\S+) ?(\S*)/gm)];
	const wrong = rules.filter(([, rule = '', kind = '', service = '']) => {
		if (rule === 'must-not-print') return (stdout + stderr).includes(kind);
		if (rule === 'must-not-patch') return patched.split(kind).length !== original.split(kind).length;
		const isFound = findings
			.filter(({ level }) => level === 'error' || !rule.endsWith('-error'))
			.some((one) => ['*', one.kind].includes(kind) && ['*', one.service].includes(service));
		return isFound === rule.startsWith('must-not');
	});
	expect(rules).not.toEqual([]);
	expect(
		wrong.map(([line]) => line),
		stdout
	).toEqual([]);
});

test('there are stack files', () => {
	console.log(`${STACKS.length} field cases`);
	expect(STACKS.length).toBeGreaterThan(0);
});
