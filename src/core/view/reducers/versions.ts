import type { ServiceVersion, StoreChange } from '../../trace-events.ts';
import { isEnded } from '../task-states.ts';
import { templateKey, withVersion } from '../versions.ts';
import type { StoreView } from './stores.ts';

/**
 * The versions of each service, by service ID. They're stored apart from the tasks and shared by all managers, so that
 * version labels stay stable.
 */
export type KnownVersions = Map<string, readonly ServiceVersion[]>;

/**
 * Records a service's version, and returns the change with the service's version history attached. Other changes are
 * returned as is.
 */
export function reduceVersions(known: KnownVersions, store: StoreView, change: StoreChange): StoreChange {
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
