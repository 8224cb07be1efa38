import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Runner } from '../shell/machine.ts';
import { cases, differences, record } from './recorded.ts';

/** Sample data in the format of `docker service inspect`. */
const SERVICES = [
	{
		ID: 'a',
		Spec: {
			Name: 'web',
			Labels: { tier: 'front', 'com.docker.stack.namespace': 's' },
			Mode: { Replicated: { Replicas: 3 } }
		},
		Env: ['A=1', 'B=2=3'],
		Data: 'aGk=',
		Ports: [{ P: 80 }, { P: 443 }],
		Memory: 1073741824,
		CreatedAt: '2026-01-01T10:00:00Z'
	},
	{ ID: 'b', Spec: { Name: 'db', Labels: {}, Mode: { Global: {} } }, Env: [], Ports: null, Memory: 5 }
];

/**
 * Files with recorded commands, and the setup that each needs. REWRITE=1 regenerates them with the real programs; review
 * the diff.
 */
const FILES = [
	{ name: 'tools.txt', prepare: "printf 'a\\nb\\nc\\n' > f; mkdir -p d/e; echo 1 > d/x.yml; : > d/e/Y.txt; " },
	{ name: 'openssl.txt', prepare: '' },
	{ name: 'jq.txt', prepare: `echo '${JSON.stringify(SERVICES)}' > s; ` }
];

test.each(FILES)('the programs in $name print what Debian’s do, byte for byte', ({ name, prepare }) => {
	const file = new URL(`../../support/data/programs/${name}`, import.meta.url);
	if (process.env['REWRITE']) record(file, prepare);
	const lines = cases(readFileSync(file, 'utf8'));
	const found = differences(lines, prepare);
	console.log(`${name}: ${lines.length} lines, ${found.length} different`);
	expect(lines.length).toBeGreaterThan(15);
	expect(found.join('\n\n')).toBe('');
});

test('jq enforces its limits, and reports unsupported features', () => {
	const runner = new Runner();
	const CASES: [filter: string, said: string][] = [
		['.[999999999] = 1', '64 MB of memory'],
		['.[1e9] += 1', '64 MB of memory'],
		['setpath([1e9]; 1)', '64 MB of memory'],
		['"x" * 1e9', '64 MB of memory'],
		['input_line_number', 'swarmlab does not simulate input_line_number'],
		['def f($x): $x; f(1)', "swarmlab can't read this filter"]
	];
	for (const [filter, said] of CASES) expect(runner.run(`jq -n '${filter}'`).stderr, filter).toContain(said);
	expect(runner.run(`jq -nc 'setpath(["a", 1]; 2)'`).stdout).toBe('{"a":[null,2]}\n');
	console.log(`${CASES.length} filters`);
});
