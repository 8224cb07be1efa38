import { isSameLocation } from '../../world/file-inputs.ts';
import type { FileChange } from '../files/change.ts';
import { shortPath } from '../files/file-names.ts';
import type { ProgramFacts } from '../snapshot/programs.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';

/** A suggested goal for a step in a generated lesson draft. */
export interface Suggestion {
	kind: keyof GoalTexts;
	/** The object, program or file that the goal is about, or '' if it's about the whole swarm. */
	name: string;
	/** For a swarm object that the goal expects to exist, the snapshot's collection that contains it. */
	collection?: 'services' | 'networks' | 'secrets' | 'configs';
	goal: string;
	/** The goal's CEL condition. */
	that: string;
}

/** Formatters for each kind of suggested goal. Each takes an object's name and a count or value. */
export type GoalTexts = Readonly<
	Record<
		| 'runs'
		| 'image'
		| 'gone'
		| 'exists'
		| 'nodes'
		| 'managers'
		| 'availability'
		| 'state'
		| 'off'
		| 'on'
		| 'leader'
		| 'lock'
		| 'answered'
		| 'port'
		| 'label'
		| 'ran'
		| 'tried'
		| 'edited',
		(name: string, n: number | string) => string
	>
>;

/** The networks that every swarm has. */
const BUILT_IN: readonly string[] = ['ingress', 'bridge', 'host'];

/** Suggests goals for getting from one state to the other. Returns none if nothing has changed. */
export function suggestGoals(before: Snapshot, after: Snapshot, texts: GoalTexts): Suggestion[] {
	const goals: Suggestion[] = [];
	const add = (kind: keyof GoalTexts, that: string, name = '', n: number | string = 0): void => {
		goals.push({ kind, name, goal: texts[kind](name, n), that });
	};
	const addExists = (collection: NonNullable<Suggestion['collection']>, name: string): void => {
		goals.push({ kind: 'exists', name, collection, goal: texts.exists(name, 0), that: `'${name}' in ${collection}` });
	};
	for (const [name, service] of Object.entries(after.services)) {
		const was = before.services[name];
		// Don't suggest a temporary drop in running tasks as a goal, because the swarm replaces lost tasks.
		const isNew = was?.desired !== service.desired;
		if (!was && service.running === 0) addExists('services', name);
		else if (isNew || (was.running !== service.running && service.running === service.desired))
			add('runs', `${member('services', name)}.running == ${service.running}`, name, service.running);
		if (was && was.image !== service.image)
			add('image', `${member('services', name)}.image == '${service.image}'`, name, service.image);
		for (const port of service.ports)
			if (was && !was.ports.includes(port)) add('port', `${port} in ${member('services', name)}.ports`, name, port);
	}
	for (const collection of ['services', 'networks'] as const) {
		for (const name of Object.keys(before[collection]))
			if (!after[collection][name] && !BUILT_IN.includes(name)) add('gone', `!('${name}' in ${collection})`, name);
	}
	for (const name of Object.keys(after.networks))
		if (!before.networks[name] && !BUILT_IN.includes(name)) addExists('networks', name);
	for (const collection of ['secrets', 'configs'] as const) {
		for (const name of after[collection]) if (!before[collection].includes(name)) addExists(collection, name);
		for (const name of before[collection])
			if (!after[collection].includes(name)) add('gone', `!('${name}' in ${collection})`, name);
	}
	for (const [name, machine] of Object.entries(after.machines)) {
		if (before.machines[name]?.up === machine.up) continue;
		add(machine.up ? 'on' : 'off', `${machine.up ? '' : '!'}${member('machines', name)}.up`, name);
	}
	if (after.swarm.nodes !== before.swarm.nodes)
		add('nodes', `swarm.nodes == ${after.swarm.nodes}`, '', after.swarm.nodes);
	if (after.swarm.managers !== before.swarm.managers)
		add('managers', `swarm.managers == ${after.swarm.managers}`, '', after.swarm.managers);
	if (after.swarm.autolock && !before.swarm.autolock) add('lock', 'swarm.autolock');
	if (before.swarm.leader && after.swarm.leader && after.swarm.leader !== before.swarm.leader)
		add('leader', "swarm.leader != '' && swarm.leader != before.swarm.leader");
	for (const [name, node] of Object.entries(after.nodes)) {
		const was = before.nodes[name];
		if (was && was.availability !== node.availability)
			add('availability', `${member('nodes', name)}.availability == '${node.availability}'`, name, node.availability);
		for (const label of Object.keys(node.labels))
			if (!(label in (was?.labels ?? {})))
				add('label', `${literal(label)} in ${member('nodes', name)}.labels`, name, label);
		if (was && was.state !== node.state)
			add('state', `${member('nodes', name)}.state == '${node.state}'`, name, node.state);
	}
	const answered = (of: Snapshot, service: string): number =>
		of.requests.filter((request) => request.ok && request.service === service).length;
	for (const name of Object.keys(after.services)) {
		if (answered(after, name) === answered(before, name)) continue;
		add('answered', answeredBy(name), name);
	}
	return goals;
}

/** Returns the condition that `service` has answered a request `r` that passes `test`. */
export function answeredBy(service: string, test = 'r.ok'): string {
	return `requests.exists(r, ${test} && r.service == '${service}')`;
}

/**
 * Suggests goals for a step that only runs read-only commands.
 * @param commands for each command, the programs that it ran, in the order in which they exited
 */
export function suggestRuns(commands: readonly (readonly ProgramFacts[])[], texts: GoalTexts): Suggestion[] {
	const goals = commands.flatMap((programs): Suggestion | [] => {
		const own = programs.filter(({ name }) => !['sudo', 'sleep'].includes(name));
		const main = own.findLast(({ name }) => /^(docker |curl$)/.test(name)) ?? own.at(-1);
		if (!main) return [];
		const { name, code } = main;
		const kind = code === 0 ? 'ran' : 'tried';
		return {
			kind,
			name,
			goal: texts[kind](name, 0),
			that: `programs.exists(p, p.name == ${literal(name)}${code === 0 ? ' && p.code == 0' : ''})`
		};
	});
	return [...new Map(goals.map((goal) => [goal.that, goal])).values()];
}

/** Suggests goals for a step that only creates or edits files. */
export function suggestFiles(changes: readonly FileChange[], texts: GoalTexts): Suggestion[] {
	return changes
		.filter((change) => changes.find((one) => isSameLocation(one, change)) === change)
		.map(({ machine, path, isNew }) => {
			const name = literal(`${machine}:${shortPath(path)}`);
			const kind = isNew ? 'exists' : 'edited';
			return {
				kind,
				name: shortPath(path),
				goal: texts[kind](shortPath(path), 0),
				that: isNew ? `files[${name}].text != ''` : `files[${name}].text != before.files[${name}].text`
			};
		});
}

const literal = (text: string): string => `'${text.replace(/['\\]/g, '\\$&')}'`;

/**
 * Returns a CEL map lookup such as `services.web`. Names that aren't identifiers use brackets: `services['my-web']`.
 */
function member(map: string, name: string): string {
	return /^[a-z_]\w*$/i.test(name) ? `${map}.${name}` : `${map}['${name}']`;
}
