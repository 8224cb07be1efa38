import type { ClueValue } from '../../../../core/lesson/incident/clues.ts';
import type { Setting } from '../../../../core/view/diagnosis/settings.ts';
import type { ReportedError } from './errors.ts';

/** A label in the debrief's diagram, with the settings and errors of one object. */
export interface Tag extends Pick<ClueValue, 'kind' | 'name'> {
	settings: Setting[];
	errors: ReportedError[];
}

/**
 * Groups settings and errors by diagram object. Task errors are attached to their service. Daemon errors are attached
 * to their node, unless the settings concern a service and no node.
 */
export function tagsOf(readings: readonly ClueValue[], errors: readonly ReportedError[]): Tag[] {
	const tags = new Map<string, Tag>();
	const tagOf = (kind: Tag['kind'], name: string): Tag => {
		const tag = tags.get(`${kind} ${name}`) ?? { kind, name, settings: [], errors: [] };
		tags.set(`${kind} ${name}`, tag);
		return tag;
	};
	for (const { kind, name, key, value } of readings) tagOf(kind, name).settings.push({ key, value });
	for (const error of errors) {
		const isAboutMachine = readings.some(({ kind }) => kind === 'node');
		const service =
			error.task.replace(/\.\d+$/, '') || (isAboutMachine ? '' : readings.find(({ kind }) => kind === 'service')?.name);
		(service ? tagOf('service', service) : tagOf('node', error.machine)).errors.push(error);
	}
	return [...tags.values()];
}
