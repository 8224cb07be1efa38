import type { Notes } from './notes.ts';

/** Notifies the learner that a URL can't be used as a build context or as a source for ADD. */
export function noteRemoteBuild(notes: Notes): void {
	notes.show(
		"Swarmlab can't build from the real internet. Download the files on your computer, drop their folder on this terminal, and use its path."
	);
}
