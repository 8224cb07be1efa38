import type { SeenEvent } from '../../../../core/view/cluster.ts';
import { taskName, withoutId } from '../../../../core/view/explain/names.ts';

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

/** The first errors in a time, one for each service and one for Docker itself. Later ones mostly follow from them. */
export function firstErrors(events: readonly SeenEvent[], from: number, to: number): ReportedError[] {
	const found = new Map<string, ReportedError>();
	for (const event of events) {
		const error = event.t >= from && event.t <= to ? errorIn(event) : undefined;
		const service = error?.task.replace(/\.\d+$/, '') ?? '';
		if (error?.text && !found.has(service)) found.set(service, error);
	}
	return [...found.values()].slice(0, MOST);
}
