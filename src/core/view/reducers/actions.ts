import { isRoutine, type ImageName, type ServiceSummary } from '../../trace-events.ts';
import { changedSettings } from '../rollout/changed-settings.ts';
import { imageName } from '../text/names.ts';
import type { ClusterView, CommandView, SeenEvent } from '../cluster.ts';
import { runsClientFor } from './command-effects.ts';
import type { Subject } from '../subject.ts';

/** An event that is the direct result of something that the user did. */
export type Effect = Extract<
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
			| 'image.list'
			| 'image.transfer'
			| 'net.firewall';
	}
> & {
	/** The names of the settings that an update has changed, or of the images that are new on a machine. */
	names?: string[];
};

/** A command, a fault or a page in the browser that has changed something, or has sent a request. */
export interface ActionView {
	/** The sequence number of the command, or of the fault or the request if no command caused it. */
	seq: number;
	t: number;
	/** What it has done, oldest first. Only the first few are kept. */
	effects: readonly Effect[];
}

/** For each part of a subject, what the last action of this step that had any touched, and that action's `seq`. */
export type Touched = { readonly [Part in keyof Subject]: { list: Subject[Part]; seq: number } };

export const nothingTouched = (): Touched => ({
	services: { list: [], seq: 0 },
	ports: { list: [], seq: 0 },
	machines: { list: [], seq: 0 }
});

const MAX_EFFECTS = 32;
/** A scan touches thousands of ports, and no picture shows that many. */
const MAX_PORTS = 100;

/** Keeps `view.action` and `view.touched` up to date. */
export function reduceActions(view: ClusterView, event: SeenEvent): void {
	if (event.type === 'lesson.step' && event.number !== view.step.number) {
		view.action = undefined;
		view.touched = nothingTouched();
	}
	const origin = originOf(event, view);
	const names = namesIn(event, view);
	if (event.type === 'service.change') {
		if (event.what === 'removed') view.lastSpecs.delete(event.service.id);
		else view.lastSpecs.set(event.service.id, event.service);
	}
	if (!origin) return;
	const effect = (names.length > 0 ? { ...event, names } : event) as Effect;
	const { seq, t } = origin;
	const earlier = view.action?.seq === seq ? view.action.effects : [];
	// A command that keeps running mustn't displace a later action.
	if (seq < (view.action?.seq ?? 0)) return;
	view.action = { seq, t, effects: earlier.length < MAX_EFFECTS ? [...earlier, effect] : earlier };
	const { services = [], ports = [], machines = [] } = subjectOfEffect(effect, view);
	const add = <T>(before: { list: readonly T[]; seq: number }, list: readonly T[]): typeof before =>
		list.length === 0 ? before : { list: [...new Set([...(before.seq === seq ? before.list : []), ...list])], seq };
	const { touched } = view;
	const hasEnoughPorts = touched.ports.seq === seq && touched.ports.list.length >= MAX_PORTS;
	view.touched = {
		services: add(touched.services, services),
		ports: hasEnoughPorts ? touched.ports : add(touched.ports, ports),
		machines: add(touched.machines, machines)
	};
}

function namesIn(event: SeenEvent, { lastSpecs, images }: ClusterView): string[] {
	if (event.type === 'image.list') return builtImages(event.images, images.machines.get(event.where));
	const before = event.type === 'service.change' && lastSpecs.get(event.service.id);
	if (!before) return [];
	const differs = (key: keyof ServiceSummary): boolean =>
		JSON.stringify(before[key]) !== JSON.stringify(event.service[key]);
	return [...changedSettings(before, event.service), ...(differs('updateConfig') ? ['update_config'] : [])];
}

/** An image that was built or tagged on a machine has no digest until it's pushed. */
function builtImages(after: readonly ImageName[], before: readonly ImageName[] = []): string[] {
	const local = (all: readonly ImageName[]): string[] => all.filter(({ digest }) => digest === '').map(imageName);
	return local(after).filter((name) => !local(before).includes(name));
}

/** Returns the action that an event is an effect of, if any. */
function originOf(
	event: SeenEvent,
	{ commands, action, machines, images }: ClusterView
): { seq: number; t: number } | undefined {
	const running = (fits: (command: CommandView) => boolean): { seq: number; t: number } | undefined => {
		const command = commands.findLast((one) => one.code === undefined && fits(one));
		return command && { seq: command.seq, t: command.at };
	};
	const writingOn = (where: string): { seq: number; t: number } | undefined =>
		running(({ hasWritten, machine }) => hasWritten === true && machine === where);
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
			return writingOn(event.where);
		case 'image.list':
			if (builtImages(event.images, images.machines.get(event.where)).length === 0) return undefined;
			return writingOn(event.where);
		case 'image.transfer':
			return writingOn(event.where);
		case 'container': {
			if (event.taskId === '' && event.state === 'running')
				return running(({ hasEntered, machine }) => hasEntered === true && machine === event.where);
			if (event.taskId === '' || (event.state !== 'exited' && event.state !== 'paused')) return undefined;
			const command = running((one) => one.hasWritten === true && !one.hasEntered && one.machine === event.where);
			// While a command waits for a service to converge, it's Swarm that stops containers.
			const isWaiting = command?.seq === action?.seq && action?.effects.some(({ type }) => type !== 'container');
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

function subjectOfEffect(effect: Effect, view: ClusterView): Partial<Subject> {
	const serviceOfTask = (name: string): string => name.replace(/\..*/, '');
	switch (effect.type) {
		case 'fault': {
			const words = effect.text.split(/[\s|]+/);
			const machines = [...words, effect.leader ?? ''].filter((word) => view.machines.has(word));
			return {
				machines,
				services: effect.text.startsWith('kill task ') ? words.slice(2).map(serviceOfTask) : []
			};
		}
		case 'service.change':
			return { services: [effect.service.name] };
		case 'node.spec':
			return { machines: [effect.node.hostname] };
		case 'container':
			return effect.taskId === '' ? {} : { services: [serviceOfTask(effect.name)] };
		case 'journey': {
			const [first] = effect.hops;
			return effect.from.kind !== 'container' && first?.to?.machine && first.port > 0 ? { ports: [first.port] } : {};
		}
		case 'visitors':
			return /^\d+$/.test(effect.site) ? { ports: [Number(effect.site)] } : {};
		case 'net.firewall':
			return { machines: [effect.where] };
		case 'object.change':
		case 'image.list':
		case 'image.transfer':
		case 'engine.swarm':
			return {};
	}
}
