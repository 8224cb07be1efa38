import { expect, it } from 'vitest';
import { plotLayout } from '../../../../src/app/course/lesson/experiment/plot-layout.ts';
import { EXPERIMENTS } from '../../../../src/core/lesson/experiment/experiment.ts';
import { summarise } from '../../../../src/core/lesson/experiment/summary.ts';

it("keeps the x axis's labels apart in a narrow column, and on one line on the stage", () => {
	const summary = summarise('elections', EXPERIMENTS.elections.parameter.initial, []);
	const linesAt = (width: number): number[][] => {
		const { xs } = plotLayout(summary, width, 236, (x) => `${x} %`);
		return [...new Set(xs.map(({ y }) => y))].map((y) => xs.filter((one) => one.y === y).map(({ at }) => at));
	};
	for (const line of linesAt(300)) expect(line[1]! - line[0]!).toBeGreaterThan(36);
	expect(linesAt(900)).toHaveLength(1);
});
