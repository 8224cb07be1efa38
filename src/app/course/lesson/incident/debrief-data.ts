// Extracts the data for an incident's debrief from a session.
import { shortPath } from '../../../../core/lesson/files/file-names.ts';
import { learnerStartIndex } from '../../../../core/lesson/incident/incident.ts';
import { typable } from '../../../../core/lesson/incident/typable.ts';
import type { Action, Lesson } from '../../../../core/lesson/lesson-types.ts';
import type { ClusterView, SeenEvent } from '../../../../core/view/cluster.ts';
import { visitCounts } from '../../../../core/view/reducers/visitors.ts';
import { isFileInput } from '../../../../core/world/file-inputs.ts';
import type { Input } from '../../../../core/world/recording.ts';

/** A command, a fault, or an edit of a file. */
export interface ActionRow {
	/** The machine's name, or '' for a fault or a wait. */
	machine: string;
	line?: string;
	file?: string;
	/** The lines that an edit adds and removes. */
	diff?: string[];
	code?: number | undefined;
	/** The virtual times at which a learner's action began, and at which their command ended. */
	t?: number;
	endedAt?: number;
}

/** Converts a lesson's scripted actions into the commands and edits that a learner would enter. */
export function actionRowsOf(actions: readonly Action[], { cluster }: Lesson): ActionRow[] {
	return typable(actions, cluster.machines[0]!.name).flatMap((action, i): ActionRow[] => {
		if (action.type === 'command') return [{ machine: action.node, line: action.text }];
		if (action.type === 'fault') return [{ machine: '', line: `fault ${action.text}` }];
		if (action.type === 'wait')
			return i < actions.length - 1 && !action.until ? [{ machine: '', line: `sleep ${action.ms / 1000}` }] : [];
		const diff = action.lines.filter((line) => /^[+-]/.test(line)).map((line) => `${line[0]!} ${line.slice(1).trim()}`);
		return [{ machine: action.machine, file: shortPath(action.path), diff }];
	});
}

/**
 * Returns the learner's commands, faults and edits between two virtual times. Consecutive saves of the same file count
 * as one edit.
 */
export function learnerActionRows(
	{ commands }: ClusterView,
	inputs: readonly Input[],
	from: number,
	to: number
): ActionRow[] {
	const others = inputs
		.slice(Math.max(0, learnerStartIndex(inputs)))
		.flatMap((input): (ActionRow & { t: number })[] => {
			if (isFileInput(input)) return [{ t: input.t, machine: input.machine, file: shortPath(input.path) }];
			return input.type === 'fault' ? [{ t: input.t, machine: '', line: `fault ${input.text}` }] : [];
		});
	const typed = commands
		.filter(({ at }) => at > from)
		.map(({ at, machine, line, code, endedAt }) => ({ t: at, machine, line, code, endedAt }));
	const all: ActionRow[] = [...others, ...typed].filter(({ t }) => t <= to).sort((a, b) => a.t - b.t);
	return all.filter(({ file, machine }, i) => !file || file !== all[i - 1]?.file || machine !== all[i - 1]?.machine);
}

export interface SiteImpact {
	site: string;
	failed: number;
	total: number;
	lastFailure: number | undefined;
}

/** Returns the total and failed requests of each site's simulated visitors. */
export function visitorsOf({ visitors }: ClusterView): SiteImpact[] {
	return [...visitors.values()].map((one) => ({
		site: one.site,
		...visitCounts([one]),
		lastFailure: one.lastFailure?.t
	}));
}

const CHANGES: readonly SeenEvent['type'][] = ['service.change', 'object.change', 'node.spec', 'engine.swarm', 'fault'];

/** Returns the time just before the first change to the cluster after `arrival`, or Infinity if nothing changed. */
export function untouchedUntil(events: readonly SeenEvent[], arrival: number): number {
	return (events.find(({ t, type }) => t > arrival && CHANGES.includes(type))?.t ?? Infinity) - 1;
}

/**
 * Returns the time that best shows the incident's problem: the last failed request before the learner's first change.
 * If no request failed, returns the time just before that change.
 */
export function problemAt(events: readonly SeenEvent[], arrival: number, debrief: number): number {
	const end = Math.min(untouchedUntil(events, arrival), debrief);
	return (
		events.findLast((event) => event.t > arrival && event.t <= end && event.type === 'visit' && event.failure)?.t ?? end
	);
}
