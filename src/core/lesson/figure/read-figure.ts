import type { EraId } from '../../era/era.ts';
import { hasEra, unknownEraMessage } from '../../era/eras.ts';
import { parseExpression } from '../expressions/parse-expression.ts';
import { readsField } from '../expressions/reads.ts';
import type { Definitions } from '../expressions/definitions.ts';
import { readImages } from '../course/images.ts';
import { type LessonError, nearestWord, unknownKey, unknownWord } from '../lesson-error.ts';
import { diagramsOf, SHOWABLE, type Lesson } from '../lesson-types.ts';
import { Mistakes } from '../parse/mistakes.ts';
import { isMap, readYaml } from '../yaml/read-yaml.ts';
import { YamlBlock } from '../yaml/yaml-block.ts';
import type { Figure } from './figure.ts';
import { namesOf } from './outcome.ts';
import { readControls } from './read-controls.ts';
import { SettingReader } from './read-setting.ts';
import { valueControls, piecesOf, allSettings } from './settings.ts';

const KEYS = [
	'id',
	'caption',
	'cluster',
	'era',
	'seed',
	'images',
	'view',
	'show',
	'controls',
	'setup',
	'play',
	'speed',
	'result',
	'goal',
	'that',
	'claims'
];

/** Default settings that a figure inherits from its lesson. */
type FigureDefaults = Pick<Lesson, 'cluster' | 'era' | 'seed' | 'missingImages'>;

/** A figure's YAML. Rejects expressions that use `files` or `test`, because figures provide neither. */
class FigureYaml extends YamlBlock {
	override expression(source: unknown, key: string, line = this.lineOf(key)): string {
		const expression = super.expression(source, key, line);
		const field = ['files', 'test'].find((name) => readsField(parseExpression(expression), name));
		if (field) this.mistakes.report(line, `a figure can't read \`${field}\`. Run a command, and read its \`output\`.`);
		return expression;
	}
}

/** Quotes values that start with a `{{` placeholder, which YAML would otherwise parse as nested maps. */
export const quotePlaceholders = (text: string): string =>
	text
		.replace(/^cluster:.*(\n .*)*/m, (cluster) => cluster.replace(/: (\{\{ *\w+ *\}\})/g, ': "$1"'))
		.replace(/^result: +(\{\{.*)/m, (_, say: string) => `result: ${JSON.stringify(say)}`);

/** Determines the block type of a `figure` fence from its keys. */
export function figureKind(text: string, line: number, { fail }: Mistakes): 'figure' | 'experiment' | 'simulation' {
	const yaml = readYaml(quotePlaceholders(text), (at, problem) => fail(line + at, problem));
	const unknown = Object.keys(isMap(yaml) ? yaml : {}).filter((key) => !KEYS.includes(key));
	if (nearestWord('rows', unknown, 1)) return 'figure';
	return nearestWord('measure', unknown, 2) ? 'experiment' : 'simulation';
}

/**
 * Parses a figure that runs a simulation.
 * @param line the line number of the opening fence
 * @param taken the IDs of the lesson's earlier figures
 */
export function readFigure(
	text: string,
	line: number,
	lesson: FigureDefaults,
	mistakes: Mistakes,
	taken: readonly string[] = [],
	definitions?: Definitions
): Figure {
	const found: LessonError[] = [];
	const own = new Mistakes(mistakes.file, found);
	const figure = own.recover(() =>
		figureIn(new FigureYaml(quotePlaceholders(text), line, KEYS, own, definitions), lesson, own, taken)
	);
	for (const warning of own.warnings) mistakes.warn(...warning);
	// Report only one error per line, because the commands are parsed again for every setting of the controls.
	const unique = found.filter((one, i) => found.findIndex((other) => other.line === one.line) === i);
	const last = figure ? undefined : unique.pop();
	for (const one of unique) mistakes.report(one.line, one.problem);
	return figure ?? mistakes.fail(last!.line, last!.problem);
}

function figureIn(yaml: YamlBlock, lesson: FigureDefaults, mistakes: Mistakes, taken: readonly string[]): Figure {
	const report = (key: string, problem: string): void => mistakes.report(yaml.lineOf(key), problem);
	const id = String(yaml.get('id') ?? `figure-${taken.length + 1}`);
	if (!/^[a-z0-9-]+$/.test(id)) report('id', `\`${id}\` can't be an ID. Use lowercase letters, digits and hyphens.`);
	if (taken.includes(id)) report('id', `another figure already has the ID \`${id}\`.`);
	const caption = yaml.need('caption', 'say what the figure shows').trim();
	const era = String(yaml.get('era') ?? lesson.era);
	if (!hasEra(era)) report('era', unknownEraMessage(era));
	const seed = Number(yaml.get('seed') ?? lesson.seed);
	if (!Number.isSafeInteger(seed) || seed < 0) report('seed', '`seed` must be a whole number.');
	const speed = yaml.get('speed') === undefined ? undefined : Number(yaml.get('speed'));
	if (speed !== undefined && !(speed >= 0.01 && speed <= 1000))
		report('speed', '`speed` must be a number from 0.01 to 1000: the virtual seconds for each real one.');
	const lines = {
		controls: readControls(yaml),
		setup: linesIn(yaml, 'setup'),
		play: linesIn(yaml, 'play')
	};
	if (!lines.setup && !lines.play && lines.controls.length === 0)
		yaml.fail('play', 'a figure needs `play` with commands, `rows` of boxes, or something to `measure`.');
	yaml.names = namesOf(lines);
	const scripts = allSettings(lines).map((one) => new SettingReader(yaml, lines, one, mistakes).read(lesson.cluster));
	for (const name of unusedControls(lines, yaml))
		mistakes.report(
			yaml.node('controls').get(name).line,
			`this control changes nothing. Write \`{{${name}}}\` where its value belongs.`
		);
	const diagrams = diagramsOf(scripts[0]!.cluster);
	const among = <Word extends string>(key: string, word: string, allowed: readonly Word[]): Word => {
		if (!allowed.includes(word as Word)) report(key, unknownWord(`\`${key}\` can't be \`${word}\``, word, allowed));
		return word as Word;
	};
	return {
		id,
		caption,
		view: among('view', String(yaml.get('view') ?? diagrams[0]), diagrams),
		show: (String(yaml.get('show') ?? '').match(/[^\s,]+/g) ?? []).map((word) =>
			among('show', word, [...SHOWABLE, 'heartbeats'] as const)
		),
		era: era as EraId,
		seed,
		...(lesson.missingImages && { missingImages: lesson.missingImages }),
		...(yaml.get('images') !== undefined && { supplies: { images: readImages(yaml.node('images')) } }),
		...lines,
		scripts,
		...(speed !== undefined && { speed }),
		...outcomesIn(yaml, mistakes),
		line: yaml.line
	};
}

function linesIn(yaml: YamlBlock, key: string): string {
	const lines = yaml.get(key);
	if (lines === undefined) return '';
	return typeof lines === 'string' ? lines : yaml.fail(key, `write \`${key}: |\`, and the commands below it.`);
}

function unusedControls(lines: Pick<Figure, 'controls' | 'setup' | 'play'>, yaml: YamlBlock): string[] {
	const buttons = lines.controls.map((one) => (one.kind === 'button' ? one.text : ''));
	const all = [JSON.stringify(yaml.get('cluster')), lines.setup, lines.play, ...buttons].join('\n');
	const used = new Set(allSettings(lines).flatMap((one) => piecesOf(all, lines, one).map(({ control }) => control)));
	return valueControls(lines).flatMap(({ name }) => (used.has(name) ? [] : [name]));
}

function outcomesIn(yaml: YamlBlock, { report }: Mistakes): Pick<Figure, 'results' | 'goal' | 'claims'> {
	/** Parses a list whose items are either a plain value, or a map with the key `main` and an optional `when`. */
	const items = (key: string, main: string): { when?: string; value: unknown; line: number }[] =>
		[yaml.get(key) ?? []].flat().map((item: unknown, i) => {
			const { line } = yaml.node(key).get(i);
			const { when, [main]: value, ...others } = isMap(item) ? item : { [main]: item };
			for (const other of Object.keys(others)) report(line, unknownKey(other, ['when', main]));
			return { ...(when !== undefined && { when: yaml.expression(when, 'when', line) }), value, line };
		});
	const results = items('result', 'say').map(({ value, line, ...rest }) => {
		if (typeof value !== 'string')
			report(line, 'a result is a text in quotes, or a list of items with `when` and `say`.');
		const parts = String(value)
			.trim()
			.split(/\{\{([^]{0,10000}?)\}\}/);
		if (parts.some((part) => part.includes('{{')))
			report(line, 'this `{{` is never closed. End the expression with `}}`.');
		return {
			...rest,
			line,
			say: parts.map((part, i) => (i % 2 ? yaml.expression(part.trim(), 'result', line) : part))
		};
	});
	const claims = items('claims', 'that').map(({ value, ...rest }) => ({
		...rest,
		that: yaml.expression(value, 'that', rest.line)
	}));
	if (yaml.get('goal') === undefined && yaml.get('that') === undefined) return { results, claims };
	if (yaml.get('that') === undefined)
		yaml.fail('goal', "a `goal` needs `that`: the expression that's true when it's reached.");
	const say = yaml.need('goal', 'tell the reader in one line what to achieve');
	return { results, claims, goal: { say, that: yaml.expression(yaml.get('that'), 'that') } };
}
