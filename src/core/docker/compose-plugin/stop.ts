import type { Process } from '../../sim/process.ts';
import { isNotFound } from '../context.ts';
import { containersOf, ofService, type Container } from './containers.ts';
import { inDependencyOrder, inParallel } from './parallel.ts';
import type { Project } from './project/project.ts';
import type { Session } from './session.ts';

/** Stops the named services, or all services if `names` is empty. Services stop before their dependencies. */
export function* stopServices(session: Session, project: Project, names: readonly string[]): Process<void> {
	const containers = yield* containersOf(session.engine, project.name);
	yield* inDependencyOrder(project, 'dependents', function* (service) {
		if (names.length > 0 && !names.includes(service)) return;
		yield* inParallel(ofService(containers, service), (container) => stopContainer(session, container));
	});
}

export function* stopContainer({ engine, progress, timeout }: Session, { id, name }: Container): Process<void> {
	const request = engine.post(`/containers/${id}/stop`, { t: timeout });
	yield* progress.step(`Container ${name}`, ['Stopping', 'Stopped'], ignoreNotFound(request));
}

/**
 * Stops and removes a container.
 * @param withVolumes true to also remove its anonymous volumes
 */
export function* removeContainer(session: Session, container: Container, withVolumes = false): Process<void> {
	yield* stopContainer(session, container);
	const request = session.engine.delete(`/containers/${container.id}`, {
		force: '1',
		v: withVolumes ? '1' : undefined
	});
	yield* session.progress.step(`Container ${container.name}`, ['Removing', 'Removed'], ignoreNotFound(request));
}

/** Runs a request, and returns undefined if it fails with "not found". */
export function* ignoreNotFound<T>(request: Process<T>): Process<T | undefined> {
	try {
		return yield* request;
	} catch (error) {
		if (isNotFound(error)) return undefined;
		throw error;
	}
}
