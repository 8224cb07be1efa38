import { readPractice } from '../../storage/progress/practice-log.ts';
import type { WorldStore } from '../../storage/world-store.ts';
import { readUiState } from './ui-state.ts';

/** Returns the IDs of the steps in which the learner has opened a hint. */
export function hintedSteps(lesson: string, worlds: WorldStore): string[] {
	const { hinted } = readPractice(lesson);
	if (hinted) return hinted;
	// Fall back to the saved session, where older versions of Swarmlab recorded the use of hints.
	const world = worlds.of(lesson).find(({ isShared }) => !isShared);
	return Object.keys(readUiState(world && worlds.uiState(world.id)).notes?.hints ?? {});
}
