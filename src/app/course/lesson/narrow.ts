import { getContext, setContext } from 'svelte';
import type { Area } from '../../work/saving/ui-state.ts';

/** What the narrow layout tells the lesson inside it. */
export interface Narrow {
	/** The pane that is in front. Of the lesson, only the bar is visible behind another pane. */
	readonly front: Area;
	readonly hasTerminal: boolean;
}

const KEY = Symbol('narrow');

export const provideNarrow = (narrow: Narrow): void => void setContext(KEY, narrow);

/** Returns undefined outside the narrow layout. */
export const useNarrow = (): Narrow | undefined => getContext(KEY);
