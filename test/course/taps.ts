// What the counts of taps in Node and in a browser share.
import type { Action, Step } from '../../src/core/lesson/lesson-types.ts';

export const TAPPED_LESSONS = ['first-swarm', 'swarm-replicas', 'swarm-mesh', 'swarm-managers'];
/** The most taps that a puzzle may need. */
export const MAX_TAPS = 40;

/** Returns a command as chips spell it: with `--detach`, which not every lesson's cards abbreviate, and a space at the end. */
export const inChips = (command: string): string =>
	`${command} `.replace(/^docker service .*/, (line) => line.replaceAll(' -d ', ' --detach '));

/** Returns the position of an action's card among a step's cards, or -1 if the learner has to write it. */
export const cardFor = ({ blocks }: Step, action: Action): number =>
	blocks
		.filter(({ type }) => type === 'command' || type === 'fault')
		.findIndex((block) =>
			block.type === 'command'
				? action.type === 'command' && block.command.node === action.node && block.command.text === action.text
				: block.type === 'fault' && action.type === 'fault' && block.text === action.text
		);
