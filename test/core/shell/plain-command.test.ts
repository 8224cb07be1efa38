import { expect, test } from 'vitest';
import { parseCommands } from '../../../src/core/shell/parse.ts';
import { plainCommands } from '../../../src/core/shell/plain-command.ts';
import { createRng } from '../../../src/core/sim/rng.ts';

/** Everything that the shell reads of a tree, also what the parser only computes when it's asked for. */
function read(node: unknown): unknown {
	if (Array.isArray(node)) return node.map(read);
	if (typeof node !== 'object' || node === null) return node;
	const { type, pos, end, text, value, parts, name, prefix, suffix, args, redirects, commands, command, background } =
		node as Record<string, unknown>;
	const children = { parts, name, prefix, suffix, args, redirects, commands, command };
	return {
		type,
		pos,
		end,
		text,
		value,
		background,
		...Object.fromEntries(Object.entries(children).map(([k, v]) => [k, read(v)]))
	};
}

const PIECES = [
	...[
		'docker',
		'service',
		'create',
		'--name',
		'web',
		'-p',
		'80:80',
		'--replicas=3',
		'nginx:1.27',
		'A=b',
		'for',
		'in',
		'time'
	],
	...[
		'/etc/hosts',
		'./x.sh',
		'2',
		'-',
		'--',
		'..',
		'x@y',
		'50%',
		'+x',
		'a,b',
		'if',
		'export',
		'let',
		'alias',
		'exec',
		'test'
	],
	...['"a b"', '$x', '~', 'a|b', '#c', '*', '{a,b}', '!', 'é', ';', '&', '\\', '\n', '[', '[[', ':', '_']
];

const GAPS = [';', '; ', ' ;', ';;', ' \\\n', ' \\\n  ', '\\\n', ' \\\n\\\n', '; \\\n', ' \\\n;'];

test('commands of plain words have the tree that the parser makes', () => {
	const rng = createRng('plain commands');
	const counts = { one: 0, several: 0, joined: 0, incomplete: 0 };
	for (let i = 0; i < 40_000; i++) {
		const words = Array.from({ length: 1 + rng.int(5) }, () => PIECES[rng.int(rng.chance(0.8) ? 29 : PIECES.length)]!);
		const pick = (usual: readonly string[], rare: readonly string[]): string => {
			const all = rng.chance(0.8) ? usual : rare;
			return all[rng.int(all.length)]!;
		};
		const line = words.reduce((text, word) => text + pick([' ', '  ', '\t'], GAPS) + word);
		const source = pick(['', ' '], ['', ' \\\n']) + line + pick(['', '\n', ' \n'], [...GAPS, ' \\\n\n', ' \\']);
		const plain = plainCommands(source);
		if (!plain) continue;
		const parsed = parseCommands(source);
		if (plain.status !== 'complete') {
			counts.incomplete++;
			expect(plain, source).toEqual(parsed);
			continue;
		}
		counts[source.includes('\\') ? 'joined' : source.includes(';') ? 'several' : 'one']++;
		expect(parsed, source).toMatchObject({ status: 'complete', source });
		expect(read(plain.script), source).toEqual(read('script' in parsed && parsed.script));
	}
	console.log('plain commands', counts);
	expect(counts.one).toBeGreaterThan(5_000);
	expect(Math.min(...Object.values(counts))).toBeGreaterThan(200);
	expect(
		['docker node ls\n', 'curl -s 192.168.178.24\n', 'ls', 'cat /etc/hostname'].every((line) => plainCommands(line))
	).toBe(true);
});
