/**
 * Go types, as far as a template or fmt can tell them: kinds, names, fields in their order, what JSON leaves out. A type
 * is written as in Go: 'string', '[]string', 'map[string]string', '*swarm.ServiceSpec', 'interface {}'. Whoever runs
 * templates describes the named types that they know, with `describeTypes`:
 *
 *     swarm.NodeSpec             a structure; its fields follow, indented
 *       + swarm.Annotations      embedded
 *       Role swarm.NodeRole ?    ? = left out of JSON when it is zero
 *       ID string @Id            @ = under another name in JSON
 *       Cause error @-           not in JSON
 *     = swarm.NodeRole string    a name for another type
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

/** The named types that a template knows. */
export interface Types {
	/** By name, with a line for each field. */
	readonly structs: ReadonlyMap<string, readonly string[]>;
	readonly names: ReadonlyMap<string, string>;
	/** The fields of the structures that were used before. */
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

/** Those of the template that is running. */
let known = describeTypes('');

/** Runs a template that knows these types. It can't wait for anything, so there's only one at a time. */
export function withTypes<Result>(types: Types, run: () => Result): Result {
	const before = known;
	known = types;
	try {
		return run();
	} finally {
		known = before;
	}
}

export function fieldsOf(struct: string): readonly Field[] {
	let fields = known.fields.get(struct);
	if (!fields) known.fields.set(struct, (fields = (known.structs.get(struct) ?? []).map(fieldOf)));
	return fields;
}

function fieldOf(line: string): Field {
	const [, embedded, type = '', omit, json] = /^(\+|\w+) (.+?)( \?)?(?: @(\S+))?$/.exec(line)!;
	const name = embedded === '+' ? type.replace(/^\*?(\w+\.)?/, '') : embedded!;
	return { name, type, json: json ?? name, omitEmpty: omit !== undefined, embedded: embedded === '+' };
}

/** A field, also one of an embedded structure. */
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

/** Without the name that it was given: 'string' for 'swarm.NodeRole'. */
export function underlying(type: string): string {
	return known.names.get(type) ?? type;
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

/** What a pointer points to, a list or a map holds. */
export function elementOf(type: string): string {
	const plain = underlying(type);
	if (plain.startsWith('*')) return plain.slice(1);
	return plain.slice(plain.indexOf(']') + 1);
}

export function keyOf(mapType: string): string {
	return /^map\[([^\]]*)\]/.exec(underlying(mapType))?.[1] ?? 'string';
}

/** Go's addresses and subnets are structures, which JSON has as text. */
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

/** Whether a value of one type may stand where another is wanted. */
export function isAssignable(type: string, to: string): boolean {
	if (type === to || to === 'interface {}') return true;
	return underlying(type) === underlying(to) && !(isNamed(type) && isNamed(to));
}

function isNamed(type: string): boolean {
	return known.names.has(type) || !/^[*[]|^map\[/.test(type);
}
