import { InterpolationError, substitute } from '../../docker/compose/template.ts';
import { isMap, type Yaml } from '../../docker/compose/yaml/read.ts';

/**
 * Returns the names that Docker's client looks up to fill in a value. They aren't always the ones that were meant: for
 * `${A:?no built-in value}`, it looks up `A:?no built`, because it searches for a default first.
 */
export function namesRead(value: Yaml): string[] {
	if (Array.isArray(value) || isMap(value)) return Object.values(value).flatMap(namesRead);
	if (typeof value !== 'string') return [];
	const names: string[] = [];
	try {
		substitute(value, (name) => void names.push(name));
	} catch (error) {
		if (!(error instanceof InterpolationError)) throw error;
	}
	return names;
}
