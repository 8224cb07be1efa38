import { faultOf, solutionOf, type Action, type Block, type Step } from '../../../core/lesson/lesson-types.ts';
import { readingMs } from './pace.ts';

/** One thing that Watch does. `block` is the index of the block that it's about, or `HEADING`. */
export type Cue = { block: number } & (
	| { type: 'read' | 'ask'; ms: number }
	/**
	 * `actions` has a command, fault or file change, and the waits that follow it. `ms` is the time for the result, by
	 * default enough to look at the output.
	 */
	| { type: 'act'; actions: Action[]; ms?: number; hasNoCard?: boolean }
	| { type: 'measure' }
);

/** Stands for a step's heading, together with the lesson's introduction. */
export const HEADING = -1;
/** The time to think about a question, or to look at a picture, in real ms. */
const THINKING_MS = 4000;

/**
 * Returns the cues of a step: its text in order, with each action of its solution at the card that shows it.
 * @param intro the HTML between the heading and the first block
 */
export function planOf(step: Step, intro = ''): Cue[] {
	const cues: Cue[] = [{ type: 'read', block: HEADING, ms: readingMs(`${step.title} ${intro}`) }];
	// Watch doesn't go back in time, so the text for learners who have stays hidden.
	const end = step.gates?.find(({ awaited }) => awaited.type === 'branch')?.from;
	const blocks = step.blocks.slice(0, end);
	const left = [...solutionOf(step)];
	const play = (count: number, block: number): void => {
		for (const action of left.splice(0, count)) {
			const last = cues.at(-1)!;
			if (action.type === 'wait' && last.type === 'act') last.actions.push(action);
			else cues.push({ type: 'act', block, actions: [action], hasNoCard: !blocks.some((card) => shows(card, action)) });
		}
	};
	/** Counts the actions before the next one that has a card at `from` or later. */
	const countUnshown = (from: number): number => {
		const at = left.findIndex((action) => blocks.slice(from).some((block) => shows(block, action)));
		return at < 0 ? left.length : at;
	};
	for (const [index, block] of blocks.entries()) {
		if (block.type === 'command' || block.type === 'fault' || block.type === 'change') {
			const at = left.findIndex((action) => shows(block, action));
			// If the solution doesn't have the card's command, it has another one in its place.
			play(at < 0 ? countUnshown(index) : at + 1, index);
			while (left[0]?.type === 'wait') play(1, index);
		} else cues.push(...cuesOf(block, index));
	}
	play(left.length, cues.at(-1)!.block);
	return cues;
}

function shows(block: Block, action: Action): boolean {
	if (block.type === 'fault') return block.text === faultOf(action);
	if (block.type === 'change')
		return action.type === 'change' && action.machine === block.change.machine && action.path === block.change.path;
	if (block.type !== 'command' || action.type !== 'command') return false;
	return action.node === block.command.node && action.text === block.command.text;
}

function cuesOf(block: Block, index: number): Cue[] {
	const read = (html: string, extraMs = 0): Cue => ({ type: 'read', block: index, ms: readingMs(html) + extraMs });
	switch (block.type) {
		case 'html':
		case 'note':
		case 'turn':
		case 'checklist':
		case 'download':
			return [read(block.html)];
		case 'predict':
		case 'quiz': {
			const text = [block.ask, ...block.choices.map(({ html }) => html)].join(' ');
			return [{ type: 'ask', block: index, ms: readingMs(text) + THINKING_MS }];
		}
		case 'figure':
			return [read(block.caption, THINKING_MS)];
		case 'simulation':
			return [read('', 3 * THINKING_MS)];
		case 'output':
		case 'file':
			return [read('', THINKING_MS / 2)];
		case 'experiment':
			return [{ type: 'measure', block: index }, read(block.caption, THINKING_MS)];
		default:
			return [];
	}
}
