// Tests that our Raft behaves like etcd/raft, message by message. The scripts in test/support/data/raft use etcd's format.
// After an intended change, run `REWRITE=1 npx vitest run test/core/raft/scripts` and review the diff.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ScriptSyntaxError, parseScript } from '../../real/raft-scripts/parse.ts';
import { rewriteScript, runScript } from '../../real/raft-scripts/run.ts';

const ROOT = join(import.meta.dirname, '../../..');
const OURS = join(ROOT, 'test/support/data/raft');

describe('our scripts', () => {
	const files = readdirSync(OURS).filter((file) => file.endsWith('.txt'));

	test.each(files)('%s', (file) => {
		const path = join(OURS, file);
		const text = readFileSync(path, 'utf8');
		if (process.env['REWRITE']) {
			writeFileSync(path, rewriteScript(text));
			return;
		}
		const result = runScript(text);
		expect(result.failures).toEqual([]);
		expect(result.status).toBe('passed');
	});

	test('there are scripts to run', () => expect(files.length).toBeGreaterThan(0));
});

describe('the interpreter', () => {
	test('a wrong line makes a script fail, with its line number', () => {
		const text =
			'# comment\n\nadd-nodes 1 voters=(1) index=3\n----\nok\n\nraft-state\n----\n1: StateLeader (Voter) Term:0 Lead:0\n';
		const result = runScript(text);
		expect(result.status).toBe('failed');
		expect(result.failures).toEqual([
			{
				line: 7,
				command: 'raft-state',
				expected: '1: StateLeader (Voter) Term:0 Lead:0',
				actual: '1: StateFollower (Voter) Term:0 Lead:0'
			}
		]);
	});

	test("an unknown command doesn't count as a pass", () => {
		expect(runScript('dance 1\n----\nok\n').status).toBe('not modelled');
	});

	test('a file without any directive is an error, not a success', () => {
		expect(() => runScript('# nothing\n')).toThrow(ScriptSyntaxError);
		expect(() => parseScript('campaign 1\nok\n')).toThrow(/there must be a line with ----/);
	});

	test('reads lists with spaces, continued lines, input, and output with blank lines', () => {
		const text = 'cmd 1 a=(1, 2) b=x \\\n  c=(y z)\nin put\n----\n----\none\n\ntwo\n----\n----\n';
		const [directive] = parseScript(text);
		expect(directive).toMatchObject({ command: 'cmd', positional: ['1'], input: 'in put', expected: 'one\n\ntwo' });
		expect([...directive!.named]).toEqual([
			['a', ['1', '2']],
			['b', ['x']],
			['c', ['y', 'z']]
		]);
	});
});
