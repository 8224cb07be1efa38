import { imageNames, namesIn } from '../../../../core/redaction/names.ts';
import type { Action, Lesson } from '../../../../core/lesson/lesson-types.ts';
import { escapeRegExp } from '../../../../core/formats/regex/escape.ts';
import type { ServiceSummary } from '../../../../core/trace-events.ts';
import type { ClusterView, SeenEvent } from '../../../../core/view/cluster.ts';

/** What a mask needs to know about a session or a figure. */
export interface Sources {
	/** All lines that have run, and the services' health checks. */
	commands: readonly string[];
	/** The services' variables and labels, which can also come from files. */
	settings: readonly (readonly [name: string, value: string])[];
	/** The names of the cluster's objects, including those that have been removed. */
	names: ReadonlySet<string>;
	/** The node labels that constraints and preferences use. */
	placementKeys: ReadonlySet<string>;
	lessonCommands: readonly string[];
	isInLessonFile(name: string, value: string): boolean;
}

/** What a lesson or a figure has supplied. Everybody can read it there, so a picture doesn't have to hide it. */
export interface Supplies {
	commands: readonly string[];
	/** Any data that contains its files. */
	files: unknown;
}

/** Longer values would be too much for a regular expression. */
const MAX_LENGTH = 1000;

export const commandsIn = (actions: readonly Action[]): string[] =>
	actions.flatMap((action) => (action.type === 'command' ? action.text : []));

export function suppliesOf({ steps, cluster }: Lesson): Supplies {
	const commands = steps.flatMap(({ blocks, solutions }) => [
		...blocks.flatMap((block) => (block.type === 'command' ? block.command.text : [])),
		...solutions.flatMap(({ actions }) => commandsIn(actions))
	]);
	return { commands, files: [cluster, steps] };
}

/** @param events the cluster's past, as far as it's known */
export function sourcesOf(cluster: ClusterView, events: readonly SeenEvent[], supplies?: Supplies): Sources {
	const services = [
		...[...cluster.stores.values()].flatMap((store) => [...store.services.values()]),
		...events.flatMap((event) => (event.type === 'service.change' ? event.service : []))
	];
	const settings = [...new Set(services.flatMap((service) => service.settings?.value ?? []))];
	const rules = settings.flatMap(({ constraints, spread }) => [...constraints, ...spread]);
	const typed = events.flatMap((event) => (event.type === 'command' ? event : []));
	const commands = [...cluster.commands, ...typed].map(({ line }) => line);
	const files = JSON.stringify(supplies?.files ?? '').replace(/\\?["']/g, '');
	const names = [
		...namesIn(cluster),
		...[...cluster.machines.values()].map(({ publicAddress }) => publicAddress ?? ''),
		...services.flatMap(namesOfService),
		...events.flatMap(namesInEvent),
		...rules
	];
	return {
		commands: [...new Set([...commands, ...settings.map(({ healthcheck }) => healthcheck)])],
		settings: settings.flatMap(({ env, labels, logOptions }) =>
			[env, labels, logOptions].flatMap((one) => Object.entries(one))
		),
		names: new Set(names.filter(Boolean)),
		placementKeys: new Set([...rules, ...commands].flatMap((text) => text.match(/(?<=node\.labels\.)[\w.-]+/g) ?? [])),
		lessonCommands: [...(supplies?.commands ?? []), ...typed.flatMap(({ line, isHistory }) => (isHistory ? line : []))],
		isInLessonFile: (name, value) =>
			files.includes(value) &&
			value.length <= MAX_LENGTH &&
			new RegExp(String.raw`${escapeRegExp(name)}[=:] ?${escapeRegExp(value)}(?:\\n|[,\]}])`).test(files)
	};
}

const namesOfService = ({ id, name, stack = '', image }: ServiceSummary): string[] => [
	id,
	name,
	stack,
	...imageNames(image)
];

function namesInEvent(event: SeenEvent): string[] {
	switch (event.type) {
		case 'object.change':
		case 'volume':
			return [event.name];
		case 'container':
			return [event.name, event.id, event.id.slice(0, 12), ...imageNames(event.image)];
		case 'task.state':
			return [event.task.name, event.task.id];
		case 'node.state':
			return [event.node.id];
		case 'journey':
			return event.hops[0]?.to ? [event.host] : [];
		default:
			return [];
	}
}
