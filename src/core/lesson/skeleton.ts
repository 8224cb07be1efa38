import type { FileChange } from './files/change.ts';
import { languageOf, shortPath } from './files/file-names.ts';
import { LATEST_FORMAT } from './format.ts';
import { lineOf, type Action } from './lesson-types.ts';

/** What a step does, and the author's text or sample output in between. */
export type SkeletonPart = Action | { type: 'markdown'; text: string } | { type: 'output'; text: string };

export interface SkeletonStep {
	id: string;
	title: string;
	prose: string;
	/** In the order they happened. */
	actions: readonly SkeletonPart[];
	checks?: { goal: string; that: string; absent?: string; notThere?: string; notYet: string }[];
}

export interface SkeletonHead {
	title: string;
	summary: string;
	source: string;
	minutes: number;
	era: string;
	/** YAML in a single line. */
	cluster: string;
	/** The text above the first step. */
	intro?: string;
}

/** The Markdown of a new lesson: front matter, steps with their commands, and checks. */
export function skeleton({ steps, ...head }: SkeletonHead & { steps: readonly SkeletonStep[] }): string {
	const lines = [
		'---',
		`format: ${LATEST_FORMAT}`,
		`title: ${scalar(head.title)}`,
		`summary: ${scalar(head.summary)}`,
		`source: ${scalar(head.source)}`,
		`minutes: ${head.minutes}`,
		`era: "${head.era}"`,
		`cluster: ${head.cluster}`,
		'---'
	];
	return `${[lines.join('\n'), ...(head.intro ? [head.intro] : []), ...steps.flatMap(stepParts)].join('\n\n')}\n`;
}

function stepParts({ id, title, prose, actions: all, checks = [] }: SkeletonStep): string[] {
	const parts = [`## ${title.replace(/\{(?![^]*\})/g, '(')} {#${id}}`];
	if (prose) parts.push(prose);
	const actions = all.filter((part) => part.type !== 'markdown' && part.type !== 'output');
	const shown = all.filter(({ type }) => type !== 'fault' && type !== 'wait');
	for (const action of actions) if (action.type === 'fault') parts.push(fence('fault', [action.text]));
	let commands: string[] = [];
	for (const action of [...shown, undefined]) {
		// In a `console` fence, output that looks like a prompt would be a command.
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
	for (const { goal, that, absent, notThere, notYet } of checks) {
		const reasons = absent ? [`  - when: ${quoted(absent)}`, `    say: ${quoted(notThere ?? notYet)}`] : [];
		parts.push(
			fence('check', [
				`goal: ${quoted(goal)}`,
				`that: ${quoted(that)}`,
				'else:',
				...reasons,
				`  - say: ${quoted(notYet)}`
			])
		);
	}
	// The commands shown are the solution, unless there are faults or waits between them.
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
	// The parser takes the first `> ` of a line for bash's second prompt.
	return [...lineOf(action).replaceAll('\n> ', '\n> > ').split('\n'), ...(typed ?? [])];
}

export function fence(name: string, lines: readonly string[]): string {
	const ticks = '`'.repeat(Math.max(2, ...lines.map((line) => /^\s*(`*)/.exec(line)![1]!.length)) + 1);
	return [ticks + name, ...lines, ticks].join('\n');
}

/** Without quotes, where YAML needs none. */
export function scalar(text: string): string {
	return /^(?!(?:true|false|null)$)\p{L}(?:[^:#\p{Cc}]|:\/)*$/iu.test(text) ? text : quoted(text);
}

/** Text as a YAML string that is always safe. */
function quoted(text: string): string {
	return JSON.stringify(text);
}
