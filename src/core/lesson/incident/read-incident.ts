// Parses incidents. They use the lesson syntax: the first step is the problem report, and each later step is a possible
// cause.
import type { Fence } from '../parse/fence.ts';
import type { Mistakes } from '../parse/mistakes.ts';
import { checksOf, type Action, type Block, type Lesson, type Step } from '../lesson-types.ts';
import { YamlBlock } from '../yaml/yaml-block.ts';
import type { Cause, Diagnosis, Remark } from './incident.ts';
import { readKeep } from './keep.ts';
import { readClues } from './read-clues.ts';

/** The parsed contents of a step's incident-specific fences. */
interface IncidentFences {
	/** The line number of the step's first incident-specific fence. */
	line: number;
	histories: Action[][];
	after: Action[];
	symptom?: string;
	remarks?: Remark[];
	diagnosis?: { line: number; choices: Diagnosis[] };
	cause?: Pick<Cause, 'spoilers' | 'lesson' | 'error' | 'isStaged' | 'clues' | 'mistake' | 'events'>;
}

const parts = new WeakMap<Step, IncidentFences>();

function partsOf({ step, line }: Pick<Fence, 'step' | 'line'>): IncidentFences {
	if (!parts.has(step)) parts.set(step, { line, histories: [], after: [] });
	return parts.get(step)!;
}

export const INCIDENT_FENCES: Readonly<Record<string, (fence: Fence) => void>> = {
	history(fence) {
		const { step, content, words, line, shell, fail } = fence;
		if (words.length > 0 && words.join(' ') !== 'after') fail(line, 'only `after` can follow `history`.');
		const { actions } = shell.automatic(content, line + 1, step);
		if (words.length > 0) partsOf(fence).after.push(...actions);
		else partsOf(fence).histories.push(actions);
	},
	symptom(fence) {
		const yaml = new YamlBlock(fence.text, fence.line, ['that'], fence.mistakes, fence.yaml.definitions);
		partsOf(fence).symptom = yaml.expression(yaml.get('that'), 'that');
	},
	keep(fence) {
		// Mark the step as using an incident-only fence.
		partsOf(fence);
		fence.step.blocks.push({ type: 'check', check: readKeep(fence) });
	},
	remark(fence) {
		const { step, text, line, shell, markdown, mistakes } = fence;
		const yaml = new YamlBlock(text, line, ['id', 'test', 'when', 'say'], mistakes, fence.yaml.definitions);
		const remarks = (partsOf(fence).remarks ??= []);
		const id = yaml.need('id', 'give the remark a name, such as `no-ntp`');
		if (remarks.some((one) => one.id === id)) yaml.fail('id', `another remark already has the ID \`${id}\`.`);
		const test = yaml.get('test') === undefined ? undefined : yaml.need('test').split('\n');
		remarks.push({
			id,
			...(test && { test: shell.automatic(test, yaml.lineOf('test') + 1, step).actions }),
			when: yaml.expression(yaml.get('when'), 'when'),
			say: markdown.renderInline(yaml.need('say', 'tell the learner which risk is left')),
			line
		});
	},
	diagnosis(fence) {
		const { content, line, markdown, fail } = fence;
		const choices = content.flatMap((text, i) => {
			if (text.trim() === '') return [];
			const [, id = '', say] =
				/^- (?:\[([a-z0-9-]+)\] )?(\S.*)/.exec(text) ??
				fail(line + 1 + i, 'write each choice on one line: `- [ID] text` for a cause, or `- text` for any other.');
			return { id, html: markdown.renderInline(say!) };
		});
		if (choices.length < 2) fail(line, '`diagnosis` needs at least two choices.');
		partsOf(fence).diagnosis = { line, choices };
	},
	cause(fence) {
		const yaml = new YamlBlock(
			fence.text,
			fence.line,
			['spoilers', 'lesson', 'error', 'staged', 'clues', 'mistake', 'events'],
			fence.mistakes
		);
		const spoilers = (yaml.list('spoilers') ?? []).map(String).filter(Boolean);
		if (spoilers.length === 0)
			yaml.fail('spoilers', '`spoilers` must list the words that would give this cause away, such as `[firewall]`.');
		const lesson = yaml.get('lesson') === undefined ? '' : String(yaml.get('lesson'));
		if (!/^([\w.-]+(\/[a-z0-9-]+)?)?$/.test(lesson))
			yaml.fail('lesson', '`lesson` must name a lesson or one of its steps, such as `ship-updates/order`.');
		const error = String(yaml.get('error') ?? '');
		if (!/^[a-z0-9-]*$/.test(error))
			yaml.fail('error', '`error` must name an entry of the error index, such as `no-leader`.');
		const staged = yaml.get('staged') ?? false;
		if (typeof staged !== 'boolean') yaml.fail('staged', '`staged` must be `true` or `false`.');
		const clues = readClues(yaml);
		const mistake = yaml.get('mistake') === undefined ? '' : yaml.need('mistake', 'quote a part of its line');
		const events = yaml.list('events')?.map(String);
		if (yaml.get('events') !== undefined && !events) yaml.fail('events', '`events` must be a list.');
		partsOf(fence).cause = {
			spoilers,
			lesson,
			...(error && { error }),
			...(staged === true && { isStaged: true }),
			...(clues.length > 0 && { clues }),
			...(mistake && { mistake }),
			...(events && { events })
		};
	}
};

/** Matches words that need no escaping in HTML, CEL strings or shell commands. */
const WORD = /^[A-Za-z0-9]([\w .:=/-]*[A-Za-z0-9])?$/;
const IN_REPORT: readonly Block['type'][] = ['html', 'output', 'check', 'hint', 'file'];
const IN_CAUSE: readonly Block['type'][] = ['html', 'output', 'hint'];

/**
 * Converts a parsed lesson to an incident if its front matter has a `difficulty`. Also parses a project's `variants`.
 * @param lineOf returns the line number of a front matter key
 */
export function readIncident(
	lesson: Lesson,
	{ difficulty, variants }: Record<string, unknown>,
	lineOf: (key: string) => number,
	mistakes: Mistakes
): void {
	const { fail } = mistakes;
	const wordLists = (): string[][] => readVariants(variants ?? [], (problem) => fail(lineOf('variants'), problem));
	if (lesson.project) {
		if (difficulty !== undefined)
			fail(lineOf('difficulty'), "a project can't have a `difficulty`. That's for incidents.");
		lesson.project.variants = wordLists();
	}
	if (difficulty === undefined) {
		if (variants !== undefined && !lesson.project)
			fail(lineOf('variants'), 'only incidents and projects can have this. Add `difficulty: 1` or `kind: project`.');
		const line = incidentLineIn(lesson);
		if (line !== undefined) fail(line, 'only incidents can have this. Add `difficulty: 1` at the top to make it one.');
		return;
	}
	if (difficulty !== 1 && difficulty !== 2 && difficulty !== 3)
		return fail(lineOf('difficulty'), '`difficulty` must be 1, 2 or 3.');
	const errors = mistakes.count;
	const [report, ...steps] = lesson.steps as [Step, ...Step[]];
	const { histories, after, symptom = '', remarks, diagnosis, cause } = partsOf({ step: report, line: report.line });
	const missing = (what: string): void => mistakes.report(report.line, `an incident's first step needs ${what}.`);
	if (checksOf(report).length === 0) missing('a `check` for each goal');
	if (steps.length === 0) missing('another step below it, for the cause');
	if (cause || report.solutions.length + report.wrongs.length > 0)
		mistakes.report(report.line, "commands, `cause`, `solution` and `wrong` don't belong in an incident's first step.");
	allowOnly(
		IN_REPORT,
		report,
		'text, `history`, `visitors`, `symptom`, `check`, `keep`, `remark` and `hint`',
		mistakes
	);
	const idsOf = (all: readonly { id: string }[]): string =>
		all
			.flatMap(({ id }) => (id ? `[${id}]` : []))
			.sort()
			.join(', ');
	if (diagnosis && idsOf(diagnosis.choices) !== idsOf(steps))
		mistakes.report(diagnosis.line, `\`diagnosis\` needs exactly one choice for each cause: ${idsOf(steps)}.`);
	const words = mistakes.recover(wordLists) ?? [];
	if (!symptom) missing('a `symptom`, such as `that: visitors.failing`');
	const causes = steps.flatMap((step) => readCause(step, mistakes) ?? []);
	if (mistakes.count > errors) return;
	lesson.incident = {
		difficulty,
		variants: words,
		history: { before: histories.flat(), after },
		symptom,
		...(remarks && { remarks }),
		...(diagnosis && { diagnoses: diagnosis.choices }),
		causes
	};
	lesson.steps = [{ ...report, challenge: true }];
}

function incidentLineIn({ steps }: Lesson): number | undefined {
	return steps.flatMap((step) => parts.get(step)?.line ?? [])[0];
}

function readCause(step: Step, mistakes: Mistakes): Cause | undefined {
	const { report } = mistakes;
	const { histories, after, symptom, remarks, diagnosis, cause } = partsOf({ step, line: step.line });
	const missing = (what: string): void => report(step.line, `the cause \`${step.id}\` needs ${what}.`);
	allowOnly(IN_CAUSE, step, 'text, `cause`, `history`, `hint`, `solution` and `wrong`', mistakes);
	if (symptom !== undefined || after.length > 0 || step.visitors || remarks)
		report(
			step.line,
			"all causes share `symptom`, `visitors`, `remark` and `history after`. Move it to the incident's first step."
		);
	if (diagnosis) report(diagnosis.line, "all causes share the `diagnosis`. Move it to the incident's first step.");
	if (histories.length === 0) missing('a `history` with what went wrong');
	if (!step.ownSolution) missing('a `solution`');
	if (!step.blocks.some(({ type }) => type === 'html')) missing('some text for the debrief');
	if (!cause) missing('a `cause` fence with its `spoilers`');
	return cause && { step, history: histories.flat(), turn: histories.slice(0, -1).flat().length, ...cause };
}

function allowOnly(types: readonly Block['type'][], step: Step, allowed: string, { report }: Mistakes): void {
	const other = step.gates ? 'after' : step.blocks.find(({ type }) => !types.includes(type))?.type;
	if (other) report(step.line, `this part of an incident can't have a ${other} block. Allowed: ${allowed}.`);
}

function readVariants(given: unknown, fail: (problem: string) => never): string[][] {
	if (!Array.isArray(given) || !given.every((words) => Array.isArray(words) && words.length > 1))
		return fail('each item of `variants` must be a list of at least two words, such as `[wrk1, wrk2, wrk3]`.');
	const variants = (given as unknown[][]).map((words) => words.map(String));
	const seen = new Set<string>();
	for (const word of variants.flat()) {
		if (!WORD.test(word))
			fail(
				`\`${word}\` can't be in \`variants\`. Use ASCII letters and digits, with blanks or . : = / _ - between them.`
			);
		if (seen.has(word)) fail(`\`${word}\` is in \`variants\` twice.`);
		seen.add(word);
	}
	return variants;
}
