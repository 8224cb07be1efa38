// What the rows need from their page to be played with. Films, figures and printouts don't provide it.
import { getContext, setContext } from 'svelte';
import type { GoalShape } from '../../../../core/lesson/lesson-types.ts';
import type { Move } from '../../../../core/view/move.ts';
import type { Tone } from '../layout/labels.ts';

/** What a move would type, and where. `obstacle` says why it can't be typed now. */
export interface Preview {
	command: string;
	machine?: string | undefined;
	obstacle?: string;
}

/**
 * A choice of a prediction, or what the simulation says about it. `isRight` is undefined until it has decided.
 * Several choices can be right, but only what has happened has a tick.
 */
export type Pointer =
	| { is: 'choice'; index: number; label: string; name: string }
	| { is: 'words'; wordings: string[]; tone: Tone; isGuess: boolean; isRight: boolean | undefined; hasTick: boolean };

export interface DrawnShape extends GoalShape {
	present: number;
}

/** What a lesson's step puts beside the rows. */
export interface Margin {
	heading: string;
	/** Alternatives for a narrow margin, longest first. */
	shorter?: readonly string[];
	/** The task that the reasons are about, and where it went. */
	task?: { name: string; machine: string };
	/** By machine. */
	pointers: ReadonlyMap<string, Pointer>;
	/** The replicas that can be chosen, by name. */
	replicas: ReadonlyMap<string, number>;
	shapes: readonly DrawnShape[];
}

export interface Play {
	offers(kind: Move['kind']): boolean;
	/** Undefined on a page without terminals. */
	preview?(move: Move): Preview;
	make(move: Move): void;
	/** True while slow motion plays. A control's tip would cover what travels. */
	readonly isSlow?: boolean;
	/** True if every power switch is visible at rest. */
	readonly showsSwitches?: boolean;
	/** True if the rows fill the height on a phone too, so that they don't move when their tasks need more room. */
	readonly fillsHeight?: boolean;
	/** The number of visitors that a port gets in a second. */
	visitorsAt?(port: number): number;
	/** Set throughout a step that has anything for the margin, so that the rows keep their width. */
	readonly margin?: Margin | undefined;
	/** True if nothing goes into the margin until the learner has chosen a replica. A phone doesn't keep it free till then. */
	readonly isMarginDeferred?: boolean;
	choose?(index: number): void;
}

const PLAY = Symbol();

/** Makes the rows inside the current component playable. Must be called during component initialisation. */
export const providePlay = (play: Play | undefined): void => void setContext(PLAY, play);
export const usePlay = (): Play | undefined => getContext<Play | undefined>(PLAY);
