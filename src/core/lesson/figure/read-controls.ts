import { EXPRESSION_VARIABLES, compileExpression } from '../expressions/compile.ts';
import { unknownKey, unknownWord } from '../lesson-error.ts';
import { LESSON_LIMITS, describeLimit } from '../lesson-limits.ts';
import { isMap } from '../yaml/read-yaml.ts';
import type { YamlBlock } from '../yaml/yaml-block.ts';
import type { Control, Position } from './figure.ts';
import { FIGURE_NAMES } from './outcome.ts';
import { valueControls } from './settings.ts';
import { rethrowBug } from '../../sim/invariant.ts';

const KEYS = {
	switch: ['label', 'switch', 'labels', 'start'],
	slider: ['label', 'slider', 'step', 'unit', 'start'],
	button: ['label', 'button']
};
const KINDS = ['switch', 'slider', 'button'] as const;
const EXAMPLE = 'such as `replicas: { label: Replicas, slider: [1, 6] }`';
const TOO_MANY = `this figure has too many settings. ${describeLimit('figureSettings', 'combinations')}`;
/** Names that controls can't have. `end` and `else` would clash with Go templates' `{{end}}` and `{{else}}`. */
const RESERVED_NAMES: readonly string[] = [...EXPRESSION_VARIABLES, ...FIGURE_NAMES, 'end', 'else'];

type Yaml = Record<string, unknown>;
type FailHere = (problem: string) => never;

export function readControls(yaml: YamlBlock): Control[] {
	const written = yaml.get('controls') ?? {};
	if (!isMap(written)) return yaml.fail('controls', `\`controls\` needs a name for each control, ${EXAMPLE}.`);
	if (Object.keys(written).length > LESSON_LIMITS.figureControls)
		yaml.fail('controls', `this figure has too many controls. ${describeLimit('figureControls', 'controls')}`);
	const controls = Object.entries(written).map(([name, control]) =>
		readControl(name, control, (problem) => yaml.node('controls').get(name).fail(problem))
	);
	const settings = valueControls({ controls }).reduce((count, { positions }) => count * positions.length, 1);
	return settings > LESSON_LIMITS.figureSettings ? yaml.fail('controls', TOO_MANY) : controls;
}

function isFree(name: string): boolean {
	try {
		compileExpression(name, [name]);
		return !RESERVED_NAMES.includes(name);
	} catch (error) {
		rethrowBug(error);
		return false;
	}
}

function readControl(name: string, control: unknown, fail: FailHere): Control {
	if (!/^[a-z]\w*$/i.test(name))
		fail(`\`${name}\` can't be the name of a control. Use letters, digits and \`_\`, and start with a letter.`);
	if (!isFree(name)) fail(`\`${name}\` already means something in expressions. Give the control another name.`);
	if (!isMap(control)) return fail(`the control \`${name}\` needs a label and a kind, ${EXAMPLE}.`);
	const kind = KINDS.find((one) => one in control);
	const allowed = kind ? KEYS[kind] : [...new Set(Object.values(KEYS).flat())];
	for (const key of Object.keys(control)) if (!allowed.includes(key)) fail(unknownKey(key, allowed));
	if (!kind) return fail(`the control \`${name}\` needs one of these keys: ${KINDS.join(', ')}.`);
	const { label, button } = control;
	if (typeof label !== 'string' || !label.trim()) return fail(`the control \`${name}\` needs a \`label\`.`);
	if (kind === 'button') {
		if (typeof button === 'string' && button.trim()) return { kind, name, label, text: button };
		return fail('`button` needs its lines, in quotes or below `button: |`, such as "# fault power off wrk1".');
	}
	const positions = kind === 'switch' ? readSwitch(control, fail) : readSlider(control, fail);
	const names = positions.map((one) => String(one.name));
	if (new Set(names).size < names.length) fail(`the ${kind} \`${name}\` has the same position twice.`);
	const first = String(control['start'] ?? names[0]);
	if (!names.includes(first)) fail(unknownWord(`this ${kind} can't start at \`${first}\``, '', names));
	return { kind, name, label, positions, start: names.indexOf(first) };
}

/** Returns a switch's positions as [name, text] pairs. In a list, each item is both the name and the text. */
function entriesOf(written: unknown): [unknown, unknown][] {
	if (Array.isArray(written)) return written.map((one) => [one, one]);
	return isMap(written) ? Object.entries(written) : [];
}

export const switchLabels = (control: Yaml): string[] =>
	[control['labels'] ?? entriesOf(control['switch']).map(([name]) => name)].flat().map(String);

function readSwitch(control: Yaml, fail: FailHere): Position[] {
	const entries = entriesOf(control['switch']);
	if (entries.length < 2 || entries.some(([, text]) => typeof (text ?? '') === 'object'))
		fail('`switch` needs two or more positions: `[stop-first, start-first]`, or `{ off: "", on: "--init" }`.');
	const labels = switchLabels(control);
	if (labels.length !== entries.length) fail(`\`labels\` must list ${entries.length} texts, one for each position.`);
	return entries.map(([name, text], i) => ({
		name: typeof name === 'number' ? name : String(name),
		label: labels[i]!,
		text: String(text ?? '').replace(/\n$/, '')
	}));
}

function readSlider({ slider, step, unit }: Yaml, fail: FailHere): Position[] {
	let values = (Array.isArray(slider) ? slider : []) as number[];
	if (values.length < 2 || !values.every((one, i) => Number.isFinite(one) && one > (values[i - 1] ?? -Infinity)))
		fail('`slider` needs rising numbers: its ends, such as `[1, 6]`, or all its values, such as `[1, 3, 5]`.');
	if (values.length === 2) {
		const [least, most] = values as [number, number];
		const size = Number(step ?? 1);
		if (!(size > 0 && size <= most - least)) fail("`step` must be a number that fits between the slider's ends.");
		const rounded = (value: number): number => Number(value.toFixed(6));
		const length = Math.floor(rounded((most - least) / size)) + 1;
		if (length > LESSON_LIMITS.figureSettings) fail(`${TOO_MANY} Give the slider a larger \`step\`.`);
		values = Array.from({ length }, (_, i) => rounded(least + i * size));
	} else if (step !== undefined) fail("a slider that lists all its values can't have a `step`.");
	return values.map((name) => ({ name, label: `${name} ${String(unit ?? '')}`.trim(), text: String(name) }));
}
