// Builds the report of `swarmlab post check`, which is also its JSON output.
import { postHints } from '../../languages/en/post-hints.ts';
import { planPost } from '../../post/plan.ts';
import type { PostPart, PostPlan } from '../../post/post-types.ts';
import { InputError } from '../../site/input-error.ts';
import { actionText, brief, REASONS } from './action-text.ts';
import { Causes, type Attempt, type Cause } from './causes.ts';
import { checkSeries, type CheckedAction, type CheckedBlock, type CheckedPost } from './check.ts';
import { cureFor } from './cures.ts';
import { guessesIn, unusedIn, type Unused } from './guesses.ts';
import { creates, wordsOf } from './missing-things.ts';
import { outlineOf, suggest, type Outline, type ReportedBlock, type Suggestion } from './outline.ts';
import { pasteLines, type PostFormat } from './paste-lines.ts';
import { isPage, readPost } from './read-post.ts';

export interface Problem {
	kind: 'command' | 'setup' | 'service' | 'hint' | 'empty';
	line: number | undefined;
	message: string;
	/** The earlier problem that this one repeats or follows from. */
	cause?: Cause;
	/** Tells the author how to fix the problem. If a hint fixes it, the text ends with that hint's HTML. */
	advice?: string;
	/** The hint that the author should paste, which is `fails` if no cure is known. The check hasn't tried it. */
	fix?: Suggestion;
}

export interface PostReport extends Omit<CheckedPost, 'blocks'> {
	file: string;
	/** The previous page of the series, whose cluster this one goes on with. */
	continues?: string;
	/** True for an HTML page that has neither `<swarm-lab post>` nor a `post` attribute on the embed script. */
	lacksTag: boolean;
	isFormed: boolean;
	/** True if the post creates a swarm and has several machines, but no `swarm join` command. */
	lacksJoin: boolean;
	/** True if the post has a stack file or a command that creates a service, but no service has run. */
	lacksServices: boolean;
	format: PostFormat;
	blocks: ReportedBlock[];
	guesses: Suggestion[];
	unused: Unused[];
	problems: Problem[];
}

const MAX_ACTIONS = 2000;
const MAX_OUTPUT_LINES = 6;
const DEPLOYS = /docker (?:service create|stack deploy) |^services:/m;
/** Matches the lines of Docker's progress display that say nothing about an error. */
const PROGRESS = /^(?:overall progress:.*|\d+\/\d+: *)$/m;

export interface Page extends ReturnType<typeof readPost> {
	file: string;
	/** The file's lines, unless it's a built page. There, a block's lines don't map one to one to those of the file. */
	markdown: string[] | undefined;
	plan: PostPlan;
	continues: string | undefined;
}

/**
 * Parses and plans a post.
 * @param before the pages that were named before it
 * @param forced the series that it belongs to, whatever its tag says
 * @throws InputError
 */
export function planPage(file: string, text: string, before: readonly Page[] = [], forced?: string): Page {
	const post = readPost(file, text);
	const series = forced ?? post.series;
	const previous = before.findLast(
		(one) => series !== undefined && one.series === series && one.plan.blocks.length > 0
	);
	const plan = planPost(post.parts, previous?.plan.cluster, series !== undefined);
	if (plan.blocks.flatMap(({ setup, actions }) => [...setup, ...actions]).length > MAX_ACTIONS)
		throw new InputError(`${file} has more than ${MAX_ACTIONS} commands, which is Swarmlab's limit`);
	const markdown = isPage(file, text) ? undefined : text.split(/\r\n?|\n/);
	return { ...post, file, series, markdown, plan, continues: previous?.file };
}

/**
 * Parses and runs a post by itself, and returns its report.
 * @throws InputError
 */
export const reportOn = (file: string, text: string): PostReport => reportOnSeries([planPage(file, text)])[0]!;

/** Runs the pages on one cluster, and returns a report for each. */
export function reportOnSeries(pages: readonly Page[]): PostReport[] {
	const causes = new Causes();
	// A series can have pages without commands, such as an introduction.
	const hasButtons = pages.some(({ plan }) => plan.blocks.length > 0);
	return checkSeries(pages.map(({ plan }) => plan)).map((checked, n) => {
		const page = pages[n]!;
		const { file, parts, plan, lacksTag, markdown, continues, series } = page;
		const byPart = new Map(checked.blocks.map((block) => [block.part, block]));
		const blocks = parts.flatMap((part, i) =>
			part.type === 'code' ? reportBlock(part, byPart.get(i), markdown !== undefined) : []
		);
		const { isFormed, machines } = plan.cluster;
		const outline = { ...outlineOf(parts, blocks, markdown), machines, isInSeries: series !== undefined };
		const format = markdown ? 'markdown' : 'html';
		const problems = problemsOf(page, format, outline, causes);
		if (!hasButtons) {
			const message =
				blocks.length === 0
					? 'the post has no code blocks'
					: 'no block gets a button. If one has commands, put this above it: <div data-swarmlab="run"></div>';
			problems.push({ kind: 'empty', line: undefined, message });
		}
		const hasJoin = blocks.some(({ actions }) => actions.some(({ text }) => /swarm +join\s/.test(text)));
		const lacksJoin = !continues && !isFormed && machines.length > 1 && !hasJoin;
		return {
			file,
			...(continues && { continues }),
			lacksTag,
			isFormed,
			lacksJoin,
			lacksServices: checked.ranServices.length === 0 && parts.some(({ text }) => DEPLOYS.test(text)),
			format,
			...checked,
			blocks,
			guesses: guessesIn(outline, continues !== undefined),
			unused: unusedIn(outline),
			problems
		};
	});
}

function reportBlock({ text, line }: PostPart, block: CheckedBlock | undefined, keepsLines: boolean): ReportedBlock {
	const lines = text.split('\n');
	let at = -1;
	const actions = (block?.actions ?? []).map((action) => {
		if (line === undefined || !keepsLines || action.isSetup || action.type === 'file') return { ...action, line };
		const start = action.text.split(/\\?\n|\{\{/)[0]!.trim();
		const next = lines.findIndex((one, i) => i > at && one.includes(start));
		// Wrap around, because a block that runs on several machines repeats its commands for each.
		at = next >= 0 ? next : lines.findIndex((one) => one.includes(start));
		return { ...action, line: line + Math.max(0, at) };
	});
	return {
		line,
		firstLine: text.trim().split('\n')[0]!,
		mayFail: block?.mayFail ?? false,
		actions,
		broken: block?.broken ?? []
	};
}

function problemsOf({ file, parts, plan }: Page, format: PostFormat, outline: Outline, causes: Causes): Problem[] {
	const outcomes = outline.sections.flatMap((section) => outcomesOf(section.block).map((one) => ({ ...one, section })));
	const problems = [
		...plan.problems.map(({ part, kind, hint }): Problem => ({
			kind: 'hint',
			line: parts[part]?.line,
			message: postHints[kind](brief(hint))
		})),
		...outcomes.flatMap(({ problem }) => problem ?? [])
	].sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
	for (const { problem, section, action, ...attempt } of outcomes) {
		if (!problem) {
			causes.successes.push(attempt);
			continue;
		}
		const cure = cureFor({ ...attempt, action, section, outline, successes: causes.successes });
		const self = { file, line: problem.line, index: problems.indexOf(problem) };
		const cause = causes.addFailure(attempt, self, cure?.fix && JSON.stringify([file, cure.fix]));
		// The hint `fails` doesn't excuse set-up.
		const fallback = problem.kind === 'setup' ? {} : { fix: suggest('fails', section) };
		const pasting = cure?.fix && { advice: `${cure.advice}\nPaste ${pasteLines([cure.fix], format)[0]!}` };
		Object.assign(problem, cause ? { cause } : { ...fallback, ...cure, ...pasting });
	}
	return problems;
}

type Outcome = Attempt & { action?: CheckedAction; problem?: Problem };

/** Returns what has worked in a block and what's a problem. Expected failures are neither. */
function outcomesOf({ actions, broken, mayFail, line }: ReportedBlock): Outcome[] {
	const isSaid = mayFail || actions.some(({ reason }) => reason === 'stuck');
	const unsaid = new Set(isSaid ? [] : broken);
	const ofActions = actions.flatMap((action): Outcome[] => {
		const { status, isSetup, reason, notes } = action;
		const machine = action.ranOn ?? action.machine;
		const text = action.type === 'file' ? action.name : action.text;
		if (action.remark) return [];
		if (status !== 'failed') return [{ machine, text, output: action.output }];
		if (mayFail && !isSetup) return [];
		// If the command has waited for a service, the service's error says more than the progress display.
		const service = PROGRESS.test(action.output) ? broken.find(({ name }) => wordsOf(text).includes(name)) : undefined;
		if (service) unsaid.delete(service);
		const output = service?.error ?? action.output;
		const why = action.problem ?? (reason ? REASONS[reason] : `exit code ${action.code}`);
		const end = output.split('\n').filter((one) => one && !PROGRESS.test(one));
		const message = [`${actionText(action)} fails (${why})`, ...end.slice(-MAX_OUTPUT_LINES), ...notes].join('\n');
		const problem: Problem = { kind: isSetup ? 'setup' : 'command', line: action.line, message };
		return [{ machine, text, output: reason === 'off' ? `${machine} is not running` : output, action, problem }];
	});
	return [
		...ofActions,
		...[...unsaid].map(({ name, error }): Outcome => ({
			machine: '',
			text: actions.find(({ text }) => creates(text, { kind: 'service', name }))?.text ?? name,
			output: error,
			problem: { kind: 'service', line, message: `the service ${name} doesn't run: ${error}` }
		}))
	];
}
