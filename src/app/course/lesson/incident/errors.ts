import type { SeenEvent } from '../../../../core/view/cluster.ts';
import { taskName, withoutId } from '../../../../core/view/text/names.ts';

/** An error message reported by Docker or by a program in a container. */
export interface ReportedError {
	t: number;
	machine: string;
	/** The task's name, or '' for an error from the Docker daemon. */
	task: string;
	text: string;
}

const MAX_ERRORS = 2;

function errorIn(event: SeenEvent): ReportedError | undefined {
	const { t } = event;
	if (event.type === 'error') return { t, machine: event.where, task: withoutId(event.task), text: event.text.value };
	if (event.type !== 'task.state' || event.task.state !== 'rejected') return undefined;
	return { t, machine: event.node, task: taskName(event.task, event.service), text: event.task.err };
}

/**
 * Returns the first errors in a time range, at most one per service and one for the daemon. Later errors are usually
 * consequences. A service's error is taken from the machine where it last failed, to match the diagram.
 */
export function firstErrors(events: readonly SeenEvent[], from: number, to: number): ReportedError[] {
	const errors = events.flatMap((event) => (event.t >= from && event.t <= to && errorIn(event)) || []);
	const byService = Map.groupBy(
		errors.filter(({ text }) => text),
		({ task }) => task.replace(/\.\d+$/, '')
	);
	return [...byService.values()]
		.slice(0, MAX_ERRORS)
		.map((all) => all.find(({ task, machine }) => !task || machine === all.at(-1)!.machine)!);
}
