import type { SeenEvent } from './cluster.ts';

/** Marks an event from before `ClusterView.ownSince`, so that its sentence doesn't say "you". */
export function attributed(event: SeenEvent, ownSince: number): SeenEvent {
	const began = event.type === 'journey' ? event.t - event.ms : event.t;
	return ownSince > 0 && began < ownSince ? { ...event, isHistory: true } : event;
}
