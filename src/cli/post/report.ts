// Builds the report of `swarmlab post check`, which is also its JSON output.
import { postHints } from '../../languages/en/post-hints.ts';
import { planPost } from '../../post/plan.ts';
import type { PostPlan } from '../../post/post-types.ts';
import { InputError } from '../../site/input-error.ts';
import { actionText, brief } from './action-text.ts';
import { Causes } from './causes.ts';
import { checkSeries, type CheckedPost } from './check.ts';
import { curesFor, type Cure } from './cures.ts';
import { guessesIn, misnamedFiles, unusedIn, type Unused } from './guesses.ts';
import { missingErrorsIn, waitBefore, WAITS, type Warning } from './missing-errors.ts';
import { outcomesOf, reportBlocks, type Problem } from './outcomes.ts';
import { outlineOf, type Outline, type ReportedBlock, type Suggestion } from './outline.ts';
import { pasteLines, type PostFormat } from './paste-lines.ts';
import { isPage, readPost } from './read-post.ts';
import { askForMachine, withDoubts } from './stops.ts';
import { failureKey, missingKey, CureTrials } from './trials.ts';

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
	/** Errors in the post that don't happen, and stops on a guessed machine. A warning doesn't affect the exit code. */
	warnings: Warning[];
}

const MAX_ACTIONS = 2000;
const DEPLOYS = /docker (?:service create|stack deploy) |^services:/m;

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
	const plan = withDoubts(planPost(post.parts, previous?.plan.cluster, series !== undefined), post.parts);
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
	const all = checkSeries(pages.map(({ plan }) => plan));
	const trials = new CureTrials(pages, all);
	return all.map((checked, n) => {
		const page = pages[n]!;
		const { file, parts, plan, lacksTag, markdown, continues, series } = page;
		const blocks = reportBlocks(parts, checked, markdown !== undefined);
		const { isFormed, machines } = plan.cluster;
		const outline = { ...outlineOf(parts, blocks, markdown), machines, isInSeries: series !== undefined };
		const format = markdown ? 'markdown' : 'html';
		const problems = problemsOf(page, n, format, outline, { causes, trials });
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
			problems,
			warnings: [...warningsOf(reportBlocks(parts, checked, true), n, format, outline, trials), ...guessedStops(blocks)]
		};
	});
}

/** @param n the page's index in its series */
function problemsOf(
	{ file, parts, plan }: Page,
	n: number,
	format: PostFormat,
	outline: Outline,
	{ causes, trials }: { causes: Causes; trials: CureTrials }
): Problem[] {
	const outcomes = outline.sections.flatMap((section, block) =>
		outcomesOf(section.block).map((one) => ({ ...one, section, key: failureKey(n, block, one) }))
	);
	const problems = [
		...plan.problems.map(({ part, kind, hint }): Problem => ({
			kind: 'hint',
			line: parts[part]?.line,
			message: postHints[kind](brief(hint))
		})),
		...misnamedFiles(outline),
		...outcomes.flatMap(({ problem }) => problem ?? [])
	].sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
	for (const { problem, section, key, action, ...attempt } of outcomes) {
		if (!problem) {
			causes.successes.push(attempt);
			continue;
		}
		const self = { file, line: problem.line, index: problems.indexOf(problem) };
		const cause = causes.addFailure(attempt, self, trials.curedWith(key));
		if (cause) problem.cause = cause;
		else {
			const cures = curesFor({ ...attempt, action, section, outline, successes: causes.successes });
			const cure = cures.find((one) => !(one.fix ?? one.edit) || trials.cures(one, { key, self, page: n, outline }));
			Object.assign(problem, cure && adviceOf(cure, format));
		}
	}
	return problems;
}

/**
 * @param numbered the page's blocks with a line for each command, which a built page's blocks don't have
 * @param page the page's index in its series
 */
function warningsOf(
	numbered: readonly ReportedBlock[],
	page: number,
	format: PostFormat,
	outline: Outline,
	trials: CureTrials
): Warning[] {
	return outline.sections.flatMap((section, block) =>
		missingErrorsIn(section.block).map((missing): Warning => {
			const { action, message } = missing;
			const warning = { line: action.line, message };
			const key = missingKey(page, block, missing);
			if (!trials.isMissing(key))
				return { ...warning, advice: 'It fails once you follow the advice for the earlier blocks.' };
			const { line = 0, actions } = numbered[block]!;
			const row = (actions[section.block.actions.indexOf(action)]!.line ?? line) - line;
			for (const seconds of WAITS) {
				const cure = waitBefore(action, section, row, seconds);
				const helps = trials.bringsError(cure, { key, page, outline });
				if (helps) return { ...warning, ...adviceOf(cure, format) };
				if (helps === undefined) return { ...warning, advice: 'Fix the rest first, and check again.' };
			}
			const advice =
				"Waiting doesn't cure this. Check that your blocks cause the error, and run on the right machines.";
			return { ...warning, advice };
		})
	);
}

function guessedStops(blocks: readonly ReportedBlock[]): Warning[] {
	return blocks
		.flatMap(({ actions }) => actions)
		.filter(({ doubt, remark }) => doubt && !doubt.isElsewhere && !remark)
		.map((action) => ({
			line: action.line,
			message: `${actionText(action)} may be meant for another machine`,
			advice: askForMachine(action.machine),
			isGuess: true
		}));
}

function adviceOf(
	{ advice, fix, edit, isMadeUp }: Cure,
	format: PostFormat
): Pick<Cure, 'advice' | 'fix' | 'isMadeUp'> {
	if (!fix) return { advice };
	if (isMadeUp) return { advice, fix, isMadeUp };
	const text = `${advice}\nPaste ${pasteLines([fix], format)[0]!}`;
	// A script can't make the edit, and the hint alone wouldn't help.
	return edit ? { advice: text } : { advice: text, fix };
}
