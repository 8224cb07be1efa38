import type { SeenEvent } from '../../../../core/view/cluster.ts';
import { taskName, withoutId } from '../../../../core/view/text/names.ts';
import { groupBy } from '../../../../core/view/group-by.ts';

/** An error in Docker's or a program's own words. */
export interface ReportedError {
	t: number;
	machine: string;
	/** '' if it's the daemon's own. */
	task: string;
	text: string;
}

const MOST = 2;

function errorIn(event: SeenEvent): ReportedError | undefined {
	const { t } = event;
	if (event.type === 'error') return { t, machine: event.where, task: withoutId(event.task), text: event.text.value };
	if (event.type !== 'task.state' || event.task.state !== 'rejected') return undefined;
	return { t, machine: event.node, task: taskName(event.task, event.service), text: event.task.err };
}

/**
 * The first errors in a time, one for each service and one for Docker itself. Later ones mostly follow from them.
 * A service's error is from the machine where it failed last, because that's where the diagram has its failed tasks.
 */
export function firstErrors(events: readonly SeenEvent[], from: number, to: number): ReportedError[] {
	const errors = events.flatMap((event) => (event.t >= from && event.t <= to && errorIn(event)) || []);
	const byService = groupBy(
		errors.filter(({ text }) => text),
		({ task }) => task.replace(/\.\d+$/, '')
	);
	return [...byService.values()]
		.slice(0, MOST)
		.map((all) => all.find(({ task, machine }) => !task || machine === all.at(-1)!.machine)!);
}
