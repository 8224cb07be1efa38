// The page takes the values that the fault command takes, and no others.
import { expect, it } from 'vitest';
import { FIRST, RANGES, wordsOf, type ValueFault } from '../../../../src/app/cluster/faults/values.ts';
import { parseFault } from '../../../../src/core/world/fault.ts';

const FAULTS: readonly ValueFault[] = [
	{ kind: 'delay', words: 'delay mgr1-wrk1' },
	{ kind: 'loss', words: 'drop mgr1-wrk1' },
	{ kind: 'loss', words: 'drop raft' },
	{ kind: 'loss', words: 'drop call' },
	{ kind: 'clock', words: 'clock wrk1' },
	{ kind: 'registry', words: 'registry slow' }
];

const isTaken = (words: string): boolean => {
	try {
		parseFault(words, ['mgr1', 'wrk1'], '');
		return true;
	} catch {
		return false;
	}
};

it('has the limits of the fault command', () => {
	let taken = 0;
	let refused = 0;
	for (const fault of FAULTS) {
		const { text, unit } = FIRST[fault.kind];
		expect(wordsOf(fault, text, unit, true)).toBeDefined();
		for (const { unit, least, most = 1e9, often } of RANGES[fault.kind]) {
			for (const value of [least - 1, least, least + 1, often, most, most + 1, 2.5, 99.9]) {
				for (const isBehind of [true, false]) {
					const sign = fault.kind === 'clock' ? (isBehind ? '-' : '+') : '';
					const words = `${fault.words} ${sign}${value}${unit}`;
					expect(wordsOf(fault, String(value), unit, isBehind), words).toBe(isTaken(words) ? words : undefined);
					if (isTaken(words)) taken++;
					else refused++;
				}
			}
		}
	}
	expect(taken).toBeGreaterThan(50);
	expect(refused).toBeGreaterThan(50);
});

it('understands numbers as people type them', () => {
	const drop: ValueFault = { kind: 'loss', words: 'drop raft' };
	expect(wordsOf(drop, ' 12,5 ', '%', false)).toBe('drop raft 12.5%');
	expect(wordsOf(drop, '１２', '%', false)).toBe('drop raft 12%');
	for (const wrong of ['', 'a lot', '-3', '1e1', '5%%'])
		expect(wordsOf(drop, wrong, '%', false), wrong).toBeUndefined();
});
