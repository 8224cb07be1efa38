// Plays the actions that an incident runs automatically: its setup history and the tests of a fix.
import type { ClusterView } from '../../view/cluster.ts';
import { runningContainers } from '../../view/running.ts';
import type { Action, Lesson } from '../lesson-types.ts';
import { playActions, type Machines, type Play, type ActionResult } from '../run/player.ts';
import type { WorldMachines } from '../run/world-machines.ts';
import { MILESTONES } from './incident.ts';

/** Like `playActions`, but first resolves `leader$` and `{{node SERVICE}}` to machine names. */
export function* playAutomatic(actions: readonly Action[], machines: Machines): Play<ActionResult[]> {
	const played: ActionResult[] = [];
	for (const action of actions)
		played.push(...(yield* playActions([resolveMachines(action, machines.cluster)], machines)));
	return played;
}

/** Replaces `leader` and `{{node SERVICE}}` in an action with machine names. */
export function resolveMachines(action: Action, view: ClusterView): Action {
	if (action.type !== 'command' && action.type !== 'fault') return action;
	const text = action.text.replace(
		/\{\{node ([\w.-]+)\}\}/g,
		(placeholder, name: string) => nodeOf(name, view) ?? placeholder
	);
	if (action.type === 'fault' || view.machines.has(action.node)) return { ...action, text };
	return { ...action, text, node: view.leader()?.machine ?? view.managers()[0] ?? [...view.machines.keys()][0]! };
}

/**
 * Returns a machine that runs a task of the service. Picks the last match to prefer workers, which are listed after
 * managers.
 */
function nodeOf(service: string, view: ClusterView): string | undefined {
	return [...view.machines.values()].findLast((machine) =>
		runningContainers(machine).some(({ name, taskId }) => taskId && name.startsWith(`${service}.`))
	)?.name;
}

/** Returns an incident's setup actions, split at the action that triggers the incident. */
export function historyOf({ incident }: Lesson): [before: Action[], after: Action[]] {
	if (!incident) return [[], []];
	const { history, turn } = incident.causes[0]!;
	return [
		[...incident.history.before, ...history.slice(0, turn)],
		[...history.slice(turn), ...incident.history.after]
	];
}

/**
 * Plays an incident's setup actions in a new world. Call this before entering the incident's step.
 * @param onAction called before each action
 */
export function* playHistory(
	lesson: Lesson,
	machines: WorldMachines,
	onAction: () => void = () => {}
): Play<ActionResult[]> {
	const played: ActionResult[] = [];
	if (!lesson.incident) return played;
	for (const [part, actions] of historyOf(lesson).entries()) {
		if (part === 1) yield* machines.enter(MILESTONES.cause);
		for (const action of actions) {
			onAction();
			played.push(...(yield* playAutomatic([action], machines)));
		}
	}
	return played;
}
