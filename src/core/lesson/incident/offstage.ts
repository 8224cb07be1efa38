// What an incident does without the learner: its history, and the tests of a fix.
import type { ClusterView } from '../../view/cluster.ts';
import { runningContainers } from '../../view/running.ts';
import type { Action, Lesson } from '../lesson-types.ts';
import { playActions, type Machines, type Play, type Played } from '../player.ts';
import type { WorldMachines } from '../world-machines.ts';
import { MOMENTS } from './incident.ts';

/** Like `playActions`, with `leader$` and `{{node SERVICE}}` for machines that the author can't know. */
export function* playOffstage(actions: readonly Action[], machines: Machines): Play<Played[]> {
	const played: Played[] = [];
	for (const action of actions) played.push(...(yield* playActions([placed(action, machines.cluster)], machines)));
	return played;
}

/** The action with the names of machines in place of `leader` and `{{node SERVICE}}`. */
export function placed(action: Action, view: ClusterView): Action {
	if (action.type !== 'command' && action.type !== 'fault') return action;
	const text = action.text.replace(/\{\{node ([\w.-]+)\}\}/g, (blank, name: string) => nodeOf(name, view) ?? blank);
	if (action.type === 'fault' || view.machines.has(action.node)) return { ...action, text };
	return { ...action, text, node: view.leader()?.machine ?? view.managers()[0] ?? [...view.machines.keys()][0]! };
}

/** The last machine that runs a task of the service, because managers come first. */
function nodeOf(service: string, view: ClusterView): string | undefined {
	return [...view.machines.values()].findLast((machine) =>
		runningContainers(machine).some(({ name, taskId }) => taskId && name.startsWith(`${service}.`))
	)?.name;
}

/** The history of a variant, before and after the moment at which things went wrong. */
export function historyOf({ incident }: Lesson): [before: Action[], after: Action[]] {
	if (!incident) return [[], []];
	const { history, turn } = incident.causes[0]!;
	return [
		[...incident.history.before, ...history.slice(0, turn)],
		[...history.slice(turn), ...incident.history.after]
	];
}

/**
 * Plays what has happened before the learner arrives, in a variant's new world. Then its step can be entered.
 * @param onAction called before each line
 */
export function* playHistory(lesson: Lesson, machines: WorldMachines, onAction: () => void = () => {}): Play<Played[]> {
	const played: Played[] = [];
	if (!lesson.incident) return played;
	for (const [part, actions] of historyOf(lesson).entries()) {
		if (part === 1) yield* machines.enter(MOMENTS.cause);
		for (const action of actions) {
			onAction();
			played.push(...(yield* playOffstage([action], machines)));
		}
	}
	return played;
}
