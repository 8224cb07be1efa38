// The subject is what the picture is about. The diagrams, the line below them, their text versions and films share it.
import type { ClusterView } from './cluster.ts';
import { dataLosses } from './worst-news.ts';

/** Services, published ports and machines, with the most important first. An empty list prefers none. */
export interface Subject {
	services: readonly string[];
	ports: readonly number[];
	machines: readonly string[];
}

export const NO_SUBJECT: Subject = { services: [], ports: [], machines: [] };

/** A service that the user has selected in a diagram. `after` is the sequence number of the last event before that. */
export interface SelectedService {
	name: string;
	after: number;
}

const union = <T>(...lists: (readonly T[])[]): T[] => [...new Set(lists.flat())];

export const joinSubjects = (...subjects: Subject[]): Subject => ({
	services: union(...subjects.map(({ services }) => services)),
	ports: union(...subjects.map(({ ports }) => ports)),
	machines: union(...subjects.map(({ machines }) => machines))
});

/** Returns true if a service is drawn small, because the subject is other services. */
export const isAside = ({ services }: Subject, service: string): boolean =>
	services.length > 0 && !services.includes(service);

/**
 * Returns the present subject: the step's, unless the user has since changed or selected something else, or a service has
 * started without its data. It only has services that exist, so that something is always drawn large.
 * @param ofStep the subject of the lesson's step, or `NO_SUBJECT` in the sandbox
 */
export function subjectIn(view: ClusterView, ofStep: Subject, selected?: SelectedService): Subject {
	const all = [...(view.bestStore()?.services.values() ?? [])];
	const existing = (names: readonly string[]): string[] => names.filter((name) => all.some((one) => one.name === name));
	const { touched } = view;
	const losses = dataLosses(view).filter(({ event }) => event.seq > touched.services.seq);
	const changedSeq = Math.max(view.step.seq, touched.services.seq, ...losses.map(({ event }) => event.seq));
	const isSelected = selected && selected.after >= changedSeq;
	const changed = losses.length > 0 ? union(losses.map(({ service }) => service)) : touched.services.list;
	const own = existing(isSelected ? [selected.name] : changed);
	const hasLeft = own.length > 0 && !own.some((name) => ofStep.services.includes(name));
	const servicesSeq = isSelected ? selected.after + 1 : touched.services.seq;
	const published = all.filter(({ name }) => own.includes(name)).flatMap(({ ports }) => ports);
	const ports = hasLeft && published.length > 0 ? published.map((port) => port.published) : ofStep.ports;
	return {
		services: hasLeft ? own : existing(union(ofStep.services, own)),
		ports: union(touched.ports.seq >= servicesSeq ? touched.ports.list : [], ports),
		machines: union(touched.machines.list, ofStep.machines)
	};
}
