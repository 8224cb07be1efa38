import { isRoutine } from '../../trace-events.ts';
import type { ClusterView, CommandView, SeenEvent } from '../cluster.ts';
import { runsClientFor } from './command-effects.ts';
import type { Subject } from '../subject.ts';

/** An event that is the direct result of something that the user did. */
export type Deed = Extract<
	SeenEvent,
	{
		type:
			| 'fault'
			| 'service.change'
			| 'node.spec'
			| 'object.change'
			| 'container'
			| 'journey'
			| 'visitors'
			| 'engine.swarm'
			| 'net.firewall';
	}
>;

/** A command, a fault or a page in the browser that has changed something, or has sent a request. */
export interface ActionView {
	/** The sequence number of the command, or of the fault or the request if no command caused it. */
	seq: number;
	t: number;
	/** What it has done, oldest first. Only the first few are kept. */
	deeds: readonly Deed[];
}

/** For each part of a subject, what the last action of this step that had any touched, and that action's `seq`. */
export type Touched = { readonly [Part in keyof Subject]: { list: Subject[Part]; seq: number } };

export const nothingTouched = (): Touched => ({
	services: { list: [], seq: 0 },
	ports: { list: [], seq: 0 },
	machines: { list: [], seq: 0 }
});

const MAX_DEEDS = 8;

/** Keeps `view.action` and `view.touched` up to date. */
export function reduceActions(view: ClusterView, event: SeenEvent): void {
	if (event.type === 'lesson.step' && event.number !== view.step.number) {
		view.action = undefined;
		view.touched = nothingTouched();
	}
	const origin = originOf(event, view);
	if (!origin) return;
	const deed = event as Deed;
	const { seq, t } = origin;
	const earlier = view.action?.seq === seq ? view.action.deeds : [];
	// A command that keeps running mustn't displace a later action.
	if (seq < (view.action?.seq ?? 0)) return;
	view.action = { seq, t, deeds: earlier.length < MAX_DEEDS ? [...earlier, deed] : earlier };
	const { services = [], ports = [], machines = [] } = subjectOfDeed(deed, view);
	const add = <T>(before: { list: readonly T[]; seq: number }, list: readonly T[]): typeof before =>
		list.length === 0 ? before : { list: [...new Set([...(before.seq === seq ? before.list : []), ...list])], seq };
	view.touched = {
		services: add(view.touched.services, services),
		ports: add(view.touched.ports, ports),
		machines: add(view.touched.machines, machines)
	};
}

/** Returns the action that an event is a deed of, if any. */
function originOf(
	event: SeenEvent,
	{ commands, action, machines }: ClusterView
): { seq: number; t: number } | undefined {
	const running = (fits: (command: CommandView) => boolean): { seq: number; t: number } | undefined => {
		const command = commands.findLast((one) => one.code === undefined && fits(one));
		return command && { seq: command.seq, t: command.at };
	};
	switch (event.type) {
		case 'fault':
			return event;
		case 'service.change':
			return event.detail === 'no changes' ? undefined : running(({ hasWritten }) => hasWritten === true);
		case 'node.spec':
		case 'object.change':
			return running(({ hasWritten }) => hasWritten === true);
		case 'engine.swarm':
			if (event.state !== 'active' && (event.state !== 'inactive' || event.nodeId !== '')) return undefined;
			// Only a machine's own command makes it join or leave.
			if (machines.get(event.where)?.swarm === event.state) return undefined;
			return running(({ hasWritten, machine }) => hasWritten === true && machine === event.where);
		case 'container': {
			if (event.taskId === '' || (event.state !== 'exited' && event.state !== 'paused')) return undefined;
			const command = running((one) => one.hasWritten === true && !one.hasEntered && one.machine === event.where);
			// While a command waits for a service to converge, it's Swarm that stops containers.
			const isWaiting = command?.seq === action?.seq && action?.deeds.some(({ type }) => type !== 'container');
			return isWaiting ? undefined : command;
		}
		case 'journey':
			if (event.by === 'browser') return isRoutine(event) ? undefined : event;
			if (event.by === 'program') return running((one) => runsClientFor(one, event));
			return event.by === 'command' ? running((one) => (one.hasActed ?? one.hasEntered) === true) : undefined;
		case 'visitors':
			return running(({ hasActed }) => hasActed === true);
		case 'net.firewall':
			return running(({ seq }) => event.cause >= seq);
		default:
			return undefined;
	}
}

function subjectOfDeed(deed: Deed, view: ClusterView): Partial<Subject> {
	const serviceOfTask = (name: string): string => name.replace(/\..*/, '');
	switch (deed.type) {
		case 'fault': {
			const words = deed.text.split(/[\s|]+/);
			const machines = [...words, deed.leader ?? ''].filter((word) => view.machines.has(word));
			return {
				machines,
				services: deed.text.startsWith('kill task ') ? words.slice(2).map(serviceOfTask) : []
			};
		}
		case 'service.change':
			return { services: [deed.service.name] };
		case 'node.spec':
			return { machines: [deed.node.hostname] };
		case 'container':
			return { services: [serviceOfTask(deed.name)] };
		case 'journey': {
			const [first] = deed.hops;
			return deed.from.kind !== 'container' && first?.to?.machine && first.port > 0 ? { ports: [first.port] } : {};
		}
		case 'visitors':
			return /^\d+$/.test(deed.site) ? { ports: [Number(deed.site)] } : {};
		case 'net.firewall':
			return { machines: [deed.where] };
		case 'object.change':
		case 'engine.swarm':
			return {};
	}
}
