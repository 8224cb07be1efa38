// Tests that the page's fault dialogs accept exactly the same values as the `fault` command.
import { expect, it } from 'vitest';
import { DEFAULT_VALUES, RANGES, faultArguments, type ValueFault } from '../../../../src/app/cluster/faults/values.ts';
import { parseFault } from '../../../../src/core/world/fault.ts';

const FAULTS: readonly ValueFault[] = [
	{ kind: 'delay', prefix: 'delay mgr1-wrk1' },
	{ kind: 'loss', prefix: 'drop mgr1-wrk1' },
	{ kind: 'loss', prefix: 'drop raft' },
	{ kind: 'loss', prefix: 'drop call' },
	{ kind: 'clock', prefix: 'clock wrk1' },
	{ kind: 'registry', prefix: 'registry slow' }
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
		const { text, unit } = DEFAULT_VALUES[fault.kind];
		expect(faultArguments(fault, text, unit, true)).toBeDefined();
		for (const { unit, least, most = 1e9, sliderMax: often } of RANGES[fault.kind]) {
			for (const value of [least - 1, least, least + 1, often, most, most + 1, 2.5, 99.9]) {
				for (const isBehind of [true, false]) {
					const sign = fault.kind === 'clock' ? (isBehind ? '-' : '+') : '';
					const words = `${fault.prefix} ${sign}${value}${unit}`;
					expect(faultArguments(fault, String(value), unit, isBehind), words).toBe(isTaken(words) ? words : undefined);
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
	const drop: ValueFault = { kind: 'loss', prefix: 'drop raft' };
	expect(faultArguments(drop, ' 12,5 ', '%', false)).toBe('drop raft 12.5%');
	expect(faultArguments(drop, '１２', '%', false)).toBe('drop raft 12%');
	for (const wrong of ['', 'a lot', '-3', '1e1', '5%%'])
		expect(faultArguments(drop, wrong, '%', false), wrong).toBeUndefined();
});
