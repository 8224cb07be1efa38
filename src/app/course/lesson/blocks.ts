import type { Component, Snippet } from 'svelte';
import type { Block, BlockOf, Step } from '../../../core/lesson/lesson-types.ts';
import type { CommandView } from '../../../core/view/cluster.ts';
import type { Lazy } from '../../ui/loading/lazy.svelte.ts';
import { EXPERIMENT, FILE_CARDS, LESSON_EXTRAS, QUIZ, SIMULATION } from './parts.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import Command from './blocks/Command.svelte';
import Fault from './blocks/Fault.svelte';
import Text from './blocks/Text.svelte';

/** The props passed to every block component. */
export interface BlockProps<Type extends Block['type']> {
	session: Session;
	step: Step;
	block: BlockOf<Type>;
	/** Uniquely identifies the block within the lesson. */
	id: string;
	/** The virtual time at which the learner entered the step. */
	since: number;
	/** The latest run of the block's command, if any. */
	run: CommandView | undefined;
	/** Renders another block of the same step. */
	placedBlock?: Snippet<[block: Block, index: number]>;
}

type Look<Type extends Block['type']> = Component<BlockProps<Type>>;

interface LateLook<Type extends Block['type']> {
	part: Lazy<object>;
	late: () => Look<Type> | undefined;
}

/**
 * The component for each block type, either imported directly or loaded lazily. Types without a component, such as
 * goals and hints, are rendered separately below the step's text.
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

/** Returns the component for a block, or undefined if there is none or it's still loading. */
export function lookOf({ type }: Block): Look<Block['type']> | undefined {
	const look = LOOKS[type];
	return (look && 'late' in look ? look.late() : look) as Look<Block['type']> | undefined;
}

/** Returns the lazy modules needed to render the given steps. */
export const partsFor = (steps: readonly Step[]): Lazy<object>[] =>
	steps.flatMap(({ blocks }) =>
		blocks.flatMap(({ type }) => {
			const look = LOOKS[type];
			return look && 'late' in look ? [look.part] : [];
		})
	);
