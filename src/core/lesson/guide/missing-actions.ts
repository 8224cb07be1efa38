import { isSameCommand } from '../script/same-command.ts';
import { solutionOf, type Action, type Lesson, type Step } from '../lesson-types.ts';
import type { ClusterView, CommandView, SeenEvent } from '../../view/cluster.ts';
import { isRepair, singleFaults } from '../../view/text/faults.ts';

/** The commands and faults that have run since the learner entered the step. */
export interface StepActivity {
	commands: readonly Pick<CommandView, 'machine' | 'line' | 'code'>[];
	/** The arguments of each `fault` command, such as `power off mgr1`. */
	faults: readonly string[];
}

/** Returns what has run since the current step was last entered. */
export const activityInStep = ({ commands, step }: ClusterView, events: readonly SeenEvent[]): StepActivity => ({
	commands: commands.filter(({ seq }) => seq > step.seq),
	faults: events.flatMap((event) => (event.type === 'fault' && event.seq > step.seq ? event.text : []))
});

/** Matches commands that only change the state of the current shell. */
export const ENVIRONMENT = /^\s*(?:export|cd|unset|alias|source)\b/;

/**
 * Returns the rest of the step's solution, starting at the first action that the learner left out. File edits always
 * count as left out: repeating them is harmless, and later commands may have run before the edit.
 */
export function missingActions(step: Step, { commands, faults }: StepActivity): readonly Action[] {
	const solution = solutionOf(step);
	const ran = [...commands];
	const failing = step.blocks.flatMap((block) =>
		block.type === 'command' && block.isMeantToFail ? block.command : []
	);
	const pressed = faults.flatMap(singleFaults);
	const take = (list: unknown[], at: number): boolean => at >= 0 && list.splice(at, 1).length > 0;
	const first = solution.findIndex((action) => {
		if (action.type === 'wait') return false;
		if (action.type === 'change') return true;
		if (action.type === 'fault') return !singleFaults(action.text).every((one) => take(pressed, pressed.indexOf(one)));
		const isThis = (machine: string, line: string): boolean =>
			machine === action.node && isSameCommand(line, action.text);
		// A command that's meant to fail can still have an effect, such as a paused update, so it mustn't run twice.
		const mayFail = take(
			failing,
			failing.findIndex(({ node, text }) => isThis(node, text))
		);
		return !take(
			ran,
			ran.findIndex(({ machine, line, code }) => (mayFail || !code) && isThis(machine, line))
		);
	});
	return first < 0 ? [] : solution.slice(first);
}

/** Returns the repairs in the step's solution whose faults have been injected but not yet repaired. */
export function missingRepairs(step: Step, faults: readonly string[]): string[] {
	const own = solutionOf(step).flatMap((action) => (action.type === 'fault' ? [action.text] : []));
	const happened = faults.flatMap(singleFaults);
	return own.filter((fault, i) => {
		if (!isRepair(fault)) return false;
		const breaks = own
			.slice(0, i)
			.filter((before) => !isRepair(before))
			.flatMap(singleFaults);
		const brokenAt = happened.findLastIndex((one) => breaks.includes(one));
		return singleFaults(fault).some((one) => brokenAt > happened.lastIndexOf(one));
	});
}

/** Returns the commands of earlier steps that change the shell's environment, such as `export DOCKER_HOST=…`. */
export function environmentBefore(lesson: Lesson, step: number): Action[] {
	const lines = lesson.steps
		.slice(0, step)
		.flatMap(solutionOf)
		.filter((action) => action.type === 'command')
		.filter(({ text }) => ENVIRONMENT.test(text));
	return lines.filter(({ node, text }, i) => !lines.slice(i + 1).some((l) => l.node === node && l.text === text));
}
