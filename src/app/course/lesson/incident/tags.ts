import type { ClueValue } from '../../../../core/lesson/incident/clues.ts';
import type { Setting } from '../../../../core/view/diagnosis/settings.ts';
import type { ReportedError } from './errors.ts';

/** All that a debrief attaches to one object of its diagram. */
export interface Tag extends Pick<ClueValue, 'kind' | 'name'> {
	settings: Setting[];
	errors: ReportedError[];
}

/** A task's error belongs to its service, and Docker's own to its machine, unless the cause is only about services. */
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
