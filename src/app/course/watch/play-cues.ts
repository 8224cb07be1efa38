import type { Action } from '../../../core/lesson/lesson-types.ts';
import { outputMs, readingMs } from './pace.ts';
import { HEADING, type Cue } from './plan.ts';

type Act = Extract<Cue, { type: 'act' }>;

/** A place at which Watch stays for a while, or until the viewer steps on. */
export interface Hold {
	kind: 'text' | 'question' | 'output' | 'moment' | 'result' | 'end';
	/** The index of the block to mark. */
	block: number;
	/** How long to stay, in real ms at normal speed. */
	ms: number;
	/** The index of the moment to show. */
	moment?: number;
}

/** The moments of the last action. */
export interface Story {
	/** Stays the same while the story grows. */
	key: string;
	kind: string;
	sentences: readonly string[];
}

/** The cluster that cues are played on, and its viewer. */
export interface Stage {
	/** Performs an action, and returns what it has printed. */
	perform(action: Action, block: number): Promise<string>;
	/** Waits for at most `ms` of virtual time, and returns true if the condition was met. */
	until(isTrue: () => boolean, ms: number): Promise<boolean>;
	hold(hold: Hold): Promise<void>;
	/** Returns true if the swarm is doing work that will finish on its own. */
	isUnderWay(): boolean;
	story(): Story | undefined;
}

/** The text that cues are about. */
export interface Script {
	/** How long the goals may take, in virtual ms. */
	readonly withinMs: number;
	isDone(): boolean;
	/** Returns false while a block is hidden because it would give a result away. */
	isShown(block: number): boolean;
	/** Closes a question that the viewer hasn't answered. */
	pass(block: number): void;
	/** Returns the HTML that explains a question's result, or undefined until the result is known. */
	resultOf(block: number): string | undefined;
	/** Runs an experiment to its end. */
	measure(block: number): Promise<void>;
}

/** How long the swarm may go on working after a step's goals, before Watch continues anyway. In virtual ms. */
const SETTLE_MS = 15_000;
/** How long a hidden block or a question's result may take, beyond the time for the goals. In virtual ms. */
const REVEAL_MS = 30_000;
/** How long a goal may take to notice an action, in virtual ms. */
const REACTION_MS = 2000;
/** The time to find a moment's subject in the diagram, in real ms. */
const LOOKING_MS = 800;

/** Plays a step's cues, and returns true if its goals were reached. */
export async function playCues(cues: readonly Cue[], script: Script, stage: Stage): Promise<boolean> {
	const queue = [...cues];
	const questions = new Set<number>();
	/** The key of the story that the step began with, and the kinds of story that it has told. */
	const told = new Set([stage.story()?.key]);
	const finish = (): Promise<boolean> => stage.until(() => script.isDone(), script.withinMs);

	async function showMoments(block: number): Promise<void> {
		const story = stage.story();
		if (!story || told.has(story.key) || told.has(story.kind)) return;
		told.add(story.kind);
		for (const [moment, sentence] of story.sentences.entries())
			await stage.hold({ kind: 'moment', block, moment, ms: readingMs(sentence) + LOOKING_MS });
	}

	async function showResults(): Promise<void> {
		for (const block of questions) {
			const result = script.resultOf(block);
			if (result === undefined) continue;
			questions.delete(block);
			await stage.hold({ kind: 'result', block, ms: readingMs(result) });
		}
	}

	const nextAct = (): Act | undefined => queue.find((cue) => cue.type === 'act');

	/** Waits for a hidden block. If the next action has no card, the block may be waiting for it, so give up early. */
	async function reveal(block: number): Promise<boolean> {
		const isShown = (): boolean => script.isShown(block);
		if (!nextAct()?.hasNoCard) return stage.until(isShown, script.withinMs + REVEAL_MS);
		await stage.until(() => isShown() || !stage.isUnderWay(), script.withinMs);
		return stage.until(isShown, REACTION_MS);
	}

	async function act(cue: Act, block: number): Promise<void> {
		queue.splice(queue.indexOf(cue), 1);
		const [first, ...waits] = cue.actions as [Action, ...Action[]];
		const printed = await stage.perform(first, block);
		// Only wait where the solution does, or where a learner would have to: a command may be meant to see unfinished work.
		const isLast = !nextAct() && !queue.some((later) => later.type === 'ask' && script.isShown(later.block));
		const [next] = queue;
		// The text below a fault says what to look for, so it comes before the wait.
		if (first.type === 'fault' && (isLast || waits.length > 0) && next?.type === 'read' && script.isShown(next.block)) {
			queue.shift();
			await stage.hold({ kind: 'text', block: next.block, ms: next.ms });
		}
		for (const wait of waits) await stage.perform(wait, block);
		if (isLast) {
			await finish();
			await stage.until(() => !stage.isUnderWay(), SETTLE_MS);
		} else await reveal(queue[0]!.block);
		if (first.type === 'wait') return;
		await stage.hold({ kind: 'output', block, ms: cue.ms ?? outputMs(printed) });
		if (isLast || !stage.isUnderWay()) await showMoments(block);
	}

	let marked = HEADING;
	for (let cue = queue[0]; cue; cue = queue[0]) {
		const { block } = cue;
		const isShown = await reveal(block);
		await showResults();
		if (isShown) marked = block;
		const needed = nextAct();
		if (needed && (needed === cue || (!isShown && needed.hasNoCard))) {
			await act(needed, marked);
			continue;
		}
		queue.shift();
		if (!isShown || cue.type === 'act') continue;
		if (cue.type === 'measure') await script.measure(block);
		else await stage.hold({ kind: cue.type === 'ask' ? 'question' : 'text', block, ms: cue.ms });
		if (cue.type !== 'ask') continue;
		script.pass(block);
		questions.add(block);
	}
	const isDone = await finish();
	await stage.until(() => [...questions].every((block) => script.resultOf(block) !== undefined), REVEAL_MS);
	await showResults();
	return isDone;
}
