import type { TracedEvent } from '../../../../src/core/sim/trace.ts';
import { explain } from '../../../../src/languages/narration/explain.ts';
import { reasonsOf } from '../../../../src/core/view/diagnosis/reasons.ts';
import type { CreateRule } from './rule.ts';

/** Event types for which the page must show a cause. */
const CHANGES: ReadonlySet<TracedEvent['type']> = new Set([
	'task.state',
	'task.gone',
	'node.state',
	'node.spec',
	'service.change',
	'raft.role'
]);

/** Checks each cause that the page shows: it must precede its effect, concern the same object, and trace back to a user action. */
export const reasonsAreTrue: CreateRule = ({ world, findings }) => {
	const since = world.sim.now;
	return {
		end() {
			const { retained: kept } = world.sim.trace;
			const events = new Map(kept.map((event) => [event.seq, event]));
			/** The root cause of each event. */
			const roots = new Map<number, TracedEvent>();
			const find = (seq: number): TracedEvent | undefined => events.get(seq);
			const ingress = [...(world.view.bestStore()?.networks.values() ?? [])].find(({ name }) => name === 'ingress')?.id;
			/** The networks that each service has been on so far, apart from ingress. */
			const networks = new Map<string, string[]>();
			for (const event of kept) {
				if (event.type === 'service.change') {
					const { name, networks: own = [] } = event.service;
					networks.set(name, [
						...(networks.get(name) ?? []),
						...own.map(({ id }) => id).filter((id) => id !== ingress)
					]);
				}
				const cause = events.get(event.cause);
				const root = (cause && roots.get(cause.seq)) ?? event;
				roots.set(event.seq, root);
				if (event.t <= since || !CHANGES.has(event.type)) continue;
				// Services on one network wait for each other's addresses.
				const service = serviceOf(event);
				const neighbours = [...networks].flatMap(([name, own]) =>
					own.some((one) => networks.get(service)?.includes(one)) ? name : []
				);
				const wrong = whatIsWrong(event, cause, root, find, [service, ...neighbours]);
				findings.check(
					'every reason is true',
					wrong === undefined,
					() => `"${explain(event, 'en')}" (event ${event.seq}): ${wrong}`
				);
			}
		}
	};
};

function whatIsWrong(
	event: TracedEvent,
	cause: TracedEvent | undefined,
	root: TracedEvent,
	find: (seq: number) => TracedEvent | undefined,
	services: readonly string[]
): string | undefined {
	if (event.cause !== 0 && (!cause || cause.seq >= event.seq || cause.t > event.t))
		return 'its cause is not in the past';
	if (root.type !== 'command' && root.type !== 'fault') return `it leads back to "${explain(root, 'en')}"`;
	const [reason] = reasonsOf(event, find);
	if (reason)
		return [reason, root].every((one) => services.some((service) => isAbout(event, service, one)))
			? undefined
			: `not because "${explain(reason, 'en')}"`;
	// No separate cause is needed if the message explains itself, or if a node reconnects by chance on a lossy network.
	const isLuck = event.type === 'node.state' && cause?.type === 'node.state';
	return isLuck || explain(event, 'en').includes(' because ') ? undefined : 'the page gives no reason';
}

/** Returns the name of the service that an event is about, or ''. */
function serviceOf(event: TracedEvent): string {
	if (!('service' in event)) return '';
	return typeof event.service === 'string' ? event.service : event.service.name;
}

/** Checks whether a cause is relevant: a container can only explain its own task, and a service command only its own service. */
function isAbout(event: TracedEvent, service: string, reason: TracedEvent): boolean {
	switch (reason.type) {
		case 'container':
			return event.type !== 'task.state' || reason.taskId === event.task.id;
		case 'task.state':
		case 'service.change':
			return service === '' || serviceOf(reason) === service;
		case 'command':
			return (
				service === '' || !/docker service \w+/.test(reason.line) || new RegExp(`\\b${service}\\b`).test(reason.line)
			);
		default:
			return true;
	}
}
