import type { Component, Snippet } from 'svelte';
import type { Block, BlockOf, Step } from '../../../core/lesson/lesson-types.ts';
import type { CommandView } from '../../../core/view/cluster.ts';
import type { Lazy } from '../../ui/loading/lazy.svelte.ts';
import { EXPERIMENT, FILE_CARDS, LESSON_EXTRAS, QUIZ, SIMULATION } from './parts.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import Command from './blocks/Command.svelte';
import Fault from './blocks/Fault.svelte';
import Text from './blocks/Text.svelte';

/** What a block is given. */
export interface BlockProps<Type extends Block['type']> {
	session: Session;
	step: Step;
	block: BlockOf<Type>;
	/** Names it among all blocks of the lesson. */
	id: string;
	/** When the step was entered. */
	since: number;
	/** The latest run of its command. */
	run: CommandView | undefined;
	/** Draws another block of the step. */
	placedBlock?: Snippet<[block: Block, index: number]>;
}

type Look<Type extends Block['type']> = Component<BlockProps<Type>>;

interface LateLook<Type extends Block['type']> {
	part: Lazy<object>;
	late: () => Look<Type> | undefined;
}

/**
 * How each type of block looks, or where that comes from when it's needed. undefined: the step shows it below its text. What
 * the parser has to know about blocks is in core/lesson/parse/blocks.ts, and paper/papers.ts prints them.
 */
const LOOKS: { readonly [Type in Block['type']]: Look<Type> | LateLook<Type> | undefined } = {
	html: Text,
	command: Command,
	output: { part: LESSON_EXTRAS, late: () => LESSON_EXTRAS.now?.Output },
	check: undefined,
	predict: { part: LESSON_EXTRAS, late: () => LESSON_EXTRAS.now?.Predict },
	fault: Fault,
	hint: undefined,
	note: Text,
	remember: undefined,
	figure: { part: LESSON_EXTRAS, late: () => LESSON_EXTRAS.now?.Figure },
	experiment: { part: EXPERIMENT, late: () => EXPERIMENT.now?.default },
	simulation: { part: SIMULATION, late: () => SIMULATION.now?.Simulation },
	quiz: { part: QUIZ, late: () => QUIZ.now?.default },
	checklist: { part: FILE_CARDS, late: () => FILE_CARDS.now?.Checklist },
	turn: { part: FILE_CARDS, late: () => FILE_CARDS.now?.Turn },
	download: { part: FILE_CARDS, late: () => FILE_CARDS.now?.Download },
	file: { part: FILE_CARDS, late: () => FILE_CARDS.now?.File },
	change: { part: FILE_CARDS, late: () => FILE_CARDS.now?.File }
};

/** The component that shows a block in its step. undefined: none does, or it's still being loaded. */
export function lookOf({ type }: Block): Look<Block['type']> | undefined {
	const look = LOOKS[type];
	return (look && 'late' in look ? look.late() : look) as Look<Block['type']> | undefined;
}

/** What has to be loaded before all of these steps can be shown. */
export const partsFor = (steps: readonly Step[]): Lazy<object>[] =>
	steps.flatMap(({ blocks }) =>
		blocks.flatMap(({ type }) => {
			const look = LOOKS[type];
			return look && 'late' in look ? [look.part] : [];
		})
	);
