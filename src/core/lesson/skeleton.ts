import type { FileChange } from './files/change.ts';
import { languageOf, shortPath } from './files/file-names.ts';
import { LATEST_FORMAT } from './format.ts';
import { lineOf, type Action } from './lesson-types.ts';

export interface SkeletonStep {
	id: string;
	title: string;
	prose: string;
	/** In the order they happened. */
	actions: readonly Action[];
	check?: { goal: string; that: string; absent?: string; notThere?: string; notYet: string };
}

export interface SkeletonHead {
	title: string;
	summary: string;
	source: string;
	minutes: number;
	era: string;
	/** YAML in a single line. */
	cluster: string;
}

/** The Markdown of a new lesson: front matter, steps with their commands, and checks. */
export function skeleton({ steps, ...head }: SkeletonHead & { steps: readonly SkeletonStep[] }): string {
	const lines = [
		'---',
		`format: ${LATEST_FORMAT}`,
		`title: ${head.title}`,
		`summary: ${head.summary}`,
		`source: ${head.source}`,
		`minutes: ${head.minutes}`,
		`era: "${head.era}"`,
		`cluster: ${head.cluster}`,
		'---'
	];
	return `${[lines.join('\n'), ...steps.flatMap(stepParts)].join('\n\n')}\n`;
}

function stepParts({ id, title, prose, actions, check }: SkeletonStep): string[] {
	const parts = [`## ${title} {#${id}}`];
	if (prose) parts.push(prose);
	const shown = actions.filter(({ type }) => type === 'command' || type === 'change');
	for (const action of actions) if (action.type === 'fault') parts.push(fence('fault', [action.text]));
	let commands: string[] = [];
	for (const action of [...shown, undefined]) {
		if (action?.type === 'command') commands.push(...linesOf(action));
		else if (commands.length > 0) {
			parts.push(fence('console', commands));
			commands = [];
		}
		if (action?.type === 'change') parts.push(changeFence(action));
	}
	if (check) {
		const { goal, that, absent, notThere, notYet } = check;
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
	if (check && shown.length !== actions.length) parts.push(fence('solution', actions.flatMap(linesOf)));
	return parts;
}

function changeFence({ machine, path, lines, isNew }: FileChange): string {
	const name = `${machine}:${shortPath(path)}`;
	const file = `file=${name.includes(' ') ? `"${name}"` : name}`;
	if (!isNew) return fence(`diff ${file}`, lines);
	const text = lines.map((line) => line.slice(1));
	return fence(`${languageOf(path)} ${file} new`, text);
}

function linesOf(action: Action): string[] {
	const typed = action.type === 'command' ? action.typed?.map((line) => `${action.node}< ${line}`) : undefined;
	return [lineOf(action), ...(typed ?? [])];
}

function fence(name: string, lines: readonly string[]): string {
	const ticks = '`'.repeat(Math.max(2, ...lines.map((line) => /^\s*(`*)/.exec(line)![1]!.length)) + 1);
	return [ticks + name, ...lines, ticks].join('\n');
}

/** Text as a YAML string that is always safe. */
function quoted(text: string): string {
	return JSON.stringify(text);
}
