import { describe, expect, test } from 'vitest';
import '../../../src/common/eager-world.ts';
import { runsOfExperiment } from '../../../src/core/lesson/experiment/experiment.ts';
import { measure } from '../../../src/core/lesson/experiment/measure.ts';
import { summarise } from '../../../src/core/lesson/experiment/summary.ts';

/** Measures one data point of a lesson's experiment, using fewer simulation runs than the page does. */
const at = (id: 'agreement' | 'elections' | 'split', parameter: number, x: number): number[] =>
	measure(id, parameter, { x, seed: 1 }).values;

describe('experiments measure what the lesson says', () => {
	test("more managers take longer to agree if they're far apart, but not if they're in one place", () => {
		const apart = [1, 3, 5, 7].map((managers) => at('agreement', 40, managers)[0]!);
		const together = [3, 7].map((managers) => at('agreement', 0, managers)[0]!);
		console.log('ms for a change:', apart.join(' '), '| in one place:', together.join(' '));
		for (let i = 1; i < apart.length; i++) expect(apart[i]! - apart[i - 1]!).toBeGreaterThan(60);
		expect(Math.abs(together[1]! - together[0]!)).toBeLessThan(2);
	});

	test('message loss causes elections: none without loss, and dozens when most messages are lost', () => {
		expect(at('elections', 3, 0)).toEqual([0]);
		expect(at('elections', 3, 80)[0]).toBeGreaterThan(24);
	});

	test('only the majority side of a partition can make changes, and neither side of an even split can', () => {
		expect(at('split', 4, 2)).toEqual([0, 0]);
		expect(at('split', 4, 3)).toEqual([3, 0]);
		expect(at('split', 5, 2)).toEqual([0, 3]);
	});

	test('the same seed gives the same measurements', () => {
		expect(at('split', 3, 1)).toEqual(at('split', 3, 1));
		expect(at('agreement', 10, 3)).toEqual(at('agreement', 10, 3));
	});

	test('a plot has every x value from the start, each with its median, minimum and maximum', () => {
		const readings = [5, 1, 3].map((value, i) => ({ x: 3, seed: i + 1, values: [value] }));
		const { places, most } = summarise('agreement', 10, readings);
		expect(places.map(({ x, worlds }) => [x, worlds])).toEqual([
			[1, 0],
			[3, 3],
			[5, 0],
			[7, 0]
		]);
		expect(places[1]!.spreads).toEqual([{ median: 3, least: 1, most: 5 }]);
		expect(most).toBe(5);
		expect(runsOfExperiment('split', 3).slice(0, 3)).toEqual([
			{ x: 1, seed: 1 },
			{ x: 2, seed: 1 },
			{ x: 1, seed: 2 }
		]);
	});
});
