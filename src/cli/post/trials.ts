// Replays a post with a cure, to find out whether it helps.
import { planPost } from '../../post/plan.ts';
import type { PostPart, PostPlan } from '../../post/post-types.ts';
import type { Cause } from './causes.ts';
import { checkSeries, type CheckedPost } from './check.ts';
import type { Cure } from './cures.ts';
import { missingErrorsIn, type MissingError } from './missing-errors.ts';
import { outcomesOf, reportBlocks, type Outcome } from './outcomes.ts';
import type { Outline } from './outline.ts';
import { withDoubts } from './stops.ts';

interface Source {
	parts: readonly PostPart[];
	series: string | undefined;
}

/** The keys of a replay's failures, and of its commands that should fail. */
type State = Record<'failures' | 'missing', Set<string>>;

interface Target {
	key: string;
	self: Cause;
	/** The index of the problem's page in its series. */
	page: number;
	outline: Outline;
}

/** How often a series is replayed. Later problems get their hints in the next check. */
const MAX_TRIALS = 20;

/** Identifies a failure across replays, by its page, its block and its command. */
export const failureKey = (page: number, block: number, { text, problem }: Outcome): string =>
	`${page}/${block} ${problem?.kind === 'setup' ? 'setup ' : ''}${text}`;

/** Like `failureKey`, for a command that should fail. */
export const missingKey = (page: number, block: number, { action }: MissingError): string =>
	`${page}/${block} ${action.text}`;

const blockOf = (key: string): string => key.slice(0, key.indexOf(' '));

/** Keeps each cure that has helped, so that later ones are tried with it, as the author will paste them. */
export class CureTrials {
	private state: State;
	private readonly cured = new Map<string, Cause>();
	private left = MAX_TRIALS;

	constructor(
		private pages: readonly Source[],
		checked: readonly CheckedPost[]
	) {
		this.state = stateOf(pages, checked);
	}

	/** Returns the problem whose cure has also removed this failure, if any. */
	curedWith(key: string): Cause | undefined {
		return this.cured.get(key);
	}

	/** Returns true if a command that should fail still succeeds, with the cures so far. */
	isMissing(key: string): boolean {
		return this.state.missing.has(key);
	}

	/** Returns true if the cure removes the failure, and makes nothing fail that has worked. */
	cures(cure: Cure, { key, self, page, outline }: Target): boolean {
		const trial = this.replay(cure, page, outline);
		if (!trial) return false;
		const [before, after] = [this.state.failures, trial.state.failures];
		const troubled = new Set([...before].map(blockOf));
		// Another block that had failed may now get further, and fail at a later command.
		const isWorse = [...after].some(
			(one) => !before.has(one) && (blockOf(one) === blockOf(key) || !troubled.has(blockOf(one)))
		);
		if (after.has(key) || isWorse) return false;
		// The author won't paste a made-up file, so no other cure may rely on it.
		if (cure.isMadeUp) return true;
		for (const one of before) if (!after.has(one) && one !== key) this.cured.set(one, self);
		({ pages: this.pages, state: this.state } = trial);
		return true;
	}

	/**
	 * Returns true if the cure makes the command fail as the post says, and causes no problem. Returns undefined if no
	 * replay is left.
	 */
	bringsError(cure: Cure, { key, page, outline }: Omit<Target, 'self'>): boolean | undefined {
		if (this.left <= 0) return undefined;
		const trial = this.replay(cure, page, outline);
		if (!trial) return false;
		const { failures, missing } = trial.state;
		if (missing.has(key) || [...failures].some((one) => !this.state.failures.has(one))) return false;
		({ pages: this.pages, state: this.state } = trial);
		return true;
	}

	/** Returns undefined if no replay is left, or if the cure is a hint that the post can't take. */
	private replay(cure: Cure, page: number, outline: Outline): { pages: Source[]; state: State } | undefined {
		if (this.left-- <= 0) return undefined;
		const pages = this.pages.map((one, n) =>
			n === page ? { ...one, parts: withCure(one.parts, cure, outline) } : one
		);
		const plans = planSeries(pages);
		const hintProblems = (all: readonly PostPlan[]): number => all[page]!.problems.length;
		if (hintProblems(plans) > hintProblems(planSeries(this.pages))) return undefined;
		return { pages, state: stateOf(pages, checkSeries(plans)) };
	}
}

function withCure(parts: readonly PostPart[], { fix, edit }: Cure, { sections }: Outline): PostPart[] {
	const hinted = fix ? sections.findIndex(({ start }) => start === fix.line) : -1;
	const edited = edit ? sections.indexOf(edit.section) : -1;
	let block = -1;
	return parts.flatMap((part): PostPart[] => {
		if (part.type !== 'code') return [part];
		block++;
		const code = block === edited ? { ...part, text: part.text.replace(edit!.from, () => edit!.to) } : part;
		return block === hinted ? [{ type: 'hint', text: fix!.hint }, code] : [code];
	});
}

function planSeries(pages: readonly Source[]): PostPlan[] {
	const plans: PostPlan[] = [];
	for (const { parts, series } of pages) {
		const earlier = plans.findLast(({ blocks }) => blocks.length > 0)?.cluster;
		plans.push(withDoubts(planPost(parts, earlier, series !== undefined), parts));
	}
	return plans;
}

function stateOf(pages: readonly Source[], checked: readonly CheckedPost[]): State {
	const state: State = { failures: new Set(), missing: new Set() };
	for (const [page, { parts }] of pages.entries())
		for (const [i, block] of reportBlocks(parts, checked[page]!, false).entries()) {
			for (const one of outcomesOf(block)) if (one.problem) state.failures.add(failureKey(page, i, one));
			for (const one of missingErrorsIn(block)) state.missing.add(missingKey(page, i, one));
		}
	return state;
}
