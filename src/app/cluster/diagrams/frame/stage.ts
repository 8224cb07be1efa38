import { getContext, setContext, type Snippet } from 'svelte';

/** A diagram panel whose height doesn't depend on its content, so that drawings should grow to fill it. */
export interface Stage {
	/** Draws the cluster's machines, for a diagram that has nothing of its own to show. */
	machines: Snippet;
}

const STAGE = Symbol();

/** Puts the diagrams inside the current component on a stage. Must be called during component initialisation. */
export function provideStage(stage: Stage): void {
	setContext(STAGE, stage);
}

/** Returns the enclosing stage, or undefined on phones, in embeds, in figures and on paper. */
export function useStage(): Stage | undefined {
	return getContext<Stage | undefined>(STAGE);
}
