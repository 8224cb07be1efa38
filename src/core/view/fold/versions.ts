import type { ServiceVersion, StoreChange } from '../../trace-events.ts';
import { isEnded } from '../task-states.ts';
import { templateKey, withVersion } from '../versions.ts';
import type { StoreView } from './stores.ts';

/** By the service's ID. It outlasts the task history and is the same for all managers, so that no label ever changes. */
export type KnownVersions = Map<string, readonly ServiceVersion[]>;

/** @returns the change, in which a service has all its versions so far */
export function foldVersions(known: KnownVersions, store: StoreView, change: StoreChange): StoreChange {
	if (change.op !== 'put' || change.kind !== 'service') return change;
	const service = change.object;
	const isInUse = (key: string): boolean =>
		[...store.tasks.values()].some(
			(task) => task.serviceId === service.id && !isEnded(task.state) && templateKey(task) === key
		);
	const versions = withVersion(known.get(service.id) ?? [], service, isInUse);
	known.set(service.id, versions);
	return { ...change, object: { ...service, versions } };
}
