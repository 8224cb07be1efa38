import { entryOf } from '../../../sim/table.ts';
import type { JsonType } from '../../compose/schema.ts';
import type { Yaml } from '../../compose/yaml/read.ts';
import type { YamlOut } from '../../compose/yaml/write.ts';

/** Describes how one value in a Compose file is validated, normalised, merged and printed. */
export interface Shape {
	/** The allowed types. If omitted, any type is allowed. */
	readonly types?: readonly JsonType[];
	/** True if the schema lists the types as alternatives. Type errors then only mention the first type. */
	readonly isChoice?: true;
	readonly pattern?: RegExp;
	readonly words?: readonly string[];
	/** The fields of a mapping with fixed keys, in output order. */
	readonly fields?: Readonly<Record<string, Shape>>;
	readonly required?: readonly string[];
	/** The shape of each value in a mapping with user-defined keys. */
	readonly entries?: Shape;
	/** True if the mapping's keys must be valid resource names, such as service or volume names. */
	readonly hasNames?: true;
	readonly items?: Shape;
	/** True if duplicate list items are an error. */
	readonly isSet?: true;
	/** Converts the value to its long syntax and final type. This runs before the value's children are converted. */
	readonly read?: (value: Yaml, place: ReadContext) => Yaml;
	/** Returns a list item's merge key. A later item replaces an earlier item with the same key. */
	readonly keyOf?: (item: Yaml) => string;
	/** Returns true if a later file's value should replace the earlier value instead of being merged with it. */
	readonly isReplaced?: (before: Yaml, after: Yaml) => boolean;
	/** True if the value is printed even when it's zero, false or empty. */
	readonly keepsZero?: true;
	/** The value to print in JSON output if the key is missing. */
	readonly inJson?: YamlOut;
	readonly print?: (value: Yaml) => YamlOut | undefined;
	/** True if the key is validated and printed, but its effect isn't simulated. */
	readonly leftOut?: true;
}

export interface ReadContext {
	/** The path to the current value. List indexes are written as `[0]`. */
	readonly path: readonly string[];
	/** The base directory for relative paths. */
	readonly directory: string;
	readonly home: string;
	warn(text: string): void;
}

/** Returns the shape of a mapping's value at `key`, or undefined for unknown and `x-` keys. */
export function shapeAt({ fields, entries }: Shape, key: string): Shape | undefined {
	return fields ? entryOf(fields, key) : entries;
}
