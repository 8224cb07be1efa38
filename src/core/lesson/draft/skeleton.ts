import type { FileChange } from '../files/change.ts';
import { languageOf, shortPath } from '../files/file-names.ts';
import { LATEST_FORMAT } from '../parse/format.ts';
import { formatAction, type Action } from '../lesson-types.ts';

/** An item in a generated step: an action, prose or sample output. */
export type SkeletonPart = Action | { type: 'markdown'; text: string } | { type: 'output'; text: string };

export interface SkeletonStep {
	id: string;
	title: string;
	prose: string;
	/** The step's content, in chronological order. */
	actions: readonly SkeletonPart[];
	checks?: { goal: string; that: string; note?: { when: string; say: string; isWaiting?: boolean } }[];
}

export interface SkeletonHead {
	title: string;
	summary: string;
	source?: string;
	minutes: number;
	era: string;
	/** The `cluster` setting, as a single line of YAML. */
	cluster: string;
	/** The text above the first step. */
	intro?: string;
}

/** Generates the Markdown of a new lesson: its front matter, steps, commands and goals. */
export function skeleton({ steps, ...head }: SkeletonHead & { steps: readonly SkeletonStep[] }): string {
	const lines = [
		'---',
		`format: ${LATEST_FORMAT}`,
		`title: ${scalar(head.title)}`,
		`summary: ${scalar(head.summary)}`,
		...(head.source ? [`source: ${scalar(head.source)}`] : []),
		`minutes: ${head.minutes}`,
		`era: "${head.era}"`,
		`cluster: ${head.cluster}`,
		'browser: keep-alive',
		'---'
	];
	return `${[lines.join('\n'), ...(head.intro ? [head.intro] : []), ...steps.flatMap(stepParts)].join('\n\n')}\n`;
}

function stepParts({ id, title, prose, actions: all, checks = [] }: SkeletonStep): string[] {
	const lastClosing = title.lastIndexOf('}');
	const parts = [`## ${title.replaceAll('{', (brace, at: number) => (at < lastClosing ? brace : '('))} {#${id}}`];
	if (prose) parts.push(prose);
	const actions = all.filter((part) => part.type !== 'markdown' && part.type !== 'output');
	const shown = all.filter(({ type }) => type !== 'fault' && type !== 'wait');
	for (const action of actions) if (action.type === 'fault') parts.push(fence('fault', [action.text]));
	let commands: string[] = [];
	for (const action of [...shown, undefined]) {
		// Keep output that looks like a prompt out of the `console` fence, where it would be parsed as a command.
		const isOutput = action?.type === 'output' && commands.length > 0 && !/^(root@|\S+[$<] )/m.test(action.text);
		if (action?.type === 'command') commands.push(...linesOf(action));
		else if (isOutput) commands.push(...action.text.split('\n'));
		else {
			if (commands.length > 0) parts.push(fence('console', commands));
			commands = [];
			if (action?.type === 'change') parts.push(changeFence(action));
			if (action?.type === 'markdown') parts.push(action.text);
			if (action?.type === 'output') parts.push(fence('text', action.text.split('\n')));
		}
	}
	for (const { goal, that, note } of checks) {
		const lines = [`goal: ${quoted(goal)}`, `that: ${quoted(that)}`];
		if (note) lines.push('else:', `  - when: ${quoted(note.when)}`, `    say: ${quoted(note.say)}`);
		if (note?.isWaiting) lines.push('    waiting: true');
		parts.push(fence('check', lines));
	}
	// Add an explicit solution only if the step has faults or waits. Otherwise, the shown commands are the solution.
	if (checks.length > 0 && shown.length !== all.length) parts.push(fence('solution', actions.flatMap(linesOf)));
	return parts;
}

function changeFence({ machine, path, lines, isNew }: FileChange): string {
	const name = `${machine}:${shortPath(path)}`;
	const file = `file=${name.includes(' ') ? `"${name}"` : name}`;
	if (!isNew) return fence(`diff ${file}`, lines);
	const text = lines.map((line) => line.slice(1));
	return fence(`${languageOf(path)} ${file} new`, text);
}

export function linesOf(action: Action): string[] {
	const typed = action.type === 'command' ? action.typed?.map((line) => `${action.node}< ${line}`) : undefined;
	// Double a leading `> `, because the parser strips the first as bash's continuation prompt.
	return [...formatAction(action).replaceAll('\n> ', '\n> > ').split('\n'), ...(typed ?? [])];
}

export function fence(name: string, lines: readonly string[]): string {
	const ticks = '`'.repeat(Math.max(2, ...lines.map((line) => /^\s*(`*)/.exec(line)![1]!.length)) + 1);
	return [ticks + name, ...lines, ticks].join('\n');
}

/** Formats text as a YAML scalar, quoting it only if necessary. */
function scalar(text: string): string {
	return /^(?!(?:true|false|null)$)\p{L}(?:[^:#\p{Cc}]|:\/)*$/iu.test(text) ? text : quoted(text);
}

/** Formats text as a double-quoted YAML string. */
export function quoted(text: string): string {
	return JSON.stringify(text);
}
