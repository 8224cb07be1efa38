import type { SwarmNode, Service } from '../../swarm/objects.ts';
import type { Change } from '../../swarm/store/store.ts';
import type { Events } from '../daemon/events.ts';

const ACTIONS = { create: 'create', update: 'update', delete: 'remove' } as const;

/**
 * Emits `docker events` for changes to the swarm store. Each manager does so when it applies a change. Source: moby
 * daemon/events.go, generateClusterEvent.
 */
export function emitClusterEvents(events: Events, changes: readonly Change[]): void {
	for (const change of changes) {
		const attributes = attributesOf(change);
		if (!attributes) continue;
		const type = change.kind as 'node' | 'service' | 'network' | 'secret' | 'config';
		events.emit(type, ACTIONS[change.op], change.id, attributes, 'swarm');
	}
}

/** Returns the event attributes for a change, or undefined for object kinds that have no events, such as tasks. */
function attributesOf(change: Change): Record<string, string> | undefined {
	switch (change.kind) {
		case 'node': {
			const { object: node } = change;
			const name = node.spec.annotations.name || (node.description?.hostname ?? '');
			return { name, ...(change.op === 'update' && change.old && nodeChanges(node, change.old)) };
		}
		case 'service': {
			const { object: service } = change;
			const { name } = service.spec.annotations;
			return { name, ...(change.op === 'update' && change.old && serviceChanges(service, change.old)) };
		}
		case 'network':
		case 'secret':
		case 'config':
			return { name: change.object.spec.annotations.name };
		default:
			return undefined;
	}
}

function nodeChanges(node: SwarmNode, old: SwarmNode): Record<string, string> {
	return {
		...changedAttribute('availability', old.spec.availability, node.spec.availability),
		...changedAttribute('role', old.role, node.role),
		...changedAttribute('state', old.status.state, node.status.state)
	};
}

function serviceChanges(service: Service, old: Service): Record<string, string> {
	const image = (of: Service): string => of.spec.task.container?.image ?? '';
	const replicas = (of: Service): string => String(of.spec.replicated?.replicas ?? '');
	const changes = {
		...changedAttribute('image', image(old), image(service)),
		...(service.spec.replicated && old.spec.replicated
			? changedAttribute('replicas', replicas(old), replicas(service))
			: {})
	};
	const state = service.updateStatus?.state;
	const before = old.updateStatus?.state;
	if (state === undefined || state === before) return changes;
	if (before === undefined) return { ...changes, 'updatestate.new': state.toLowerCase() };
	return { ...changes, ...changedAttribute('updatestate', before, state) };
}

function changedAttribute(name: string, before: string, after: string): Record<string, string> {
	if (before === after) return {};
	return { [`${name}.old`]: formatAttribute(name, before), [`${name}.new`]: formatAttribute(name, after) };
}

/** Formats an event attribute. Enum values are converted to lower case. */
function formatAttribute(name: string, value: string): string {
	return name === 'image' || name === 'replicas' ? value : value.toLowerCase();
}
