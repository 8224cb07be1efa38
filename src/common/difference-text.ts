import type { Difference, Place } from '../core/lesson/compare/difference.ts';
import type { CompareTexts } from '../languages/en/compare.ts';

export interface DifferenceText {
	/** The place, as plain text with code in backticks. It gives no value away. */
	place: string;
	/** The learner's value and the solution's, as plain text. Missing if the place says it all, or holds a secret. */
	values?: { own: string; solution: string };
}

/** Learners choose names and keys, so a backtick in one mustn't end the code. */
const code = (text: string): string => `\`${text.replaceAll('`', "'")}\``;

const lookUp = (table: object, key: string): string | undefined =>
	Object.hasOwn(table, key) ? (table as Record<string, string>)[key] : undefined;

/** Words one entry of "Compare with a solution", for the page and the command line. */
export function wordDifference({ place, is, values }: Difference, t: CompareTexts): DifferenceText {
	const { kind, path } = place;
	const isEntry = kind === 'file' && path.length > 0 && path[0] !== 'text';
	const words = isEntry ? keyText(path, t) : placeText(place, is !== 'other', t);
	const sentence = is === 'other' ? words : t.is[is](words);
	const text = isEntry ? t.inFile(fileName(place), sentence) : sentence.replace(/^[a-z]/, (one) => one.toUpperCase());
	const isState = kind === 'machine' || ['pushed', 'login', 'autolock'].includes(path[0] ?? '');
	const empty = is !== 'other' ? t.nothing : path[0] === 'text' ? t.noLine : t.unset;
	const value = (one: string): string => (isState && lookUp(t.states, one)) || one || empty;
	if (!values || values.own === values.solution) return { place: text };
	return { place: text, values: { own: value(values.own), solution: value(values.solution) } };
}

const fileName = ({ machine, name }: Place): string => code(machine ? `${machine}:${name}` : name);

function keyText(path: readonly string[], t: CompareTexts): string {
	const [section, name, ...keys] = path;
	if (section !== 'services' || name === undefined) return code(path.join('.'));
	return keys.length === 0 ? t.objects.service(code(name)) : t.of(code(name), code(keys.join('.')));
}

function placeText(place: Place, isObject: boolean, t: CompareTexts): string {
	const { kind, name, machine, path } = place;
	const own =
		kind === 'file' ? fileName(place) : name === '' ? t.unnamed[kind === 'swarm' ? kind : 'machine'] : code(name);
	if (path.length === 0) {
		if (machine && (kind === 'network' || kind === 'image')) return t.local[kind](own, code(machine));
		return name === '' ? own : t.objects[kind](own);
	}
	const owner =
		isObject || name === '' || ['service', 'node', 'machine', 'file'].includes(kind) ? own : t.objects[kind](own);
	const [group, key = ''] = path.slice(-2);
	if (path.length > 1 && (group === 'environment' || group === 'labels')) return t.of(owner, t[group](code(key)));
	return t.of(owner, lookUp(t.settings, path.join('.').replace(/^deploy\./, '')) ?? code(path.join('.')));
}
