import type { Process } from '../../sim/process.ts';
import { isNotFound } from '../context.ts';
import { containersOf, ofService, type Container } from './containers.ts';
import { inOrder, inParallel } from './parallel.ts';
import type { Project } from './project/project.ts';
import type { Session } from './session.ts';

/** Each before what it depends on. @param names none for all */
export function* stopServices(session: Session, project: Project, names: readonly string[]): Process<void> {
	const containers = yield* containersOf(session.engine, project.name);
	yield* inOrder(project, 'dependents', function* (service) {
		if (names.length > 0 && !names.includes(service)) return;
		yield* inParallel(ofService(containers, service), (container) => stopContainer(session, container));
	});
}

export function* stopContainer({ engine, progress, timeout }: Session, { id, name }: Container): Process<void> {
	const request = engine.post(`/containers/${id}/stop`, { t: timeout });
	yield* progress.step(`Container ${name}`, ['Stopping', 'Stopped'], unlessMissing(request));
}

/** @param withVolumes its anonymous ones */
export function* removeContainer(session: Session, container: Container, withVolumes = false): Process<void> {
	yield* stopContainer(session, container);
	const request = session.engine.delete(`/containers/${container.id}`, {
		force: '1',
		v: withVolumes ? '1' : undefined
	});
	yield* session.progress.step(`Container ${container.name}`, ['Removing', 'Removed'], unlessMissing(request));
}

/** The answer to a request; undefined if what it's about isn't there. */
export function* unlessMissing<T>(request: Process<T>): Process<T | undefined> {
	try {
		return yield* request;
	} catch (error) {
		if (isNotFound(error)) return undefined;
		throw error;
	}
}
