import { readDiff } from '../core/lesson/files/file-fences.ts';
import { parseFileReference } from '../core/lesson/files/file-names.ts';
import { playAutomatic } from '../core/lesson/incident/automatic-actions.ts';
import type { Action } from '../core/lesson/lesson-types.ts';
import { playNow, type ActionResult } from '../core/lesson/run/player.ts';
import { checkedCondition } from '../core/lesson/expressions/read-expression.ts';
import { nearMiss } from '../core/lesson/script/near-miss.ts';
import { changeAction, rebootActions } from '../core/lesson/script/read-script.ts';
import { WorldMachines } from '../core/lesson/run/world-machines.ts';
import type { World } from '../core/world/world.ts';
import { unknownMachine, type ScriptStep } from './script.ts';

class UnusableLine extends Error {}

function fail(problem: string): never {
	throw new UnusableLine(problem);
}

/**
 * Runs one step of a script, and prints any warnings. The caller handles `# cluster`.
 * @param getWorld creates the simulation lazily, because a `# cluster` line may still follow
 * @param name the script's name, for messages
 * @returns the results, and `problem` if the line is invalid (a failing command is still valid)
 */
export function playStep(
	step: ScriptStep,
	getWorld: () => World,
	name: string
): { played: ActionResult[]; problem?: string } {
	const warn = (text: string): void => void process.stderr.write(`${name}:${step.line}: warning: ${text}\n`);
	let actions: Action[] = [];
	try {
		actions = actionsOf(step, getWorld, warn);
	} catch (error) {
		if (!(error instanceof UnusableLine)) throw error;
		if (!step.mayBeComment) return { played: [], problem: error.message };
		warn(`\`${step.source}\` is taken as a comment, because ${error.message.split('\n')[0]!}`);
	}
	const played = actions.length > 0 ? playNow(playAutomatic(actions, new WorldMachines(getWorld()))) : [];
	const problem = played.find(({ action, result }) => action.type !== 'command' && result.code !== 0)?.result.stderr;
	if (problem === undefined) return { played };
	if (!step.mayBeComment) return { played, problem };
	warn(`\`${step.source}\`: ${problem}`);
	return { played };
}

/**
 * Converts a script step to actions.
 * @throws UnusableLine
 */
function actionsOf(step: ScriptStep, getWorld: () => World, warn: (text: string) => void): Action[] {
	const machines = (): string[] => getWorld().machines.map(({ hostname }) => hostname);
	const known = (name: string): string =>
		machines().includes(name) ? name : fail(unknownMachine(name, getWorld().machines));
	switch (step.type) {
		case 'command':
			if (step.node !== 'leader') known(step.node);
			return [step];
		case 'fault':
			return [step];
		case 'wait':
			if (step.until !== undefined) checkedCondition(step.until, fail);
			return [step];
		case 'reboot':
			return rebootActions(step.machines.length > 0 ? step.machines.map(known) : machines());
		case 'change': {
			const place = parseFileReference(step.file, machines(), fail, 'cluster');
			const change = readDiff(place, step.diff, step.line, (_, problem) => fail(problem));
			return [changeAction(change, step.isNew, fail)];
		}
		case 'problem':
			return fail(step.text);
		case 'warning':
			warn(step.text);
			return [];
		case 'cluster':
			return [];
		default:
			if (nearMiss(step.source))
				warn(`this line is ignored, because \`# ${step.type}\` only works in \`swarmlab conformance\`.`);
			return [];
	}
}
