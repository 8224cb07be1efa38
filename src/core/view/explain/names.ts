import type { ImageName, TaskSummary } from '../../trace-events.ts';

/** IDs of SwarmKit (a node's, a task's), as Docker appends them to the names of tasks and containers. */
const ID = /(\.[0-9a-z]{25})+$/;

/** Name of a task as one says it: web.3; of a global service the service's name. */
export function taskName(task: TaskSummary, service: string): string {
	return task.slot > 0 || service === '' ? withoutId(task.name) : service;
}

/** The same for a task that an event only names. */
export function withoutId(name: string): string {
	return name.replace(ID, '');
}

/** Short form of a container's or task's ID, as Docker prints it. */
export function shortId(id: string): string {
	return id.slice(0, 12);
}

/** The task whose container this is ('web.3'), '' for one that was started with `docker run`. */
export function taskOfContainer({ name, taskId }: { name: string; taskId: string }): string {
	return taskId === '' ? '' : withoutId(name.endsWith(`.${taskId}`) ? name.slice(0, -taskId.length - 1) : name);
}

export const imageName = ({ repository, tag }: ImageName): string => (tag === '' ? repository : `${repository}:${tag}`);

/** Enough of a digest to tell it from the others. */
export const shortDigest = ({ digest }: Pick<ImageName, 'digest'>): string => digest.replace('sha256:', '').slice(0, 7);
