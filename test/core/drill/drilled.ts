import { readFileSync } from 'node:fs';
import { drill } from '../../../src/core/drill/drill.ts';
import { emptySwarm, type DrillInput } from '../../../src/core/drill/input.ts';
import { findingsOf, type Report } from '../../../src/core/drill/report.ts';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import '../../../src/common/eager-world.ts';

export const STACKS = 'test/support/data/drill';
export const stackText = (name: string): string => readFileSync(`${STACKS}/${name}`, 'utf8');

export const orderOf = (text: string, more: Partial<DrillInput> = {}): DrillInput => ({
	name: 'compose.yaml',
	text,
	read: () => undefined,
	variable: () => undefined,
	swarm: emptySwarm(DEFAULT_ERA),
	isOwnSwarm: false,
	skipsPatches: true,
	...more
});

/** Runs a fire drill on a stack file and returns its report, stopping early after `runs` runs. */
export function drilled(text: string, more: Partial<DrillInput> = {}, runs = Infinity): Report {
	const steps = drill(orderOf(text, more));
	for (;;) {
		const { done, value } = steps.next();
		if (done) return value;
		if (value.report.runs.length >= runs) return value.report;
	}
}

export const found = (report: Report): string[] =>
	findingsOf(report)
		.map(({ line, level, kind, service }) => `${line} ${level} ${kind} ${service}`.trim())
		.sort();

/** Reads the expected findings from a stack file's comments, such as `# error never-starts db`. */
export const expected = (text: string): string[] =>
	text
		.split('\n')
		.flatMap((line, i) => (/ # (.*)/.exec(line)?.[1]?.split(', ') ?? []).map((one) => `${i + 1} ${one}`))
		.sort();
