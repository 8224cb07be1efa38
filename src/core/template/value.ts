import { bytesFromBase64 } from '../formats/base64.ts';
import { elementOf, fieldNamed, fieldsOf, kindOf, zeroOf, type Field, type Kind } from './types.ts';

/** A table row with named cells. A cell can be a function that takes an argument, as in `{{.Label "com.example"}}`. */
export class Row {
	constructor(
		/** The Go type shown in error messages, such as '*node.nodeContext'. */
		readonly typeName: string,
		readonly cells: ReadonlyMap<string, unknown>
	) {}
}

/** A number that keeps its original text, like Go's json.Number. */
export class JsonNumber {
	constructor(readonly text: string) {}

	toJSON(): number {
		return Number(this.text);
	}
}

/** A Go struct with a String method. Templates print `text`, while JSON encodes `fields`. */
export class Stringer {
	constructor(
		readonly text: string,
		private readonly fields: object
	) {}

	toJSON(): object {
		return this.fields;
	}
}

/**
 * A Go value, represented as JSON data plus a Go type. An empty type means an untyped nil (reflect's invalid value).
 */
export interface Value {
	readonly type: string;
	readonly v: unknown;
}

export const INVALID: Value = { type: '', v: undefined };

export function isInvalid(value: Value): boolean {
	return value.type === '';
}

export function valueKind(value: Value): Kind | 'invalid' | 'complex' {
	if (isInvalid(value)) return 'invalid';
	return value.type === 'complex128' ? 'complex' : kindOf(value.type);
}

/** Infers the dynamic Go type of a value that is stored in an `interface {}`. */
export function dynamic(v: unknown): Value {
	if (v === null || v === undefined) return INVALID;
	if (typeof v === 'string') return { type: 'string', v };
	if (typeof v === 'boolean') return { type: 'bool', v };
	if (typeof v === 'number') return { type: Number.isInteger(v) ? 'int' : 'float64', v };
	if (v instanceof JsonNumber) return { type: 'json.Number', v: v.text };
	if (v instanceof Stringer) return { type: 'string', v: v.text };
	if (v instanceof Row) return { type: v.typeName || '*formatter.SubContext', v };
	return { type: Array.isArray(v) ? '[]interface {}' : 'map[string]interface {}', v };
}

/** Wraps data as a value of the given type. Missing data becomes the zero value, and interfaces are unwrapped. */
export function typed(type: string, v: unknown): Value {
	if (type === 'interface {}') return dynamic(v);
	return { type, v: v === undefined ? zeroOf(type) : v };
}

/** Dereferences pointers until it reaches a non-pointer value or nil. */
export function indirect(value: Value): { value: Value; isNil: boolean } {
	let at = value;
	while (valueKind(at) === 'pointer' && !(at.v instanceof Row)) {
		if (at.v === null) return { value: at, isNil: true };
		at = typed(elementOf(at.type), at.v);
	}
	return { value: at, isNil: false };
}

/** Returns a struct's fields with their values. An embedded struct counts as one field. */
export function fieldValues(value: Value): { field: Field; value: Value }[] {
	return fieldsOf(value.type).map((field) => ({ field, value: valueOfField(value.v, field) }));
}

function valueOfField(holder: unknown, field: Field): Value {
	// JSON flattens an embedded struct into its parent, so reuse the parent's object.
	if (field.embedded) return { type: field.type, v: holder };
	return raw(field.type, (holder as Record<string, unknown> | null)?.[field.json]);
}

export function fieldValue(value: Value, name: string): Value | undefined {
	const field = fieldNamed(value.type, name);
	return field && valueOfField(value.v, field);
}

/** Like `typed`, but a nil interface keeps its interface type. */
export function raw(type: string, v: unknown): Value {
	if (type === 'interface {}' && (v === null || v === undefined)) return { type, v: null };
	return typed(type, v);
}

export function elements(value: Value): Value[] {
	const type = elementOf(value.type);
	if (value.v === null) return [];
	if (type === 'uint8') return sliceBytes(value.v).map((byte) => ({ type, v: byte }));
	return (value.v as unknown[]).map((item) => typed(type, item));
}

/** Returns the bytes of a Go []byte, which JSON encodes as base64. */
export function sliceBytes(v: unknown): number[] {
	if (Array.isArray(v)) return v as number[];
	return bytesFromBase64(String(v ?? ''));
}

/** Returns a map's entries sorted by key, as Go's templates and fmt do. */
export function entries(value: Value): [string, Value][] {
	const object = (value.v ?? {}) as Record<string, unknown>;
	const type = elementOf(value.type);
	return Object.keys(object)
		.sort((a, b) => (a < b ? -1 : 1))
		.map((key) => [key, typed(type, object[key])]);
}
