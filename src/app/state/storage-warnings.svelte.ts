import { unsavedWork, type UnsavedWork } from '../work/saving/unsaved-work.ts';
import { hasSevenDayLimit } from '../storage/persist.ts';
import type { PageStorage } from '../storage/storage.ts';
import type { WorldStore } from '../storage/world-store.ts';

/** How often values that storage has refused are offered to it again, in ms. */
const RETRY_MS = 3000;

/** The file that keeps a piece of work: a session's recording, or the progress file. */
export type Backup = 'recording' | 'progress';

/** Tells the learner when work isn't saved, or when the browser may delete it. */
export class StorageWarnings {
	/** The unsaved work. Undefined if there's none, or if the learner has dismissed the warning about it. */
	unsaved = $state.raw<UnsavedWork | undefined>();
	/** The file to recommend while the note about Safari's seven days is shown. */
	expiring = $state<Backup | undefined>();
	private dismissed: string[] | undefined;
	private isScheduled = false;
	private retry: ReturnType<typeof setTimeout> | undefined;

	constructor(
		private readonly storage: PageStorage,
		private readonly worlds: WorldStore
	) {
		storage.onUnsaved(() => this.schedule());
		this.schedule();
	}

	/** Hides the warning until other work is unsaved, or until saving has worked and fails again. */
	dismiss(): void {
		this.dismissed = this.unsaved && [...(this.dismissed ?? []), ...partsOf(this.unsaved)];
		this.unsaved = undefined;
	}

	/** Shows the note about Safari's seven days, unless the learner has dismissed it for this kind of work. */
	noteExpiry(backup: Backup): void {
		// A project's recording matters more than its ticks.
		if (this.expiring !== 'recording' && hasSevenDayLimit() && !this.storage.read(`told.${backup}`))
			this.expiring = backup;
	}

	dismissExpiry(): void {
		this.storage.write(`told.${this.expiring}`, 'true');
		this.expiring = undefined;
	}

	/** Waits for the end of the current save, because a failed write may still succeed once old sessions are evicted. */
	private schedule(): void {
		if (this.isScheduled) return;
		this.isScheduled = true;
		queueMicrotask(() => {
			this.isScheduled = false;
			this.update();
		});
	}

	private update(): void {
		const unsaved = unsavedWork(this.storage, this.worlds);
		if (!unsaved) this.dismissed = undefined;
		const { dismissed } = this;
		this.unsaved =
			unsaved && dismissed && partsOf(unsaved).every((part) => dismissed.includes(part)) ? undefined : unsaved;
		if (!unsaved) return;
		this.retry ??= setTimeout(() => {
			this.retry = undefined;
			this.storage.retry();
			this.update();
		}, RETRY_MS);
	}
}

/** Names the pieces of unsaved work. A lesson's progress counts as part of its session. */
function partsOf({ worlds, hasProgress, hasStack }: UnsavedWork): string[] {
	return [
		...worlds.map(({ id }) => id),
		...(hasProgress && worlds.length === 0 ? ['progress'] : []),
		...(hasStack ? ['stack'] : [])
	];
}
