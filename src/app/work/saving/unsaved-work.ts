import type { PageStorage } from '../../storage/storage.ts';
import type { SavedWorld, WorldStore } from '../../storage/world-store.ts';

/** What will be lost when the page is closed, because the browser's storage didn't take it. */
export interface UnsavedWork {
	why: 'full' | 'forbidden';
	/** The sessions that need a recording, most recently used first. */
	worlds: SavedWorld[];
	/** True if there are ticks, answers or attempts, which need a progress file. */
	hasProgress: boolean;
	/** True if the fire drill's stack file is unsaved. */
	hasStack: boolean;
}

/** Matches the page's own bookkeeping, which nobody misses, and the names that the class page warns about itself. */
const UNREPORTED = /^(version$|lesson$|(no-)?copy$|live-|risk\.|told\.|class-names$)/;

/** Returns undefined if everything that the learner has done or chosen is stored. */
export function unsavedWork(storage: PageStorage, store: WorldStore): UnsavedWork | undefined {
	const keys = storage.unsavedKeys().filter((key) => !UNREPORTED.test(key));
	const why = storage.refusal;
	if (!why || keys.length === 0) return undefined;
	const ids = keys.map((key) => /^(?:world|recording|desk)\.(.*)/.exec(key)?.[1]);
	const worlds = store.all().filter(({ id }) => ids.includes(id));
	return {
		why,
		// Autoplay can recreate the machines of earlier lessons from the progress file.
		worlds: worlds.filter(({ lesson, isProject }, i) => i === 0 || lesson === '' || isProject),
		hasProgress: keys.some((key) => /^(progress|attempts)\./.test(key)),
		hasStack: keys.includes('drill')
	};
}
