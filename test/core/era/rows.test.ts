import { expect, test } from 'vitest';
import { capabilitiesOf } from '../../../src/core/era/capabilities.ts';
import { ERA_IDS } from '../../../src/core/era/era.ts';
import { rowForEra, isInEra, rewriteError, rowsForEra, type Versioned } from '../../../src/core/era/rows.ts';

interface Row extends Versioned<Row> {
	text: string;
	short?: string;
}

test('a row only exists between its first and last version, and not before its API version', () => {
	const having = (row: Omit<Row, 'text'>): string[] => ERA_IDS.filter((era) => isInEra(era, row));
	expect(having({})).toEqual(ERA_IDS);
	expect(having({ since: '19.03', until: '20.10' })).toEqual(['19.03', '20.10']);
	expect(having({ api: '1.41' })).toEqual(['20.10', '28.2', '29']);
	expect(having({ api: '1.25', since: '28.2' })).toEqual(['28.2', '29']);
});

test("a row's overrides for one era also apply to older eras", () => {
	const row: Row = { text: 'new', short: 'n', was: { '20.10': { text: 'old' }, '1.12.3': { short: '' } } };
	const found = ERA_IDS.map((era) => rowForEra(era, row));
	expect(found.map((one) => one?.text)).toEqual(['old', 'old', 'old', 'old', 'new', 'new']);
	expect(found.map((one) => one?.short)).toEqual(['', '', 'n', 'n', 'n', 'n']);
	expect(rowsForEra('20.10', [row, { text: 'later', since: '28.2' }]).map(({ text }) => text)).toEqual(['old']);
});

test('error messages are rewritten step by step, from newer to older versions', () => {
	const messages = [
		{ until: '20.10', today: /^give /, then: 'Please give ' },
		{ until: '19.03', today: /^Please give a (\w+)/, then: 'Where is the $1' }
	] as const;
	expect(rewriteError('28.2', 'give a name', messages)).toBe('give a name');
	expect(rewriteError('20.10', 'give a name', messages)).toBe('Please give a name');
	expect(rewriteError('1.12.3', 'give a name', messages)).toBe('Where is the name');
});

test('a capability is a number or a boolean that depends on the era', () => {
	expect(ERA_IDS.map((era) => capabilitiesOf(era).tableWidth)).toEqual([20, 20, 20, 10, 10, 10]);
	expect(ERA_IDS.map((era) => capabilitiesOf(era).serialSubnets)).toEqual([false, false, true, true, false, false]);
	expect(ERA_IDS.map((era) => capabilitiesOf(era).experimental)).toEqual([
		false,
		false,
		false,
		true,
		undefined,
		undefined
	]);
});
