// Extracts and replaces the translatable text of simulated figures.
import { switchLabels } from '../figure/read-controls.ts';
import { quotePlaceholders } from '../figure/read-figure.ts';
import { unknownWord } from '../lesson-error.ts';
import type { Mistakes } from '../parse/mistakes.ts';
import type { FencePart } from '../parse/split-markdown.ts';
import { isMap } from '../yaml/read-yaml.ts';
import { YamlBlock } from '../yaml/yaml-block.ts';

type Yaml = Record<string, unknown>;

const controlsIn = (figure: Yaml): [string, Yaml][] =>
	Object.entries((figure['controls'] ?? {}) as Record<string, Yaml>);

/** Returns a control's label, followed by its position labels (for a switch) or its unit (for a slider). */
const labelsOf = (control: Yaml): unknown[] =>
	[control['label'], control['switch'] ? switchLabels(control) : (control['unit'] ?? [])].flat();

const oneOrAll = (texts: unknown[]): unknown => (texts.length === 1 ? texts[0] : texts);

export function figureTexts(figure: Yaml): Yaml {
	const { caption, result, goal } = figure;
	const controls = controlsIn(figure).map(([name, control]) => [name, oneOrAll(labelsOf(control))] as const);
	return {
		caption,
		...(controls.length > 0 && { controls: Object.fromEntries(controls) }),
		...(result !== undefined && { result: oneOrAll([result].flat().map((one) => (isMap(one) ? one['say'] : one))) }),
		...(goal !== undefined && { goal })
	};
}

/**
 * Merges translated text into a figure's YAML.
 * @throws LessonError if the translation doesn't match the original
 */
export function translateFigure(figure: Yaml, own: FencePart, there: string, mistakes: Mistakes): Yaml {
	const words = figureTexts(figure);
	const yaml = new YamlBlock(quotePlaceholders(own.text), own.line, Object.keys(words), mistakes);
	const texts = (key: string, given: unknown, counts: number[], line: number): string[] => {
		const all = [given ?? []].flat();
		if (counts.includes(all.length) && all.every((one) => typeof one !== 'object')) return all.map(String);
		const wanted = counts[0] === 1 ? 'one text, from' : `a list of ${counts[0]!} texts, in the order of`;
		return mistakes.fail(line, `\`${key}\` must be ${wanted} ${there}. Put a text in quotes if it contains a colon.`);
	};
	const merged = { ...figure };
	for (const key of ['caption', 'goal']) if (key in words) merged[key] = yaml.need(key, `translate it from ${there}`);
	if ('result' in words) {
		const items = [figure['result']].flat();
		const said = texts('result', yaml.get('result'), [items.length], yaml.lineOf('result'));
		merged['result'] = items.map((item, i) => ({ ...(isMap(item) && item), say: said[i] }));
	}
	const given = yaml.get('controls') ?? {};
	if (!isMap(given)) return yaml.fail('controls', '`controls` needs the name of each control, with its label.');
	const names = controlsIn(figure).map(([name]) => name);
	for (const name of Object.keys(given).filter((one) => !names.includes(one)))
		mistakes.fail(yaml.node('controls').get(name).line, unknownWord(`there's no control \`${name}\``, name, names));
	merged['controls'] = Object.fromEntries(
		controlsIn(figure).map(([name, control]) => {
			const line = yaml.node('controls').get(name).line;
			const [label, ...labels] = texts(name, given[name], [labelsOf(control).length, 1], line);
			return [
				name,
				{ ...control, label, ...(labels.length > 0 && (control['switch'] ? { labels } : { unit: labels[0] })) }
			];
		})
	);
	return merged;
}
