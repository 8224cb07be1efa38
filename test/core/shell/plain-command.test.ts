import { expect, test } from 'vitest';
import { parseCommands } from '../../../src/core/shell/parse.ts';
import { plainCommands } from '../../../src/core/shell/plain-command.ts';
import { createRng } from '../../../src/core/sim/rng.ts';

const FIELDS =
	`type pos end text value parts name prefix suffix args redirects commands command background prefixes operators
	operator descriptor target wordlist body delimiter quoted closing`.split(/\s+/);

/** Everything that the shell reads of a tree, also what the parser only computes when it's asked for. */
function read(node: unknown): unknown {
	if (Array.isArray(node)) return node.map(read);
	if (typeof node !== 'object' || node === null) return node;
	const fields = FIELDS.map((name) => [name, read((node as Record<string, unknown>)[name])]);
	return Object.fromEntries(fields);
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

const PARTS = [
	...[
		'a',
		'web',
		'-s',
		'1',
		'x=y',
		'http://',
		':80',
		'^U',
		'$i',
		'$host_1',
		'{1..5}',
		"'a b'",
		'"a b"',
		'"$i"',
		'"a $i.b"'
	],
	...[
		'""',
		"''",
		"'\"$x'",
		'"\'é*"',
		"'\\'",
		'"$"',
		'"$1"',
		'"\\""',
		'$',
		'$(a)',
		'${a}',
		'{a}',
		'{1..}',
		'"',
		"'",
		'#',
		'~',
		'*'
	]
];
const MISTAKES = [
	';',
	'&',
	'|',
	'>',
	'>>',
	'&&',
	'||',
	'|&',
	'&>',
	'>&',
	'2>',
	'<',
	'do',
	'done',
	'for',
	'in',
	'\n',
	'(',
	'}'
];

test('so do quotes, variables, pipes, redirections and loops', () => {
	const rng = createRng('less plain commands');
	const pick = (all: readonly string[]): string => all[rng.int(all.length)]!;
	const some = (most: number, make: () => string[], between: () => string[] = () => []): string[] =>
		Array.from({ length: 1 + rng.int(most) }, (_, i) => [...(i > 0 ? between() : []), ...make()]).flat();
	const word = (): string[] => [some(2, () => [pick(rng.chance(0.8) ? PARTS.slice(0, 15) : PARTS)]).join('')];
	const command = (): string[] => [
		pick(['curl', 'echo', './x', 'let', 'test']),
		...some(2, () => (rng.chance(0.15) ? [pick(['>', '>>']), ...word()] : word()))
	];
	const list = (make: () => string[]): string[] => some(2, make, () => [pick([';', '&', '|'])]);
	const loop = (): string[] => [
		'for',
		pick(['i', 'i', 'in', '1']),
		'in',
		...some(2, word),
		';',
		'do',
		...list(command),
		pick([';', '&']),
		'done'
	];
	const counts = { For: 0, Pipeline: 0, Redirect: 0, DoubleQuoted: 0, BraceExpansion: 0, background: 0 };
	for (let i = 0; i < 20_000; i++) {
		const tokens = list(() => (rng.chance(0.3) ? loop() : command()));
		if (rng.chance(0.4))
			tokens.splice(rng.int(tokens.length + 1), rng.int(2), ...(rng.chance(0.8) ? [pick(MISTAKES)] : []));
		const source =
			tokens.map((token) => token + pick(rng.chance(0.9) ? [' '] : ['', '', '\t', ' \\\n'])).join('') +
			pick(['', '\n']);
		const plain = plainCommands(source);
		if (!plain) continue;
		const parsed = parseCommands(source);
		const tree = (one: typeof parsed): string => JSON.stringify('script' in one ? read(one.script) : one);
		const made = tree(plain);
		expect(made, source).toBe(tree(parsed));
		for (const name of Object.keys(counts) as (keyof typeof counts)[]) if (made.includes(`"${name}"`)) counts[name]++;
	}
	console.log('less plain commands', counts);
	expect(Math.min(...Object.values(counts))).toBeGreaterThan(500);
	expect(plainCommands('for i in {1..5}; do curl -s "http://$i" > /dev/null; done | grep \'a b\' &\n')).toBeDefined();
});

test('so do here-documents', () => {
	const rng = createRng('plain here-documents');
	const pick = (usual: readonly string[], rare: readonly string[]): string => {
		const all = rng.chance(0.85) ? usual : rare;
		return all[rng.int(all.length)]!;
	};
	const counts = { complete: 0, incomplete: 0, error: 0, parser: 0 };
	for (let i = 0; i < 20_000; i++) {
		const first = [
			pick(['cat', 'cat > a', 'ls; cat', 'ls | cat -n'], ['', 'cat \\\n', 'cat 3', 'cat <<A', 'for i in 1; do cat']),
			pick([' <<', ' << '], ['<<', ' <<-', ' <<<', ' <', ' << \\\n']),
			pick(['EOF', "'EOF'", '"EOF"'], ["E'OF'", '\\EOF', '$EOF', '1', 'E.F', '']),
			pick(['', ' ', ' > a', ' | wc -l'], [' &', ';', '; done', ' |', ' \\\n', ' \\', ' # c', ' <<EOF', " 'a", '>a'])
		].join('');
		const lines = Array.from({ length: rng.int(4) }, () =>
			pick(
				['a: 1', '  - "b" *', '', 'é'],
				['$a', '`a`', 'a\\', '\\$', "it's", '\tEOF', 'EOF ', 'EOFS', 'EOF', 'A', '\r']
			)
		);
		const source = [first, ...lines].join('\n') + pick(['\nEOF', '\nEOF\n', '\n', ''], ['\nEOF\nls', '\nEOF\n\n']);
		const plain = plainCommands(source);
		counts[plain?.status ?? 'parser']++;
		if (!plain) continue;
		const tree = (one: typeof plain): string => JSON.stringify('script' in one ? read(one.script) : one);
		expect(tree(plain), source).toBe(tree(parseCommands(source)));
	}
	console.log('plain here-documents', counts);
	expect(Math.min(counts.complete, counts.incomplete, counts.parser)).toBeGreaterThan(2_000);
});
