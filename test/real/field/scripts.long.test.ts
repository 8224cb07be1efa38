// Tests typical user scripts. Each has regular expressions that its output must match (+) or must not match (-).
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { swarmlab } from '../../cli/swarmlab.ts';

const SCRIPTS = ['everyday', 'apps', 'siblings', 'limits', 'machines', 'coursework', 'engine-29', 'next-steps']
	.map((name) => `test/real/field/${name}`)
	.flatMap((folder) =>
		readdirSync(folder)
			.filter((name) => name.endsWith('.txt') && existsSync(join(folder, name.replace('.txt', '.expect'))))
			.map((name) => ({ name, path: join(folder, name) }))
	);

test.for(SCRIPTS)('$name', async ({ path }) => {
	const { stdout, stderr } = await swarmlab('exec', path);
	// Remove the echoed commands, so that patterns only match their output.
	const printed = `${stdout}\n${stderr}`
		.split('\n')
		.filter((line) => !/^\w+\$ |^# |^> /.test(line))
		.join('\n');
	const expected = readFileSync(path.replace('.txt', '.expect'), 'utf8').split('\n').filter(Boolean);
	const wrong = expected.filter((line) => new RegExp(line.slice(1), 'm').test(printed) !== (line[0] === '+'));
	expect(wrong, printed).toEqual([]);
});

test('a blog post becomes a lesson that passes its tests', async ({ onTestFinished }) => {
	const out = mkdtempSync(join(tmpdir(), 'swarmlab-field-'));
	onTestFinished(() => rmSync(out, { recursive: true }));
	const { stdout } = await swarmlab('lesson', 'from', 'test/real/field/post.md', '--out', out, '--seeds', '2');
	expect(stdout).toMatch(/post.md:61: `docker secret rm db_password` fails.*\n.* is in use /);
	expect(stdout).toContain('4 steps, 7 commands and 6 goals');
	expect((await swarmlab('lesson', 'test', '--seeds', '2', out)).code).toBe(0);
});

test('there are two inputs of each kind', () => {
	console.log(`${SCRIPTS.length} field cases`);
	expect(SCRIPTS.length).toBeGreaterThanOrEqual(60);
});
