// Runs a small, fixed sample of the fuzzers. For a long run, use `swarmlab fuzz commands|requests --runs 100000`.
import { describe, expect, test } from 'vitest';
import { CommandGame } from './command-game.ts';
import { telltale } from './findings.ts';
import { playGame, type Game, type Move } from './play.ts';
import { RequestGame } from './request-game.ts';
import { byTier } from '../../support/tiers.ts';

const SLICE = Number(process.env['RUNS'] ?? byTier(300, 3000));
const SEED = Number(process.env['SEED'] ?? 1);

test.each([
	['command lines', new CommandGame()],
	['requests', new RequestGame()]
] as const)('random %s cause no crashes, hangs or garbage output', (name, game) => {
	const found: string[] = [];
	const { runs, failures } = playGame(game, {
		seed: SEED,
		from: 0,
		runs: SLICE,
		mostFailures: 3,
		onFailure: (text) => found.push(text)
	});
	console.log(`${runs} ${name}, ${failures} failures; ${game.summary()}`);
	expect(found).toEqual([]);
	expect(runs).toBe(SLICE);
});

describe('the fuzzer', () => {
	/** A fake fuzz target that fails on input b if it has already seen input a. */
	const game: Game = {
		choose: (_, index): Move => ({ text: 'xxaxxxxbxx'[index % 10]! }),
		open() {
			let seen = false;
			return {
				do({ text }) {
					seen ||= text === 'a';
					return text === 'b' && seen ? 'b after a' : undefined;
				}
			};
		},
		summary: () => ''
	};

	test('reports a failure with its index and the minimal moves to reproduce it', () => {
		const found: string[] = [];
		playGame(game, { seed: 1, from: 0, runs: 10, mostFailures: 5, onFailure: (text) => found.push(text) });
		expect(found).toEqual(['--seed 1 --from 7 --runs 1\nb after a\n  a\n  b']);
	});

	test('reproduces a failure in isolation', () => {
		const found: string[] = [];
		playGame(game, { seed: 1, from: 7, runs: 1, mostFailures: 5, onFailure: (text) => found.push(text) });
		expect(found).toHaveLength(1);
	});

	test.each([
		['service undefined', 'docker service ls', true],
		['echo undefined', 'echo undefined', false],
		['TypeError: x is not a function', 'x', true],
		['    at Object.run (/a/b.ts:1:2)', 'x', true],
		['rows: [object Object]', 'x', true],
		['web.1 is running', 'x', false]
	])('%j after %j', (text, asked, isTold) => {
		expect(telltale(text, asked) !== undefined).toBe(isTold);
	});
});
