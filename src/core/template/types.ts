/**
 * Describes Go types in enough detail for templates, fmt and JSON. Types use Go's syntax, such as '[]string' or
 * '*swarm.ServiceSpec'. `describeTypes` parses named types from lines like these:
 * - `swarm.NodeSpec` starts a struct. Its fields follow on indented lines.
 * - `+ swarm.Annotations` is an embedded struct.
 * - `Role swarm.NodeRole ?` is a field with `omitempty`.
 * - `ID string @Id` is a field with a different JSON name.
 * - `Cause error @-` is a field that JSON omits.
 * - `= swarm.NodeRole string` defines a named type and its underlying type.
 */
export type Kind = 'bool' | 'int' | 'uint' | 'float' | 'string' | 'slice' | 'map' | 'pointer' | 'struct' | 'interface';

export interface Field {
	readonly name: string;
	readonly type: string;
	readonly json: string;
	readonly omitEmpty: boolean;
	readonly embedded: boolean;
}

const INTS = new Set(['int', 'int8', 'int16', 'int32', 'int64']);
const UINTS = new Set(['uint', 'uint8', 'uint16', 'uint32', 'uint64']);

/** The named Go types that are available to a template. */
export interface Types {
	/** Maps each struct's name to its unparsed field lines. */
	readonly structs: ReadonlyMap<string, readonly string[]>;
	readonly names: ReadonlyMap<string, string>;
	/** Caches the parsed fields of each struct. */
	readonly fields: Map<string, readonly Field[]>;
}

export function describeTypes(text: string): Types {
	const structs = new Map<string, string[]>();
	const names = new Map<string, string>();
	let fields: string[] = [];
	for (const line of text.split('\n')) {
		const words = line.trim();
		if (words === '') continue;
		if (words.startsWith('= ')) {
			const [, name, type] = /^= (\S+) (.+)$/.exec(words)!;
			names.set(name!, type!);
		} else if (/^\s/.test(line)) fields.push(words);
		else structs.set(words, (fields = []));
	}
	return { structs, names, fields: new Map() };
}

/** The types of the template that is currently executing. */
let currentTypes = describeTypes('');

/**
 * Runs a callback with `types` as the current types. A global is safe here, because templates execute synchronously.
 */
export function withTypes<Result>(types: Types, run: () => Result): Result {
	const before = currentTypes;
	currentTypes = types;
	try {
		return run();
	} finally {
		currentTypes = before;
	}
}

export function fieldsOf(struct: string): readonly Field[] {
	let fields = currentTypes.fields.get(struct);
	if (!fields) currentTypes.fields.set(struct, (fields = (currentTypes.structs.get(struct) ?? []).map(fieldOf)));
	return fields;
}

function fieldOf(line: string): Field {
	const [, embedded, type = '', omit, json] = /^(\+|\w+) (.+?)( \?)?(?: @(\S+))?$/.exec(line)!;
	const name = embedded === '+' ? type.replace(/^\*?(\w+\.)?/, '') : embedded!;
	return { name, type, json: json ?? name, omitEmpty: omit !== undefined, embedded: embedded === '+' };
}

/** Finds a struct's field by name, including fields of embedded structs. */
export function fieldNamed(struct: string, name: string): Field | undefined {
	const fields = fieldsOf(struct);
	const own = fields.find((field) => field.name === name);
	if (own) return own;
	for (const { embedded, type } of fields) {
		const inner = embedded ? fieldNamed(type.replace(/^\*/, ''), name) : undefined;
		if (inner) return inner;
	}
	return undefined;
}

/** Returns a named type's underlying type, such as 'string' for 'swarm.NodeRole'. */
export function underlying(type: string): string {
	return currentTypes.names.get(type) ?? type;
}

export function kindOf(type: string): Kind {
	const plain = underlying(type);
	if (plain === 'string' || plain === 'bool') return plain;
	if (INTS.has(plain)) return 'int';
	if (UINTS.has(plain)) return 'uint';
	if (plain === 'float64') return 'float';
	if (plain.startsWith('*')) return 'pointer';
	if (plain.startsWith('map[')) return 'map';
	if (plain.startsWith('[')) return 'slice';
	return plain === 'interface {}' ? 'interface' : 'struct';
}

/** Returns the element type of a pointer, slice or map type. */
export function elementOf(type: string): string {
	const plain = underlying(type);
	if (plain.startsWith('*')) return plain.slice(1);
	return plain.slice(plain.indexOf(']') + 1);
}

export function keyOf(mapType: string): string {
	return /^map\[([^\]]*)\]/.exec(underlying(mapType))?.[1] ?? 'string';
}

/** Returns true for the netip types, which are structs in Go but strings in JSON. */
export function isAddress(type: string): boolean {
	return type === 'netip.Addr' || type === 'netip.Prefix';
}

export function zeroOf(type: string): unknown {
	switch (kindOf(type)) {
		case 'bool':
			return false;
		case 'int':
		case 'uint':
		case 'float':
			return 0;
		case 'string':
			return '';
		case 'struct':
			if (isAddress(type)) return '';
			return type === 'time.Time' ? '0001-01-01T00:00:00Z' : {};
		default:
			return null;
	}
}

/** Returns true if Go allows assigning a value of `type` to the type `to`. */
export function isAssignable(type: string, to: string): boolean {
	if (type === to || to === 'interface {}') return true;
	return underlying(type) === underlying(to) && !(isNamed(type) && isNamed(to));
}

function isNamed(type: string): boolean {
	return currentTypes.names.has(type) || !/^[*[]|^map\[/.test(type);
}
