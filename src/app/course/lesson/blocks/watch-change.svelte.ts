import { applyChange } from '../../../../core/lesson/files/apply-change.ts';
import type { FileChange } from '../../../../core/lesson/files/change.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';

/** Reactively tracks whether a file contains a change, including when the learner applies or reverts it by hand. */
export function watchChange(
	session: () => Session,
	change: () => FileChange | undefined
): { readonly isThere: boolean } {
	const watched = $state({ isThere: false });
	$effect(() => {
		const { files } = session();
		const wanted = change();
		if (!wanted) return;
		let isLatest = true;
		files.read(wanted.machine, wanted.path).then(
			(text) => {
				if (isLatest) watched.isThere = applyChange(wanted, text).is === 'there';
			},
			// Ignore read errors, which occur while the machines are starting or being replaced.
			() => {}
		);
		return () => (isLatest = false);
	});
	return watched;
}
