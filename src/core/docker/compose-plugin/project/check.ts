import type { JsonType } from '../../compose/schema.ts';
import { accepts, typeOf } from '../../compose/validate.ts';
import { goString, goTypeName } from '../../compose/values.ts';
import { NonStringKeyMap, isMap, type Yaml, type YamlMap } from '../../compose/yaml/read.ts';
import { Float, Timestamp } from '../../compose/yaml/scalar.ts';
import { CliError } from '../../errors.ts';
import { shapeAt, type Shape } from './shape.ts';
import { FILE } from './shapes.ts';

/**
 * Validates a Compose file. Like compose-go's schema package, it reports the most deeply nested error. `docker stack`
 * has a separate validator (compose/validate.ts).
 * @throws CliError
 */
export function checkFile(name: string, file: YamlMap): void {
	checkServices(file['services']);
	let worst: ValidationError | undefined;
	for (const error of validate(FILE, file, [])) if (!worst || error.depth > worst.depth) worst = error;
	if (worst) throw new CliError(`validating ${name}: ${worst.text}`);
}

/** Reports the errors that the real Compose finds before schema validation. */
function checkServices(services: Yaml | undefined): void {
	if (services === undefined || services instanceof NonStringKeyMap) return;
	if (!isMap(services)) throw new CliError('services must be a mapping');
	for (const [name, service] of Object.entries(services)) {
		if (service === null || service instanceof NonStringKeyMap) continue;
		if (!isMap(service)) throw new CliError(`services.${name} must be a mapping`);
		const items = (key: string): Yaml[] => (Array.isArray(service[key]) ? service[key] : []);
		for (const key of ['environment', 'labels']) {
			const at = items(key).findIndex((item) => typeof item !== 'string');
			if (at >= 0)
				throw new CliError(`services.${name}.${key}.[${at}]: unexpected type ${goTypeName(items(key)[at]!)}`);
		}
		const at = items('volumes').findIndex((item) => isMap(item) && typeof item['target'] !== 'string');
		if (at >= 0) throw new CliError(`service volume services.${name}.volumes.[${at}] is missing a mount target`);
		const port = items('ports').findIndex((item) => isMap(item) && !('target' in item));
		if (port >= 0) throw new CliError(`service ports services.${name}.ports.[${port}] is missing a target port`);
	}
}

interface ValidationError {
	readonly text: string;
	readonly depth: number;
}

function validate(shape: Shape, value: Yaml, path: readonly string[]): ValidationError[] {
	if (value instanceof NonStringKeyMap) {
		const where = path.length === 0 ? 'at top level' : `in ${path.join('.')}`;
		throw new CliError(`non-string key ${where}: ${goString(value.key)}`);
	}
	const here = (text: string, extra = 0): ValidationError => ({
		text: `${path.join('.')} ${text}`,
		depth: path.length + extra
	});
	const { types = [], isChoice } = shape;
	const wrongType = (): ValidationError => here(`must be a ${typeNames(isChoice ? types.slice(0, 1) : types)}`);
	const type = typeOf(value instanceof Float || value instanceof Timestamp ? value.toJSON() : value);
	if (types.length > 0 && !accepts(types, type)) return [wrongType()];
	let found: ValidationError[] = [];
	if (shape.words && !shape.words.includes(value as string))
		found = [here(`value must be one of ${quoted(shape.words)}`)];
	if (shape.pattern?.test(value as string) === false) {
		found = [here(`${quoted([value as string])} does not match pattern '${shape.pattern.source}'`)];
	}
	if (Array.isArray(value)) {
		found = value.flatMap((item, i) => validate(shape.items ?? {}, item, [...path, String(i)]));
		const twice = shape.isSet && findDuplicate(value);
		if (twice) found.unshift(here(`items at ${twice.join(' and ')} are equal`));
	} else if (isMap(value)) {
		const keys = Object.keys(value);
		found = keys.flatMap((key) => validate(shapeAt(shape, key) ?? {}, value[key]!, [...path, key]));
		const unknown = keys.filter((key) => !isAllowed(shape, key));
		if (unknown.length > 0) found.push(here(`additional properties ${quoted(unknown)} not allowed`, 1));
		const missing = shape.required?.filter((key) => !(key in value)) ?? [];
		if (missing.length > 0)
			found.push(here(`missing ${missing.length > 1 ? 'properties' : 'property'} ${quoted(missing)}`));
	}
	return found.length > 0 && isChoice && types[0] !== type ? [wrongType(), ...found] : found;
}

function isAllowed(shape: Shape, key: string): boolean {
	if (shape.hasNames) return /^[\w.-]+$/.test(key);
	return !shape.fields || key.startsWith('x-') || shapeAt(shape, key) !== undefined;
}

function findDuplicate(items: readonly Yaml[]): [number, number] | undefined {
	const seen = new Map<Yaml, number>();
	for (const [i, item] of items.entries()) {
		if (seen.has(item)) return [seen.get(item)!, i];
		seen.set(item, i);
	}
	return undefined;
}

function typeNames(types: readonly JsonType[]): string {
	const words = types.map((type) => (type === 'object' ? 'mapping' : type)).sort();
	const last = words.pop()!;
	return words.length === 0 ? last : `${words.join(', ')} or ${last}`;
}

function quoted(words: readonly string[]): string {
	return words.map((word) => `'${word}'`).join(', ');
}
