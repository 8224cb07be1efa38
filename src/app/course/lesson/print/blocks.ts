import type { Component } from 'svelte';
import type { Block, BlockOf, Step } from '../../../../core/lesson/lesson-types.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';
import Figure from '../blocks/Figure.svelte';
import Checklist from './blocks/Checklist.svelte';
import Command from './blocks/Command.svelte';
import Experiment from './blocks/Experiment.svelte';
import File from './blocks/File.svelte';
import Question from './blocks/Question.svelte';
import Remember from './blocks/Remember.svelte';
import Simulation from './blocks/Simulation.svelte';
import Text from './blocks/Text.svelte';

/** The props passed to every block's print component. */
interface PrintProps<Type extends Block['type']> {
	session: Session;
	step: Step;
	block: BlockOf<Type>;
	/** The output of the block's command, if it has run. */
	printed: string | undefined;
}

/** The print component for each block type, or undefined if the type isn't printed inline. */
const PRINT_COMPONENTS: { readonly [Type in Block['type']]: Component<PrintProps<Type>> | undefined } = {
	html: Text,
	command: Command,
	output: Text,
	check: undefined,
	predict: Question,
	fault: Command,
	hint: undefined,
	note: Text,
	turn: Text,
	remember: Remember,
	checklist: Checklist,
	download: Text,
	figure: Figure,
	experiment: Experiment,
	simulation: Simulation,
	quiz: Question,
	file: File,
	change: File
};

export function printComponentOf({ type }: Block): Component<PrintProps<Block['type']>> | undefined {
	return PRINT_COMPONENTS[type] as Component<PrintProps<Block['type']>> | undefined;
}
