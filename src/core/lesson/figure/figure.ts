// Types for parsed figures. A figure is plain, self-contained data, and its strings are plain text, never HTML.
import type { EraId } from '../../era/era.ts';
import type { ClusterShape } from '../../world/cluster-shape.ts';
import type { Action, DiagramName, Lesson, Showable } from '../lesson-types.ts';

export interface Position {
	/** The value that CEL expressions see while this option is selected. */
	name: string | number;
	label: string;
	/** The text that replaces `{{control}}` in commands. */
	text: string;
}

/** A switch or slider that changes a value in the figure's commands. */
export interface ValueControl {
	kind: 'switch' | 'slider';
	name: string;
	label: string;
	positions: Position[];
	/** Index of the initial position. */
	start: number;
}

/** A button that runs more commands after the figure has played. */
export interface Button {
	kind: 'button';
	name: string;
	label: string;
	/** The source text of the button's commands. */
	text: string;
}

export type Control = ValueControl | Button;

/** The selected position index of each switch and slider, by control name. */
export type Setting = Readonly<Record<string, number>>;

/** An action with its line number in the Markdown file. */
export type FigureAction = Action & { line: number };

/** The cluster and the actions for one setting of a figure's controls. */
export interface Script {
	cluster: ClusterShape;
	setup: FigureAction[];
	play: FigureAction[];
	buttons: Record<string, FigureAction[]>;
}

export interface Figure {
	id: string;
	caption: string;
	view: DiagramName;
	show: (Showable | 'heartbeats')[];
	era: EraId;
	seed: number;
	missingImages?: string[];
	/** Custom images and files that the figure uses. */
	supplies?: Pick<ClusterShape, 'images' | 'files'>;
	controls: Control[];
	/** The source text of the `setup` and `play` commands. */
	setup: string;
	play: string;
	/** One script for each combination of control positions, in the order of `allSettings`. */
	scripts: Script[];
	/** Playback speed, in virtual seconds per real second. */
	speed?: number;
	/**
	 * Result messages. The first message whose `when` is true is shown. In `say`, even items are text and odd items are
	 * expressions.
	 */
	results: { when?: string; say: string[]; line: number }[];
	goal?: { say: string; that: string };
	claims: { when?: string; that: string; line: number }[];
	line: number;
}

export interface RunMistake {
	line: number;
	problem: string;
	/** The expression that should have been true. */
	that?: string;
}

/** The result of playing a figure, as shown to the reader. */
export interface Outcome {
	/** The result message, or an empty string if there is none. */
	result: string;
	/** True if the figure's goal was reached. Undefined if it has no goal. */
	isReached: boolean | undefined;
	/** Errors found while playing. The worker reports them for authors who don't run `swarmlab lesson test`. */
	mistakes?: RunMistake[];
}

export const figuresOf = ({ steps }: Pick<Lesson, 'steps'>): Figure[] =>
	steps.flatMap(({ blocks }) => blocks.flatMap((block) => (block.type === 'simulation' ? [block.figure] : [])));
