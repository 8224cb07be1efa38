import { expect, test } from 'vitest';
import { regexOf } from '../../../src/core/formats/regex/regex.ts';
import { createRng, type Rng } from '../../../src/core/sim/rng.ts';
import { pick } from '../../real/fuzz/words.ts';

const ATOMS = ['a', 'a', 'b', 'c', 'A', '.', '[ab]', '[^a]', '\\w', '\\s', '\\d', 'é', '\\.', '\\n'];
const EDGES = ['^', '$', '\\b', '\\B'];
const REPEATS = ['', '', '', '*', '+', '?', '{2}', '{1,2}', '{2,}', '*?', '+?', '??'];

function pattern(rng: Rng, depth: number): string {
	const part = (): string => {
		if (rng.chance(0.1)) return pick(rng, EDGES);
		if (depth === 0 || rng.chance(0.6)) return pick(rng, ATOMS) + pick(rng, REPEATS);
		if (rng.chance(0.15)) return `(${pick(rng, ['?=', '?!', '?<=', '?<!'])}${pick(rng, ATOMS)})`;
		// Start each group with a character, because JavaScript, GNU and Go disagree about groups that can match the empty string.
		return `(${pick(rng, ['', '', '?:'])}${pick(rng, ATOMS)}(?:${pattern(rng, depth - 1)}))${pick(rng, REPEATS)}`;
	};
	const sequence = (): string => Array.from({ length: 1 + rng.int(3) }, part).join('');
	return rng.chance(0.25) ? `${sequence()}|${sequence()}` : sequence();
}

test('random patterns give the same matches as RegExp', () => {
	let [searches, matches] = [0, 0];
	for (let seed = 0; seed < 1000; seed++) {
		const rng = createRng(seed);
		const source = rng.chance(0.1) ? `([ab]+)(?:${pattern(rng, 1)})\\1` : pattern(rng, 2);
		const flags = pick(rng, ['', '', 'i', 'm', 's', 'u', 'isu']);
		for (let i = 0; i < 5; i++) {
			// Leave out the emoji if the pattern may match the empty string: V8 finds empty matches inside an emoji, even with the
			// `u` flag.
			const characters = [...'aaabbcA 1.\né', ...(/[?*]|\\B|!/.test(source) ? [] : ['😀'])];
			const text = Array.from({ length: rng.int(12) }, () => pick(rng, characters)).join('');
			const found = (all: Iterable<readonly (string | undefined)[] & { index: number }>): unknown[] =>
				[...all].map((match) => [match.index, match[0], /\)[*+{]/.test(source) ? [] : match.slice(1)]);
			const wanted = found(text.matchAll(new RegExp(source, `${flags}g`)));
			expect(found(regexOf(source, flags).matchAll(text)), `/${source}/${flags} in ${JSON.stringify(text)}`).toEqual(
				wanted
			);
			searches++;
			matches += wanted.length;
		}
	}
	console.log(`${searches} searches, ${matches} matches`);
	expect(matches).toBeGreaterThan(5000);
});

test('a group keeps its capture from an earlier repetition, as in POSIX and Go', () => {
	expect(regexOf('(?:(a)|b)+').exec('ab')?.[1]).toBe('a');
});
