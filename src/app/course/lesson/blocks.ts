import type { Component, Snippet } from 'svelte';
import { pageLanguageOf } from '../../../core/locale/languages.ts';
import type { Block, BlockOf, Lesson, Step } from '../../../core/lesson/lesson-types.ts';
import type { CommandView } from '../../../core/view/cluster.ts';
import type { Lazy } from '../../ui/loading/lazy.svelte.ts';
import { EXPERIMENT, FILE_CARDS, LESSON_EXTRAS, QUIZ, SIMULATION } from './lazy.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { FAULT_WORDS } from './commands/fault-name.ts';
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
	/**
	 * Given if the block was finished before the learner's last action. If it's still finished, it takes one line, which
	 * calls this. A block tells that it's finished with `data-done` on its outermost element.
	 */
	onopen?: (() => void) | undefined;
	/** Renders another block of the same step. */
	placedBlock?: Snippet<[block: Block, index: number]>;
}

type BlockComponent<Type extends Block['type']> = Component<BlockProps<Type>>;

interface LazyBlockComponent<Type extends Block['type']> {
	module: Lazy<object>;
	getComponent: () => BlockComponent<Type> | undefined;
}

/**
 * The component for each block type, either imported directly or loaded lazily. Types without a component, such as
 * goals and hints, are rendered separately below the step's text.
 */
const COMPONENTS: { readonly [Type in Block['type']]: BlockComponent<Type> | LazyBlockComponent<Type> | undefined } = {
	html: Text,
	command: Command,
	output: { module: LESSON_EXTRAS, getComponent: () => LESSON_EXTRAS.current?.Output },
	check: undefined,
	predict: { module: LESSON_EXTRAS, getComponent: () => LESSON_EXTRAS.current?.Predict },
	fault: Fault,
	hint: undefined,
	note: Text,
	remember: undefined,
	figure: { module: LESSON_EXTRAS, getComponent: () => LESSON_EXTRAS.current?.Figure },
	experiment: { module: EXPERIMENT, getComponent: () => EXPERIMENT.current?.default },
	simulation: { module: SIMULATION, getComponent: () => SIMULATION.current?.Simulation },
	quiz: { module: QUIZ, getComponent: () => QUIZ.current?.default },
	checklist: { module: FILE_CARDS, getComponent: () => FILE_CARDS.current?.Checklist },
	turn: { module: FILE_CARDS, getComponent: () => FILE_CARDS.current?.Turn },
	download: { module: FILE_CARDS, getComponent: () => FILE_CARDS.current?.Download },
	file: { module: FILE_CARDS, getComponent: () => FILE_CARDS.current?.File },
	change: { module: FILE_CARDS, getComponent: () => FILE_CARDS.current?.File }
};

/** Returns the component for a block, or undefined if there is none or it's still loading. */
export function componentOf({ type }: Block): BlockComponent<Block['type']> | undefined {
	const entry = COMPONENTS[type];
	return (entry && 'getComponent' in entry ? entry.getComponent() : entry) as BlockComponent<Block['type']> | undefined;
}

/** Returns the lazy modules needed to render the given steps. */
export const lazyModulesFor = (steps: readonly Step[], language: Lesson['language']): Lazy<object>[] =>
	steps.flatMap(({ blocks }) =>
		blocks.flatMap(({ type }): Lazy<object>[] => {
			if (type === 'fault') return [FAULT_WORDS[pageLanguageOf(language)]];
			const entry = COMPONENTS[type];
			return entry && 'getComponent' in entry ? [entry.module] : [];
		})
	);
