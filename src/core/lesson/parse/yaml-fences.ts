import type { Blocks } from './blocks.ts';
import { readOrder } from '../questions/choice-order.ts';
import { splitChoice } from '../questions/choice-text.ts';
import type { Definitions } from '../expressions/definitions.ts';
import { filledCondition, readShapes } from './drawn-goal.ts';
import { notADuration, parseDuration } from './duration.ts';
import { EXPERIMENT_IDS } from '../experiment/experiment.ts';
import type { Fence } from './fence.ts';
import { unknownKey } from '../lesson-error.ts';
import { checksOf, NOTE_KINDS, type Check, type Choice, type FigureRow, type GoalNote } from '../lesson-types.ts';
import type { lessonMarkdown } from './links.ts';
import type { Mistakes } from './mistakes.ts';
import { POINTING_KEYS, readPointing } from './pointing.ts';
import { questionId } from '../questions/question-id.ts';
import { NEEDS_QUOTES } from '../yaml/missing-quotes.ts';
import { YamlBlock } from '../yaml/yaml-block.ts';
import type { YamlNode } from '../yaml/yaml-node.ts';

const CHECK_KEYS = [
	'goal',
	'that',
	'draw',
	'while',
	'else',
	'within',
	'progress',
	'holds',
	'follows',
	'test',
	'alone'
] as const;
const ELSE_KEYS = ['when', 'say', 'advice', ...NOTE_KINDS, 'silent'] as const;
const EXPERIMENT_KEYS = ['measure', 'caption'] as const;
const FIGURE_KEYS = ['caption', 'rows'] as const;
const PREDICT_KEYS = ['ask', 'choices', 'reveal', 'after', 'id', 'was', 'order', 'point', ...POINTING_KEYS] as const;
const CHOICE_KEYS = ['say', 'that'] as const;

const machinesOf = ({ cluster }: Fence['lesson']): string[] => cluster.machines.map(({ name }) => name);

type Markdown = ReturnType<typeof lessonMarkdown>;

/** Resolves an `else` item that refers to an entry in advice.yaml. */
export type AdviceResolver = (
	item: Record<string, unknown>,
	fail: (problem: string) => never
) => Record<string, unknown>;

/** Reads fences that contain YAML: checks, predictions, figures and experiments. */
export class YamlFences {
	constructor(
		private readonly markdown: Markdown,
		private readonly mistakes: Mistakes,
		private readonly advised: AdviceResolver,
		readonly definitions: Definitions
	) {}

	check({ text, line, lesson, step, shell }: Fence): Check {
		const yaml = new YamlBlock(text, line, CHECK_KEYS, this.mistakes, this.definitions);
		const goal = yaml.need('goal', 'tell the learner in one line what to achieve');
		const draw = yaml.get('draw') === undefined ? undefined : readShapes(yaml.node('draw'), machinesOf(lesson));
		for (const key of draw ? ['that', 'while', 'test', 'holds'] : [])
			if (yaml.get(key) !== undefined)
				yaml.fail(
					key,
					`a goal with \`draw\` is reached while its picture is filled, so it can't have \`${key}\`. Add another goal.`
				);
		if (!draw && yaml.get('that') === undefined)
			this.mistakes.fail(
				line + 1,
				'`that` is missing: write the expression that is true when the goal is reached, such as `services.web.running == 2`.'
			);
		const reasons = yaml.get('else') ?? [];
		if (!Array.isArray(reasons) || reasons.includes(null))
			return yaml.fail('else', '`else` must be a list; each item has a `say` and, except for the last, a `when`.');
		const within = yaml.get('within') === undefined ? 60_000 : parseDuration(String(yaml.get('within')));
		if (within === undefined) this.mistakes.report(yaml.lineOf('within'), notADuration(String(yaml.get('within'))));
		const check: Check = {
			goal: this.markdown.renderInline(goal),
			that: draw ? yaml.expression(filledCondition(draw), 'draw') : yaml.expression(yaml.get('that'), 'that'),
			...(draw && { draw }),
			else: (reasons as Record<string, unknown>[]).map((item, i) => this.note(item, i, yaml)),
			withinMs: within ?? 0,
			line
		};
		if (yaml.get('progress') !== undefined) {
			const parts = String(yaml.get('progress')).split(' of ');
			if (parts.length !== 2)
				yaml.fail(
					'progress',
					'`progress` needs two expressions with "of" between them, such as `services.web.running of 5`.'
				);
			check.progress = {
				reached: yaml.expression(parts[0], 'progress'),
				wanted: yaml.expression(parts[1], 'progress')
			};
		}
		const holds = yaml.get('holds') ?? draw !== undefined;
		if (typeof holds !== 'boolean') yaml.fail('holds', '`holds` must be true or false. The expression goes in `that`.');
		if (holds && yaml.get('test') !== undefined)
			yaml.fail('holds', "a goal with a `test` is only checked on a copy, so it can't have `holds`.");
		if (holds) check.holds = true;
		if (yaml.get('while') !== undefined) {
			if (yaml.get('test') !== undefined)
				yaml.fail('while', "a goal with a `test` is only checked on a copy, so it can't have `while`.");
			check.while = yaml.expression(yaml.get('while'), 'while');
		}
		if (yaml.get('test') !== undefined) {
			const lines = yaml.need('test', 'write `test: |`, and the commands below it').split('\n');
			check.test = shell.automatic(lines, yaml.lineOf('test') + 1, step).actions;
		}
		const alone = yaml.get('alone') ?? false;
		if (typeof alone !== 'boolean') yaml.fail('alone', '`alone` must be true or false.');
		if (alone && !check.test) yaml.fail('alone', '`alone` repeats a `test`, but this goal has none.');
		if (alone) check.alone = true;
		const follows = yaml.get('follows') ?? false;
		if (typeof follows !== 'boolean') yaml.fail('follows', '`follows` must be true or false.');
		const previous = checksOf(step).at(-1);
		if (follows && !previous)
			yaml.fail('follows', '`follows` waits for the goal above, but this is the first one in its step.');
		if (follows && (check.test ?? previous?.test))
			yaml.fail(
				'follows',
				'tests run after all other goals, so neither this goal nor the one above can have a `test`.'
			);
		if (follows) check.follows = true;
		return check;
	}

	private note(item: Record<string, unknown>, index: number, yaml: YamlBlock): GoalNote {
		const fail = (problem: string): never => yaml.failItem('else', index, problem);
		const row = item['advice'] === undefined ? item : this.advised(item, fail);
		for (const key of Object.keys(row))
			if (!(ELSE_KEYS as readonly string[]).includes(key)) fail(unknownKey(key, ELSE_KEYS));
		const [kind, other] = [...NOTE_KINDS, 'silent' as const].filter((key) => {
			const value = row[key] ?? false;
			return typeof value === 'boolean' ? value : fail(`\`${key}\` must be true or false.`);
		});
		if (other) fail(`an item of \`else\` can't have both \`${kind}\` and \`${other}\`.`);
		const { when, say } = row;
		const condition = when !== undefined && {
			when: yaml.expression(when, 'else', yaml.node('else').get(index).get('when').line)
		};
		if (kind === 'silent')
			return say === undefined ? { ...condition, say: '' } : fail("a `silent` item can't have a `say`.");
		if (say === undefined || say === null)
			return fail("each item of `else` needs a `say`: the reason why the goal isn't reached yet.");
		if (typeof say !== 'string') return yaml.node('else').get(index).get('say').fail(NEEDS_QUOTES);
		return { ...condition, say: this.markdown.renderInline(say), ...(kind && { kind }) };
	}

	predict({ text, line, lesson, step }: Fence): Blocks['predict'] {
		const yaml = new YamlBlock(text, line, PREDICT_KEYS, this.mistakes, this.definitions);
		const ask = yaml.need('ask');
		const render = (markdown: string): string => this.markdown.renderInline(markdown);
		const pointing = yaml.get('point') === undefined ? undefined : readPointing(yaml, machinesOf(lesson), render);
		const choices = pointing?.choices ?? this.choices(yaml);
		// Pointing waits for its own event, so it needs no further condition.
		const reveal = pointing && yaml.get('reveal') === undefined ? 'true' : this.reveal(yaml);
		const after = yaml.get('after') === undefined ? 0 : parseDuration(String(yaml.get('after')));
		if (after === undefined) return yaml.fail('after', notADuration(String(yaml.get('after'))));
		if (reveal === -1 && choices.some(({ that }) => that !== undefined))
			this.mistakes.fail(line + 1, 'a choice with `that` also needs a `reveal`, which says when the answer is known.');
		return {
			id: questionId(yaml, 'predict', step),
			ask: render(ask),
			choices,
			...(pointing ? { order: 'fixed', point: pointing.point } : readOrder(yaml, yaml.list('choices')!)),
			reveal,
			afterMs: after
		};
	}

	private choices(yaml: YamlBlock): Choice[] {
		for (const key of POINTING_KEYS)
			if (yaml.get(key) !== undefined) yaml.fail(key, `\`${key}\` is only for a prediction with \`point\`.`);
		if ((yaml.list('choices') ?? []).length < 2)
			this.mistakes.fail(yaml.line + 1, '`choices` must be a list of at least two answers.');
		const choices = yaml
			.node('choices')
			.items()
			.map((item) => this.choice(item, yaml));
		if (choices.filter((c) => c.right).length !== 1)
			this.mistakes.report(yaml.line + 1, 'mark exactly one choice as the right answer: start it with `[x]`.');
		return choices;
	}

	private choice(item: YamlNode, yaml: YamlBlock): Choice {
		const row = item.value;
		const { say, that, ...others } = (typeof row === 'object' && row !== null ? row : { say: row }) as Record<
			string,
			unknown
		>;
		if (typeof say !== 'string') return item.fail(`${NEEDS_QUOTES} A choice is a text, or has \`say\` and \`that\`.`);
		for (const key of Object.keys(others)) item.get(key).fail(unknownKey(key, CHOICE_KEYS));
		const { right, say: answer, because } = splitChoice(say);
		return {
			html: this.markdown.renderInline(answer),
			right,
			because: this.markdown.renderInline(because),
			...(that !== undefined && { that: yaml.expression(that, 'choices', item.get('that').line) })
		};
	}

	private reveal(yaml: YamlBlock): number | string {
		const reveal = yaml.get('reveal');
		if (reveal === undefined) return -1;
		if (typeof reveal === 'string') return yaml.expression(reveal, 'reveal');
		if (!Number.isInteger(reveal) || Number(reveal) < 1)
			yaml.fail(
				'reveal',
				'`reveal` must be a number, 1 for the first check of the step, or an expression that becomes true.'
			);
		return Number(reveal) - 1;
	}

	experiment(text: string, line: number): Blocks['experiment'] {
		const yaml = new YamlBlock(text, line, EXPERIMENT_KEYS, this.mistakes);
		const caption = yaml.need('caption', 'say what the plot shows');
		const measure = EXPERIMENT_IDS.find((id) => id === yaml.get('measure'));
		if (!measure) return yaml.fail('measure', `\`measure\` must be one of ${EXPERIMENT_IDS.join(', ')}.`);
		return { measure, caption };
	}

	figure(text: string, line: number): Blocks['figure'] {
		const yaml = new YamlBlock(text, line, FIGURE_KEYS, this.mistakes);
		const rows = yaml.list('rows');
		const caption = yaml.get('caption');
		if (typeof caption !== 'string' || !rows)
			return this.mistakes.fail(line + 1, 'a figure needs a `caption` and `rows`.');
		return { caption, rows: rows.map((row) => this.figureRow(row, 'row', line)) };
	}

	private figureRow(value: unknown, kind: 'row' | 'frame', line: number): FigureRow {
		const { label, flow } = (value ?? {}) as { label?: unknown; flow?: unknown };
		if (typeof label !== 'string' || !Array.isArray(flow))
			return this.mistakes.fail(
				line + 1,
				`each ${kind} of a figure needs a \`label\` and a \`flow\`, which is a list of boxes.`
			);
		return {
			label,
			flow: flow.map((part: unknown) => {
				if (Array.isArray(part)) return part.map(String);
				const isFrame = typeof part === 'object' && part !== null && ('label' in part || 'flow' in part);
				return isFrame ? this.figureRow(part, 'frame', line) : String(part);
			})
		};
	}
}
