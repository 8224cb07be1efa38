// Simulates a reader of the error index, who runs its commands with their own machine names and stops when a check fails.
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import type { ErrorCase, ErrorEntry } from '../../../src/core/lesson/errors/entry.ts';
import type { Action } from '../../../src/core/lesson/lesson-types.ts';
import { Mistakes } from '../../../src/core/lesson/parse/mistakes.ts';
import { ScriptFences } from '../../../src/core/lesson/script/script-fences.ts';
import type { ScriptedSwarm } from './scripted-swarm.ts';

const MACHINE = /\b(?:mgr|wrk)\d\b/g;

interface Step {
	actions: Action[];
	/** For a check, the words that let the reader go on. */
	shows?: string;
	each?: 'node' | 'manager' | 'locked';
}

const FILE = 'test/course/errors/repairs.yaml';
export const REPAIRS = parse(readFileSync(FILE, 'utf8')) as Record<string, ({ run: string } & Omit<Step, 'actions'>)[]>;

/** The checks of a case followed by a repair, or the repair of an entry's example. */
export interface Advice {
	name: string;
	steps: Step[];
	warning?: string | undefined;
}

export interface Outcome {
	/** True if the initial checks passed, so that the reader ran at least one command of the fix. */
	hasActed: boolean;
	/** True if nothing stopped the reader. */
	isComplete: boolean;
	transcript: string;
}

/** Returns what a reader might run for an entry's example, and for each of its cases that has a repair. */
export function adviceOf({ id, cases, example }: ErrorEntry): Advice[] {
	const repairOf = ({ text, isExample }: ErrorCase): Step[] => {
		if (isExample) return [{ actions: example!.fix }];
		const steps = Object.entries(REPAIRS).find(([start]) => `${id}: ${text}`.startsWith(start))?.[1] ?? [];
		const fences = new ScriptFences(undefined, new Mistakes(FILE));
		return steps.map(({ run, ...step }) => ({
			...step,
			actions: fences.actions(run.trim().split('\n'), (i) => i).map(({ action }) => action)
		}));
	};
	const advice = cases.flatMap((one): Advice[] => {
		const checks = one.checks.map(({ command, shows }): Step => ({
			actions: [{ type: 'command', ...command }],
			shows
		}));
		const repair = repairOf(one);
		return repair.length > 0
			? [{ name: `${id}: ${one.text}`, steps: [...checks, ...repair], warning: one.warning }]
			: [];
	});
	if (!example || cases.some(({ isExample }) => isExample)) return advice;
	const retry: Action[] = example.retry.text === example.probe.text ? [] : [{ type: 'command', ...example.retry }];
	return [{ name: `${id}: the example`, steps: [{ actions: [...example.fix, ...retry] }] }, ...advice];
}

/** Returns true if a check's output has the expected text as whole words. */
export function isShown(output: string, words: string): boolean {
	return new RegExp(`(?<!\\w)${words.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}(?!\\w)`).test(output);
}

/**
 * Follows advice for the machine `own`, until a check or a failed command stops the reader.
 * @param manager stands for mgr1 in advice that names two machines
 */
export function follow({ steps }: Advice, swarm: ScriptedSwarm, own: string, manager: string): Outcome {
	const names = new Set(JSON.stringify(steps.map(({ actions }) => actions)).match(MACHINE));
	const outcome: Outcome = { hasActed: false, isComplete: false, transcript: '' };
	for (const step of steps) {
		for (const machine of machinesFor(step, swarm, own)) {
			const rename = (text: string): string =>
				text.replace(MACHINE, (name) => (name === 'mgr1' && names.size > 1 ? manager : machine));
			let printed = '';
			for (const action of step.actions) {
				if (action.type === 'wait') swarm.wait(action.until ? 30 : action.ms / 1000);
				if (action.type === 'change') {
					const { code, output } = swarm.play({ ...action, machine: rename(action.machine) });
					outcome.transcript += `# change ${action.path}\n${output}`;
					if (code !== 0) return outcome;
				}
				if (action.type !== 'command') continue;
				const { code, output } = swarm.run(rename(action.node), rename(action.text));
				outcome.transcript += `${rename(`${action.node}$ ${action.text}`)}\n${output}`;
				outcome.hasActed ||= step.shows === undefined;
				if (code !== 0 && step.shows === undefined) return outcome;
				printed += output;
			}
			if (step.shows !== undefined && !isShown(printed, step.shows)) return outcome;
		}
	}
	return { ...outcome, isComplete: true };
}

function machinesFor({ each }: Step, swarm: ScriptedSwarm, own: string): string[] {
	if (each === undefined) return [own];
	if (each === 'locked')
		return swarm.machines.filter((name) => swarm.run(name, 'docker info').output.includes('locked'));
	return swarm.machines.filter((name) => each === 'node' || name.startsWith('mgr'));
}
