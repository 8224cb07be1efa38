// A parsed figure is plain data, and has all that it needs to be played. Its words are text, never HTML.
import type { EraId } from '../../era/era.ts';
import type { ClusterShape } from '../../world/cluster-shape.ts';
import type { Action, DiagramName, Lesson, Showable } from '../lesson-types.ts';

export interface Position {
	/** What expressions compare the control with. */
	name: string | number;
	label: string;
	/** What takes the place of `{{control}}`. */
	text: string;
}

/** A control that changes a value in the commands. */
export interface Dial {
	kind: 'switch' | 'slider';
	name: string;
	label: string;
	positions: Position[];
	/** Index of the position that it begins with. */
	start: number;
}

/** A control that goes on where the figure has ended. */
export interface Button {
	kind: 'button';
	name: string;
	label: string;
	/** Its lines as they're written. */
	text: string;
}

export type Control = Dial | Button;

/** The index of each dial's position, by its name. */
export type Setting = Readonly<Record<string, number>>;

/** `line` is the one in the Markdown file. */
export type FigureAction = Action & { line: number };

/** What happens with one setting. */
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
	/** From the lesson's folder. */
	supplies?: Pick<ClusterShape, 'images' | 'files'>;
	controls: Control[];
	/** The lines as they're written. */
	setup: string;
	play: string;
	/** In the order of `settingsOf`. */
	scripts: Script[];
	/** Virtual seconds for each real one. */
	speed?: number;
	/** The first whose `when` is true applies. In `say`, texts and expressions take turns, beginning with a text. */
	results: { when?: string; say: string[]; line: number }[];
	goal?: { say: string; that: string };
	claims: { when?: string; that: string; line: number }[];
	line: number;
}

export interface RunMistake {
	line: number;
	problem: string;
	/** The expression that's false. */
	that?: string;
}

/** How a run has ended, for the reader. */
export interface Outcome {
	/** '' if the figure has none. */
	result: string;
	/** undefined without a goal. */
	isReached: boolean | undefined;
	/** From the worker, for authors who have no `lesson test`. */
	mistakes?: RunMistake[];
}

export const figuresOf = ({ steps }: Pick<Lesson, 'steps'>): Figure[] =>
	steps.flatMap(({ blocks }) => blocks.flatMap((block) => (block.type === 'simulation' ? [block.figure] : [])));
