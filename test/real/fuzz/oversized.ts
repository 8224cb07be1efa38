import type { Rng } from '../../../src/core/sim/rng.ts';
import { pick, quoted } from './words.ts';

/** Generates a number near the limit of a common numeric type, or near one of the simulation's limits. */
export function largeNumber(rng: Rng): string {
	if (rng.chance(0.4)) return String(2n ** pick(rng, [16n, 31n, 32n, 53n, 63n, 64n]) - BigInt(rng.int(2)));
	return pick(rng, ['1', '9']).padEnd(pick(rng, [6, 7, 8, 9, 10, 12, 19, 40, 400]), pick(rng, ['0', '9']));
}

/** Nests brackets to a depth below our limit, above it, or beyond JavaScript's stack. Sometimes leaves them unclosed. */
function nested(rng: Rng, [open, inner, close]: readonly [string, string, string]): string {
	const depth = pick(rng, [30, 250, 300, 5000, 20_000]);
	return open.repeat(depth) + inner + close.repeat(rng.chance(0.85) ? depth : 0);
}

/** Generates a regex with nested repetition or overlapping alternatives, which makes backtracking take exponential time. */
function hostilePattern(rng: Rng): string {
	const part = (depth: number): string => {
		const atom =
			depth > 0
				? `(${part(depth - 1)}${pick(rng, ['', '', '|', ''])}${rng.chance(0.5) ? part(depth - 1) : ''})`
				: pick(rng, ['a', 'aa', '.', '[a-z]', '\\w', '[^b]']);
		return atom + pick(rng, ['*', '+', '*', '+', '?', '{2,}', '{1,30}', `{${largeNumber(rng)}}`]);
	};
	return part(1 + rng.int(3)) + pick(rng, ['$', 'b', '\\1b', '\\1\\1$', '\\b!']);
}

const hostileGlob = (rng: Rng): string =>
	rng.chance(0.5) ? `${pick(rng, ['*a', '*?', '*[a-z]']).repeat(25)}b` : `${nested(rng, ['+(', 'a|aa', ')'])}b`;

/** Generates a string that almost matches the regexes from `hostilePattern`. */
const almost = (rng: Rng): string => `${'a'.repeat(pick(rng, [40, 60, 2000]))}-`;

const TEXT_BRACKETS = [
	['[', '1', ']'],
	['(', 'a', ')'],
	['{"a":', '1', '}'],
	['{a: ', '1', '}'],
	['${a:-', 'b', '}'],
	['{{if 1}}', 'a', '{{end}}'],
	['a/', 'b', ''],
	['a.', 'b', ''],
	['a,', 'b', ''],
	['a=', 'b', ''],
	[' ', '!', ''],
	['1', '!', '']
] as const;

const SHELL_BRACKETS = [
	['( ', 'echo a', ' )'],
	['{ ', 'echo a; ', '} '],
	['echo $(', 'echo a', ')'],
	['if true; then ', 'echo a; ', 'fi; '],
	['for i in 1 2; do ', 'echo a; ', 'done; '],
	['case a in a) ', 'echo a', ';; esac'],
	['cat <(', 'echo a', ')'],
	['f() { ', 'echo a; ', '}; '],
	['! ', 'true', ''],
	['eval ', 'echo a', ''],
	['timeout 5 ', 'true', ''],
	['true | ', 'true', '']
] as const;

/** Generates an oversized value that can replace any shell word. */
export function oversizedWord(rng: Rng): string {
	const n = largeNumber(rng);
	return pick<() => string>(rng, [
		() => n,
		() => n,
		() =>
			pick(rng, [
				`-${n}`,
				`${n}s`,
				`${n}h`,
				`${n}g`,
				`1-${n}`,
				`1-${n}:1-${n}`,
				`a=${n}`,
				`%${n}s`,
				`0.${n}`,
				`1e${n}`
			]),
		() => pick(rng, [`{{range ${n}}}a{{end}}`, `{{pad .ID ${n} 1}}`, `{{printf "%${n}s" .}}`, `{{truncate .ID ${n}}}`]),
		() => nested(rng, pick(rng, TEXT_BRACKETS)),
		() => `{{${nested(rng, ['(', '1', ')'])}}}`,
		() => `${pick(rng, ['', 'name=', 'id=', 'label='])}${hostilePattern(rng)}`,
		() => `${pick(rng, ['', 'reference='])}${hostileGlob(rng)}`,
		() => almost(rng)
	])();
}

/** Generates a command line with a large number, deep nesting, a slow regex or data that keeps growing. */
export function oversizedLine(rng: Rng): string {
	return pick(rng, [withNumber, withNesting, withPattern, withPattern, growing])(rng);
}

function withNumber(rng: Rng): string {
	const n = largeNumber(rng);
	return pick(rng, [
		`docker service scale -d web=${n}`,
		`docker service create -d --replicas ${n} nginx`,
		`docker service logs --tail ${n} web`,
		`echo {1..${n}} | wc -c`,
		`seq ${n} | ${pick(rng, ['head -1', 'tail -1', 'sort', 'wc -l'])}`,
		`printf '%${pick(rng, ['', '.', '0'])}${n}${pick(rng, [...'sdfxe'])}' 1 | wc -c`,
		`head -c ${n} /dev/zero | wc -c`,
		`echo $((${n} ${pick(rng, ['**', '<<', '*'])} ${largeNumber(rng)}))`,
		`a[${n}]=1; echo \${a[@]:${largeNumber(rng)}} \${x:0:${n}}`,
		`awk 'BEGIN { ${pick(rng, [`$${n} = 1`, `NF = ${n}`, `printf "%${n}d", 1`, `print substr("a", -${n}, ${n})`])} }' | wc -c`,
		`echo a | ${pick(rng, [`cut -f 1-${n}`, `sed ${n}q`, `sed s/a/b/${n}`, `grep -C ${n} a`, `tail -n ${n}`, `sort -k ${n}`])}`
	]);
}

function withNesting(rng: Rng): string {
	const round = (inner: string): string => nested(rng, [pick(rng, ['( ', '( ', '! ']), inner, ' )']);
	const yaml = (): string => nested(rng, pick(rng, [...TEXT_BRACKETS, ['- ', 'a', ''], ['? ', 'a', '']] as const));
	return pick<() => string>(rng, [
		() => nested(rng, pick(rng, SHELL_BRACKETS)),
		() => nested(rng, pick(rng, SHELL_BRACKETS)),
		() =>
			`echo ${nested(
				rng,
				pick(rng, [
					['{a,', 'b', '}'],
					['${x:-', 'b', '}'],
					['$((', '1', '))'],
					['${a[', '0', ']}']
				] as const)
			)}`,
		() => `[[ ${round('a')} ]]`,
		() => `(( ${round('1')} ))`,
		() => `awk 'BEGIN { print ${round('1')} }'`,
		() => compose(`x-a:\n  ${yaml()}`)
	])();
}

function withPattern(rng: Rng): string {
	const [text, pattern, glob] = [almost(rng), quoted(hostilePattern(rng)), quoted(hostileGlob(rng))];
	return pick(rng, [
		`echo ${text} | grep -${pick(rng, ['E', 'Eo', 'Ew', 'Ei', 'P'])} ${pattern}`,
		`echo ${text} | sed -E s/${pattern}/x/g`,
		`echo ${text} | awk /${pattern}/`,
		`echo ${text} | awk -F ${pattern} '{ print NF }'`,
		`p=${pattern}; [[ ${text} =~ $p ]]`,
		`p=${glob}; [[ ${text} == $p ]]`,
		`p=${glob}; y=${text}; echo \${y${pick(rng, ['#', '##', '%', '%%', '/', '//'])}$p}`,
		`docker create --name ${text} nginx; docker ps -a -f name=${pattern}`,
		`docker volume create ${text}; docker volume ls -f name=${pattern}`,
		`docker network create ${text}; docker network ls -f name=${pattern}`
	]);
}

function growing(rng: Rng): string {
	const n = pick(rng, [10, 20, 30, 64]);
	const twice = pick(rng, ['[*N, *N]', '{a: *N, b: *N}', '{<<: [*N, *N]}']);
	const levels = Array.from({ length: n }, (_, i) => `x-${i + 1}: &a${i + 1} ${twice.replaceAll('N', `a${i}`)}`);
	return pick(rng, [
		`(y=a; for i in {1..${n}}; do ${pick(rng, ['y=$y$y', 'y+=$y', 'y=${y//a/aa}', 'y=($y "${y[@]}" "${y[@]}")'])}; done)`,
		`echo ${'{a,b}'.repeat(n)} | wc -c`,
		`awk 'BEGIN { s = "a"; for (i = 0; i < ${n}; i++) s = s s }'`,
		`${pick(rng, ['tail', 'sort', 'grep a', 'sed p', 'awk 1', 'uniq', 'docker secret create big'])} /dev/zero`,
		compose(`x-0: &a0 {k: x}\n${levels.join('\n')}`)
	]);
}

const compose = (more: string): string =>
	`docker stack config -c - <<'E' | wc -c\nservices:\n  w:\n    image: nginx\n${more}\nE\n:`;
