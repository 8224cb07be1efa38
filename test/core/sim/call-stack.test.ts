import { expect, test } from 'vitest';
import { CallStack } from '../../../src/core/sim/call-stack.ts';
import { nested, sleep, type Process } from '../../../src/core/sim/process.ts';
import { createRng } from '../../../src/core/sim/rng.ts';

/** Returns the log of a random program that's resumed, interrupted and closed at random. */
function lifeOf(seed: number, call: (process: Process) => Process): string[] {
	const rng = createRng(`call stack ${seed}`);
	const log: string[] = [];
	function* act(depth: number): Process<void> {
		const choice = rng.int(depth < 4 ? 8 : 4);
		if (choice < 2) yield* sleep(depth);
		else if (choice === 2) throw new Error(`thrown at ${depth}`);
		else if (choice > 3) log.push(`got ${yield* call(program(depth + 1))}`);
	}
	function* program(depth: number): Process {
		try {
			yield* act(depth);
			yield* act(depth);
		} catch (error) {
			log.push(String(error));
		} finally {
			log.push(`leaves ${depth}`);
			if (rng.chance(0.3)) yield* act(depth);
		}
		return depth;
	}
	const stack = new CallStack(program(0));
	try {
		for (let how: 'next' | 'throw' | 'return' = 'next'; ;) {
			const { done, value } = stack.resume(how, how === 'throw' ? new Error('signal') : 137);
			log.push(JSON.stringify(value));
			if (done) return log;
			// Once a generator is being closed, it's never resumed.
			how = how === 'return' || rng.chance(0.15) ? 'return' : rng.chance(0.2) ? 'throw' : 'next';
		}
	} catch (error) {
		return [...log, `ends with ${String(error)}`];
	}
}

test('a nested call does the same as yield*', () => {
	let closed = 0;
	for (let seed = 0; seed < 3000; seed++) {
		const expected = lifeOf(seed, (process) => process);
		expect(lifeOf(seed, nested), `seed ${seed}`).toEqual(expected);
		if (expected.at(-1) === '137') closed++;
	}
	console.log(`nested calls: 3000 programs, ${closed} of them closed`);
	expect(closed).toBeGreaterThan(200);
});

test("nested calls can go deeper than JavaScript's stack", () => {
	function* down(depth: number): Process {
		return depth === 0 ? 0 : 1 + (yield* nested(down(depth - 1)));
	}
	expect(new CallStack(down(100_000)).resume('next', undefined)).toEqual({ done: true, value: 100_000 });
});
