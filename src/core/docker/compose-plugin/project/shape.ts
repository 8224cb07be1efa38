import { entryOf } from '../../../sim/table.ts';
import type { JsonType } from '../../compose/schema.ts';
import type { Yaml } from '../../compose/yaml/read.ts';
import type { YamlOut } from '../../compose/yaml/write.ts';

/** One place in a Compose file: what may stand there, and how it's read, merged and printed. */
export interface Shape {
	/** Absent: anything. */
	readonly types?: readonly JsonType[];
	/** Its types are alternatives, of which an error only names the first. */
	readonly isChoice?: true;
	readonly pattern?: RegExp;
	readonly words?: readonly string[];
	/** Of a mapping with fixed keys, in the order in which they're printed. */
	readonly fields?: Readonly<Record<string, Shape>>;
	readonly required?: readonly string[];
	/** Of a mapping with keys of the user's choice. */
	readonly entries?: Shape;
	/** Those keys are names of services, volumes and the like. */
	readonly hasNames?: true;
	readonly items?: Shape;
	/** An item that's there twice is an error. */
	readonly isSet?: true;
	/** Gives it its long form and its type. What's inside is read after that. */
	readonly read?: (value: Yaml, place: Place) => Yaml;
	/** Of two items with the same key, the later one replaces the earlier one. */
	readonly keyOf?: (item: Yaml) => string;
	/** Whether a later file's value replaces it, instead of adding to it. */
	readonly isReplaced?: (before: Yaml, after: Yaml) => boolean;
	/** It's printed even if it's zero, false or empty. */
	readonly keepsZero?: true;
	/** What JSON has when it's missing. */
	readonly inJson?: YamlOut;
	readonly print?: (value: Yaml) => YamlOut | undefined;
	/** It would change what Compose does, and we only check and print it. */
	readonly leftOut?: true;
}

export interface Place {
	/** Keys, and `[0]` for the first item of a list. */
	readonly path: readonly string[];
	/** What relative paths start from. */
	readonly directory: string;
	readonly home: string;
	warn(text: string): void;
}

/** The shape of what a mapping has under a key. Extensions have none. */
export function shapeAt({ fields, entries }: Shape, key: string): Shape | undefined {
	return fields ? entryOf(fields, key) : entries;
}
