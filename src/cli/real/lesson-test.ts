import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { InputError } from '../../site/input-error.ts';
import type { OptionRow, Options } from '../arguments.ts';
import { UsageError } from '../usage-error.ts';
import { isInProject } from '../project.ts';
import { compareLesson, whyNotReal, type Comparison, type RealMachines } from './compare.ts';
import { contextEndpoint, hostEndpoint } from './endpoint.ts';
import { faultProgram } from './faults.ts';
import { Lab } from './lab.ts';
import { VmLab } from './vm-lab.ts';

export const REAL_OPTIONS: readonly OptionRow[] = [
	{ name: 'real', text: 'test: play the solutions on real machines, and compare the goals with the simulation' },
	{
		name: 'host',
		value: '[NAME=]HOST',
		text: 'test --real: an engine as for "docker -H", such as mgr1=ssh://root@10.0.0.1; once for each machine'
	},
	{ name: 'context', value: '[NAME=]CONTEXT', text: 'test --real: an engine by its Docker context' },
	{ name: 'faults', value: 'PROGRAM', text: 'test --real: causes faults; gets their words, such as power off wrk1' },
	{
		name: 'reset',
		text: 'test --real: before each lesson, leave the swarm and remove ALL containers on these machines, and rename files that are in the way'
	},
	...(isInProject
		? [{ name: 'lab', value: 'NAME', text: 'test --real: use the lab with this name (test/real/lab)' }]
		: [])
];

/**
 * Runs `swarmlab lesson test --real`.
 * @returns 0 if all results match the simulation
 */
export async function testForReal(lessons: readonly Lesson[], options: Options): Promise<number> {
	const machines = machinesFor(options);
	for (const problem of lessons.map(whyNotReal)) if (problem !== '') throw new InputError(problem);
	const comparisons: Comparison[] = [];
	for (const lesson of lessons) {
		const comparison = await compareLesson(lesson, machines, (step) => process.stderr.write(`${lesson.id}: ${step}\n`));
		comparisons.push(comparison);
		if (!options.has('json')) process.stdout.write(renderComparison(comparison));
	}
	if (options.has('json')) process.stdout.write(`${JSON.stringify(comparisons, null, '\t')}\n`);
	return comparisons.every(({ differences, problem }) => differences.length === 0 && problem === '') ? 0 : 1;
}

function machinesFor(options: Options): RealMachines {
	const endpoints = [
		...options.all('host').map((text) => hostEndpoint(text)),
		...options.all('context').map((text) => contextEndpoint(text))
	];
	const faults = options.has('faults') ? { faults: faultProgram(options.text('faults', '')) } : {};
	if (!options.has('lab')) {
		if (endpoints.length === 0)
			throw new UsageError('--real needs machines. Add --host or --context once for each of them');
		return { endpoints: () => Promise.resolve(endpoints), reset: options.has('reset'), ...faults };
	}
	if (endpoints.length > 0) throw new UsageError('use either --lab, or --host and --context');
	const name = options.text('lab', '');
	const ordinary = new Lab(name);
	const lab = ordinary.isEmulated ? new VmLab(name) : ordinary;
	return {
		endpoints: ({ cluster }) => lab.prepare(cluster),
		connect: { shell: lab.shell, slowness: lab.slowness },
		...(lab.isEmulated && { log: (text: string) => void process.stderr.write(text) }),
		faults: lab.fault,
		reset: true
	};
}

function renderComparison(comparison: Comparison): string {
	const { lesson, goals, reached, simulated, commands, seconds, differences, problem } = comparison;
	const lines = [
		`${lesson}: ${reached} of ${goals} goals reached on real machines, and ${simulated} in the simulation (${commands} commands, ${seconds} s)`
	];
	for (const { step, what, real, simulated: ours } of differences)
		lines.push(`  ${step}: ${what.replace(/\n/g, '\n    ')}`, `    real:      ${real}`, `    simulated: ${ours}`);
	for (const { step, what } of comparison.untested ?? [])
		lines.push(`  ${step}: not tested, because real machines can't be copied: ${what}`);
	if (problem) lines.push(`  stopped: ${problem}`);
	return `${lines.join('\n')}\n`;
}
