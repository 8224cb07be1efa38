import { goStruct, goType } from './go-names.ts';
import { SHAPES, type BodyName } from './shapes.ts';

/** Thrown when a request body doesn't match the Go type that it's decoded into. */
export class DecodeError extends Error {
	override name = 'DecodeError';
}

type Json = Record<string, unknown>;

/** The location of a value in the request body, for error messages. */
interface FieldLocation {
	struct: string;
	path: string;
	/** True for a map element. Errors then name the element's type instead of the field's type. */
	isInner?: true;
}

const RANGES: Readonly<Record<string, readonly [number, number]>> = {
	int64: [-(2 ** 63), 2 ** 63],
	uint64: [0, 2 ** 64],
	uint32: [0, 2 ** 32 - 1],
	uint16: [0, 65_535]
};

/**
 * Decodes a request body in place, like Go's encoding/json: field names are case-insensitive, and values of the wrong
 * type are rejected. Unknown fields are kept. Source: responses of a real Docker 20.10.24.
 * @throws DecodeError
 */
export function decodeBody(value: unknown, name: BodyName): unknown {
	return struct(value ?? {}, name, { struct: '', path: '' });
}

function struct(value: unknown, name: string, location: FieldLocation): Json {
	if (!isObject(value)) throw mismatch(value, location, name);
	const shape = SHAPES.get(name)!;
	for (const key of Object.keys(value)) {
		const field = shape.has(key) ? key : [...shape.keys()].find((known) => known.toLowerCase() === key.toLowerCase());
		if (field === undefined) continue;
		if (field !== key) {
			value[field] = value[key];
			delete value[key];
		}
		const path = location.path === '' ? field : `${location.path}.${field}`;
		const decoded = decode(value[field], shape.get(field)!, { struct: name, path });
		if (decoded === undefined) delete value[field];
		else value[field] = decoded;
	}
	for (const [field, type] of shape) {
		if (type.startsWith('!')) value[field] ??= type === '!string' ? '' : struct({}, type.slice(1), location);
	}
	return value;
}

/** Decodes a value as the given Go type. Returns undefined if the value is null and the type can't be nil. */
function decode(value: unknown, type: string, location: FieldLocation): unknown {
	if (value === null) return /^[[m*s]/.test(type) && type !== 'string' ? null : undefined;
	if (type === '!string') return decode(value, 'string', location);
	if (type.startsWith('*') || type.startsWith('!')) return struct(value, type.slice(1), location);
	if (type === '[]byte') return bytes(value, location);
	if (type.startsWith('[]')) {
		if (!Array.isArray(value)) throw mismatch(value, location, type);
		return value.map((item) => decode(item, type.slice(2), location) ?? zeroOf(type.slice(2)));
	}
	if (type.startsWith('map[string]')) {
		if (!isObject(value)) throw mismatch(value, location, type);
		const inner = type.slice('map[string]'.length);
		for (const key of Object.keys(value)) {
			const decoded = decode(value[key], inner, { ...location, isInner: true });
			// Keep null only for pointers. `*Empty` stands for Go's struct{}, which can't be nil.
			value[key] = decoded === null && inner.startsWith('*') && inner !== '*Empty' ? null : (decoded ?? zeroOf(inner));
		}
		return value;
	}
	if (type === 'strslice') {
		if (Array.isArray(value)) {
			// If the value isn't a string array, Docker tries to decode it as a string, so the error names that type.
			if (value.some((item) => typeof item !== 'string' && item !== null)) throw mismatch(value, location, 'string');
			return decode(value, '[]string', location);
		}
		if (typeof value !== 'string') throw mismatch(value, location, 'string');
		return [value];
	}
	if (type === 'string') {
		if (typeof value !== 'string') throw mismatch(value, location, type);
		return value;
	}
	if (type === 'bool') {
		if (typeof value !== 'boolean') throw mismatch(value, location, type);
		return value;
	}
	if (typeof value !== 'number') throw mismatch(value, location, type);
	const range = RANGES[type];
	if (range && (!Number.isInteger(value) || value < range[0] || value > range[1]))
		throw mismatch(value, location, type, `number ${value}`);
	return value;
}

/** Validates a base64-encoded []byte. Like Go, reports the offset of the first invalid byte. */
function bytes(value: unknown, location: FieldLocation): string {
	if (typeof value !== 'string') throw mismatch(value, location, '[]uint8');
	const text = value.replace(/[\r\n]/g, '');
	const good = /^[A-Za-z0-9+/]*/.exec(text)![0].length;
	const padding = text.slice(good);
	if (/^={0,2}$/.test(padding) && text.length % 4 === 0) return value;
	const at = /^=/.test(padding) || padding === '' ? Math.floor(good / 4) * 4 : good;
	throw new DecodeError(`illegal base64 data at input byte ${at}`);
}

/** Returns the zero value of a Go type, which replaces null in slices and maps. */
function zeroOf(type: string): unknown {
	if (type === 'string') return '';
	if (type === 'bool') return false;
	if (type.startsWith('*')) return {};
	return type.startsWith('[]') || type.startsWith('map') ? null : 0;
}

function mismatch(
	value: unknown,
	{ struct: name, path, isInner }: FieldLocation,
	type: string,
	what = kindOf(value)
): DecodeError {
	const field = path.slice(path.lastIndexOf('.') + 1);
	const shown = goType(type, path === '' || isInner ? '' : `${name}.${field}`);
	if (path === '') return new DecodeError(`json: cannot unmarshal ${what} into Go value of type ${shown}`);
	return new DecodeError(
		`json: cannot unmarshal ${what} into Go struct field ${goStruct(name, path)}.${path} of type ${shown}`
	);
}

function kindOf(value: unknown): string {
	if (Array.isArray(value)) return 'array';
	return typeof value === 'boolean' ? 'bool' : typeof value;
}

function isObject(value: unknown): value is Json {
	return typeof value === 'object' && value !== null && !Array.isArray(value);
}
