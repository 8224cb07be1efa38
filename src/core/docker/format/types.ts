import { isIn, type Dates } from '../../era/rows.ts';
import { ERA_IDS, type EraId } from '../../era/era.ts';
import { describeTypes, type Description, type Types } from '../../template/types.ts';
import { CONTAINER_TYPES } from './structs/container.ts';
import { OBJECT_TYPES } from './structs/objects.ts';
import { SWARM_TYPES } from './structs/swarm.ts';
import { SYSTEM_TYPES } from './structs/system.ts';

/** The Go types in which a client keeps the engine's answers. */
interface ClientTypes {
	readonly types: Types;
	/** What this client calls a type that today's client calls so. */
	readonly nameOf: (type: string) => string;
}

/**
 * `structs` has the types of all versions, in the grammar of `core/template/types.ts`. Lines can end with the first and
 * the last version that had them, and a structure can have had another name:
 *
 *     container.State was types.ContainerState until 20.10
 *       Platform string since 19.03
 *       KernelMemory int64 until 20.10
 */
const LINE = /^(.*?)(?: was (\S+))?((?: (?:since|until) \S+)*)$/;

const OF_ERA = new Map<EraId, ClientTypes>();

export function clientTypes(era: EraId = ERA_IDS.at(-1)!): ClientTypes {
	let types = OF_ERA.get(era);
	if (!types) OF_ERA.set(era, (types = typesIn(era)));
	return types;
}

/** Each type is read when a template comes to it. */
function typesIn(era: EraId): ClientTypes {
	const described = new Map<string, Description>();
	/** By what this client calls them. */
	const todaysNames = new Map<string, string>();
	const ownNames = new Map<string, string>();

	function ownName(name: string): string {
		const [, , oldName, dates = ''] = LINE.exec(linesOf(name)[0] ?? '')!;
		if (oldName === undefined || !isIn(era, datesOf(dates))) return name;
		todaysNames.set(oldName, name);
		return oldName;
	}
	const nameOf = (type: string): string =>
		type.replace(/\w+\.\w+/g, (name) => ownNames.get(name) ?? ownNames.set(name, ownName(name)).get(name)!);

	function describe(name: string): Description {
		const lines = linesOf(todaysNames.get(name) ?? name).flatMap((text) => {
			const [, line = '', oldName, dates = ''] = LINE.exec(text)!;
			return oldName !== undefined || isIn(era, datesOf(dates)) ? line : [];
		});
		return describeTypes(nameOf(lines.join('\n')));
	}
	return { types: (name) => described.get(name) ?? described.set(name, describe(name)).get(name)!, nameOf };
}

/** @param name as today's client calls it */
function linesOf(name: string): string[] {
	// Go's own types have no package, and templates know times by themselves.
	if (!/^\w+\.\w+$/.test(name) || name === 'time.Time') return [];
	const pattern = new RegExp(`^(?:= )?${name.replace('.', '\\.')}(?: .*)?(?:\\n  .*)*$`, 'gm');
	const found =
		likelyFile(name).match(pattern) ??
		[SWARM_TYPES, CONTAINER_TYPES, OBJECT_TYPES, SYSTEM_TYPES].join('').match(pattern);
	return found?.flatMap((text) => text.split('\n')) ?? [];
}

/** So that a page only loads the files of `structs` that it needs. */
function likelyFile(name: string): string {
	if (name.startsWith('swarm.')) return SWARM_TYPES;
	if (/^(container|mount|nat|storage|types)\./.test(name)) return CONTAINER_TYPES;
	return /^(network|image|volume|events)\./.test(name) ? OBJECT_TYPES : SYSTEM_TYPES;
}

function datesOf(words: string): Dates {
	const dates = [...words.matchAll(/(since|until) (\S+)/g)].map(([, word, era]) => [word!, era!] as const);
	return Object.fromEntries(dates);
}
