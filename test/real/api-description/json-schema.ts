import type { SwaggerSchema } from './description.ts';

type Schemas = Readonly<Record<string, SwaggerSchema>>;

/** Keywords that mean the same in Swagger and JSON Schema. */
const KEPT = ['enum', 'format', 'pattern', 'minimum', 'maximum', 'minItems', 'maxItems', 'minLength', 'maxLength'];

/**
 * Converts Swagger schemas to JSON Schema. `x-nullable` allows null. If a schema lists an object's fields, we don't allow any
 * others, so that we notice fields that we made up. Swagger would allow them. exceptions.txt lists the extra fields that real
 * engines send.
 */
export class SchemaMaker {
	/** A readable name for each schema, such as 'TaskSpec.Networks[]'. */
	readonly places = new Map<object, string>();

	/** @param id the ID under which the definitions are registered with the validator */
	constructor(
		private readonly definitions: Schemas,
		private readonly id: string
	) {}

	make(swagger: SwaggerSchema, place: string): object {
		const schema = swagger['allOf'] === undefined ? swagger : this.merged(swagger);
		const nullable = schema['x-nullable'] === true;
		if (typeof schema['$ref'] === 'string') {
			const ref = { $ref: `${this.id}${schema['$ref']}` };
			return nullable ? { anyOf: [ref, { type: 'null' }] } : ref;
		}
		const result: Record<string, unknown> = {};
		this.places.set(result, place);
		const { type } = schema;
		if (typeof type === 'string') result['type'] = nullable ? [type, 'null'] : type;
		for (const keyword of KEPT) if (schema[keyword] !== undefined) result[keyword] = schema[keyword];
		if (nullable && Array.isArray(result['enum'])) result['enum'] = [...(result['enum'] as unknown[]), null];
		if (schema['items'] !== undefined) result['items'] = this.make(schema['items'] as SwaggerSchema, `${place}[]`);
		const properties = schema['properties'] as Schemas | undefined;
		if (properties) {
			result['type'] ??= 'object';
			result['properties'] = Object.fromEntries(
				Object.entries(properties).map(([name, property]) => [name, this.make(property, `${place}.${name}`)])
			);
			if (Array.isArray(schema['required'])) result['required'] = schema['required'];
		}
		const others = schema['additionalProperties'];
		if (typeof others === 'object' && others !== null)
			result['additionalProperties'] = this.make(others as SwaggerSchema, `${place}{}`);
		else if (properties && others !== true) result['additionalProperties'] = false;
		return result;
	}

	/** Merges the parts of an `allOf` into one schema. Docker uses `allOf` to add fields or a new description to a definition. */
	private merged(schema: SwaggerSchema): SwaggerSchema {
		const { allOf, ...own } = schema;
		const parts = allOf as SwaggerSchema[];
		if (parts.length === 1) return { ...own, ...parts[0] };
		const properties: Record<string, unknown> = {};
		for (const part of parts) {
			const name = typeof part['$ref'] === 'string' ? part['$ref'].split('/').at(-1)! : undefined;
			const resolved = name === undefined ? part : this.definitions[name]!;
			const whole = resolved['allOf'] === undefined ? resolved : this.merged(resolved);
			Object.assign(properties, whole['properties']);
		}
		return { ...own, type: 'object', properties };
	}
}
