import { unknownWord } from '../lesson-error.ts';
import { checksOf, SHOWABLE, type Action, type Lesson, type Showable, type Step } from '../lesson-types.ts';
import { addNames } from './step-names.ts';
import { addSubjects, namedSubject } from './step-subject.ts';
import { checkCaptions, storyIn } from './caption.ts';
import { normalizeFenceName } from './fence-names.ts';
import type { Definitions } from '../expressions/definitions.ts';
import { parseExpression } from '../expressions/parse-expression.ts';
import { readsField } from '../expressions/reads.ts';
import { FENCES } from './fences.ts';
import { isFileFence, readFileFence } from '../files/file-fences.ts';
import { gateProblem } from './gates.ts';
import { warnOfIgnoredFences } from './ignored-fences.ts';
import { inheritInvariants } from './invariants.ts';
import { lessonMarkdown } from './links.ts';
import type { Mistakes } from './mistakes.ts';
import { splitHeading, type FencePart, type Part } from './split-markdown.ts';
import { ScriptFences } from '../script/script-fences.ts';
import { checkTurns, attachTurnAnswer } from '../turn/read-turn.ts';
import { YamlFences, type AdviceResolver } from './yaml-fences.ts';

/** Returns the space-separated values of a heading's attribute, such as `breaks="…"`. */
const wordsOf = (name: string, attributes: string): string[] =>
	(new RegExp(`${name}="([^"]*)"`).exec(attributes)?.[1] ?? '').split(/\s+/).filter(Boolean);

/** Parses the text after the front matter: steps, prose and fences. */
export class BodyParser {
	private readonly markdown = lessonMarkdown();
	private readonly shell: ScriptFences;
	private readonly yaml: YamlFences;
	private step: Step | undefined;
	private readonly ids = new Set<string>();
	/** Maps each former step ID (from `was`) to the line that declares it. */
	private readonly formerIds = new Map<string, number>();
	/** The invariants that each step suspends, by name. */
	private readonly breaks = new Map<Step, string[]>();
	/** Steps with a fence that failed to parse. They aren't checked for completeness, to avoid follow-up errors. */
	private readonly stepsWithErrors = new Set<Step | undefined>();

	constructor(
		private readonly lesson: Lesson,
		private readonly mistakes: Mistakes,
		machines: ReadonlySet<string> | undefined,
		advised: AdviceResolver,
		definitions: Definitions
	) {
		this.shell = new ScriptFences(machines, mistakes, { definitions });
		this.yaml = new YamlFences(this.markdown, mistakes, advised, definitions);
	}

	/**
	 * Parses the parts and adds the steps to the lesson.
	 * @param isIncident true if the lesson is an incident, whose first step needs no solution of its own
	 */
	parse(parts: readonly Part[], isIncident: boolean): void {
		for (const part of parts) {
			if (part.type === 'heading') this.openStep(part.text, part.line);
			else if (part.type !== 'fence') this.addProse(part.text);
			else if (!this.mistakes.recover(() => this.readFence(part))) this.stepsWithErrors.add(this.step);
		}
		warnOfIgnoredFences(parts, this.mistakes);
		for (const [id, line] of this.formerIds) {
			if (this.ids.has(id)) this.mistakes.report(line, `\`was\` names \`${id}\`, but a step still has this ID.`);
		}
		for (const check of isIncident ? this.lesson.steps.flatMap(checksOf) : [])
			for (const key of (['draw', 'follows'] as const).filter((one) => check[one]))
				this.mistakes.report(
					check.line,
					`an incident's goals are only checked on a copy, so they can't have \`${key}\`.`
				);
		for (const { line } of isIncident ? this.lesson.steps.flatMap(({ always = [] }) => always) : [])
			this.mistakes.report(line, "an incident can't have `always`. Use a `keep` fence or a goal.");
		const [first] = this.lesson.steps;
		if (first?.isSideTrip) this.mistakes.report(first.line, "the first step can't be a side trip.");
		inheritInvariants(this.lesson.steps, this.breaks, this.mistakes);
		for (const step of this.lesson.steps.slice(isIncident ? 1 : 0)) this.complete(step);
		for (const step of this.lesson.steps) if (!this.stepsWithErrors.has(step)) checkCaptions(step, this.mistakes);
		for (const step of this.lesson.steps) addNames(step);
		addSubjects(this.lesson);
	}

	private openStep(head: string, line: number): void {
		const { title, attributes, id } = splitHeading(head);
		if (!id) this.mistakes.report(line, 'this step has no ID. Add one to the heading: `## Title {#my-step}`.');
		else if (this.ids.has(id)) this.mistakes.report(line, `another step already has the ID \`${id}\`.`);
		this.ids.add(id);
		const rest = attributes
			.replace(
				/#[a-z0-9-]+|\.(?:challenge|setup|side)\b|(?:breaks|covers|section|show|story|subject|view|then|was)="[^"]*"/g,
				''
			)
			.trim();
		if (rest)
			this.mistakes.report(
				line,
				`unknown attribute \`${rest}\` in a heading. Allowed: #id, .challenge, .setup, .side, breaks="…", covers="…", section="…", show="…", story="…", subject="…", view="…", then="…", was="…".`
			);
		const view = this.diagramIn(/view="([^"]*)"/, attributes, line);
		const viewAfter = this.diagramIn(/then="([^"]*)"/, attributes, line);
		const show = this.shownBy(attributes, line);
		const story = storyIn(attributes, line, this.mistakes);
		const subject = wordsOf('subject', attributes);
		const sections = wordsOf('section', attributes);
		this.step = {
			id: id || title,
			was: this.formerIdsOf(attributes, line),
			...(sections.length > 0 && { sections }),
			// Strip backticks, because the title also appears as plain text in lists and buttons.
			title: title.replaceAll('`', ''),
			challenge: /\.challenge\b/.test(attributes),
			...(/\.setup\b/.test(attributes) && { isSetup: true }),
			...(/\.side\b/.test(attributes) && { isSideTrip: true }),
			view,
			...(viewAfter && { viewAfter }),
			...(show.length > 0 && { show }),
			...(story && { story }),
			...(/\bsubject="/.test(attributes) && { subject: namedSubject(subject, this.lesson), isSubjectNamed: true }),
			covers: wordsOf('covers', attributes),
			blocks: [],
			solutions: [],
			ownSolution: false,
			wrongs: [],
			expects: [],
			line
		};
		this.breaks.set(this.step, wordsOf('breaks', attributes));
		this.lesson.steps.push(this.step);
	}

	private diagramIn(attribute: RegExp, attributes: string, line: number): Step['view'] {
		const view = attribute.exec(attributes)?.[1];
		const named = this.lesson.view.find((name) => name === view);
		if (view !== undefined && !named) {
			this.mistakes.report(
				line,
				`this lesson has no diagram called \`${view}\`. Allowed: ${this.lesson.view.join(', ')}.`
			);
		}
		return named;
	}

	private shownBy(attributes: string, line: number): Showable[] {
		return wordsOf('show', attributes).filter((word): word is Showable => {
			const isKnown = SHOWABLE.some((name) => name === word);
			if (!isKnown) this.mistakes.report(line, unknownWord(`a step can't show \`${word}\``, word, SHOWABLE));
			return isKnown;
		});
	}

	private formerIdsOf(attributes: string, line: number): string[] {
		const was = /was="([^"]*)"/.exec(attributes)?.[1];
		const ids = was?.split(/\s+/).filter(Boolean) ?? [];
		if (was !== undefined && ids.length === 0)
			this.mistakes.report(line, '`was` is empty. Write the earlier ID of the step: `was="my-old-step"`.');
		for (const id of ids) {
			if (!/^[a-z0-9-]+$/.test(id))
				this.mistakes.report(
					line,
					`\`${id}\` in \`was\` can't be the ID of a step. Write it without \`#\`, as in \`was="my-old-step"\`.`
				);
			if (this.formerIds.has(id))
				this.mistakes.report(line, `two steps say that they were called \`${id}\`. Only one can have its ticks.`);
			this.formerIds.set(id, line);
		}
		return ids;
	}

	private addProse(text: string): void {
		const html = this.markdown.render(text.trim());
		if (this.step) this.step.blocks.push({ type: 'html', html });
		else this.lesson.intro += html;
	}

	private readFence({ info, content, text, line }: FencePart): true {
		const { lesson, markdown, shell, yaml, mistakes } = this;
		const { fail } = mistakes;
		const [written = '', ...words] = info.split(/\s+/);
		const name = normalizeFenceName(written);
		if (!Object.hasOwn(FENCES, name) && !isFileFence(info))
			fail(line, unknownWord(`unknown fence \`${written}\``, name, Object.keys(FENCES)));
		const { step } = this;
		if (!step)
			return fail(line, 'fences must be inside a step. Put this one below a heading such as `## Title {#my-step}`.');
		const fence = { lesson, step, words, content, text, line, markdown, shell, yaml, fail, mistakes };
		const from = step.blocks.length;
		if (isFileFence(info)) readFileFence(info, fence);
		else FENCES[name]!(fence);
		attachTurnAnswer(step, from);
		return true;
	}

	private complete(step: Step): void {
		const shown = step.blocks.flatMap((block): Action[] => {
			if (block.type === 'command') return [{ type: 'command', ...block.command }];
			if (block.type === 'change') return [{ type: 'change', ...block.change }];
			return block.type === 'fault' ? [{ type: 'fault', text: block.text }] : [];
		});
		if (!step.ownSolution && shown.length > 0) step.solutions.unshift({ actions: shown, line: step.line });
		if (this.stepsWithErrors.has(step)) return;
		const checks = step.blocks.filter((b) => b.type === 'check').length;
		if (checks > 0 && step.solutions.length === 0)
			this.mistakes.report(
				step.line,
				`step \`${step.id}\` has a \`check\`, but no commands that reach it. Add a \`console\` or \`solution\` fence.`
			);
		if (checks > 0 && checksOf(step).every(({ test }) => test))
			this.mistakes.report(
				step.line,
				`step \`${step.id}\` also needs a goal without a \`test\`. The tests begin when that one is reached.`
			);
		for (const { test, that, else: reasons, line } of checksOf(step)) {
			const expressions = [that, ...reasons.flatMap(({ when }) => when ?? [])];
			if (!test && expressions.some((one) => readsField(parseExpression(one), 'test')))
				this.mistakes.report(line, 'this goal reads `test`, but has none. Write `test: |`, and the commands below it.');
		}
		checkTurns(step, this.mistakes);
		const problem = gateProblem(step, checks);
		if (problem) this.mistakes.report(step.line, `step \`${step.id}\` ${problem}.`);
		if (step.challenge && !step.ownSolution)
			this.mistakes.report(
				step.line,
				`the challenge \`${step.id}\` needs a \`solution\` fence, so that it can be tested.`
			);
	}
}
