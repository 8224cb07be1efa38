import type { Recording } from '../../../core/world/recording.ts';
import type { UiState } from './ui-state.ts';
import type { SavedWorld, WorldStore } from '../../storage/world-store.ts';
import { workChecksum } from './work-checksum.ts';

/** The delay between a change and its autosave. */
const SAVE_DELAY_MS = 1500;

const newId = (): string => crypto.getRandomValues(new Uint32Array(2)).reduce((id, n) => id + n.toString(36), '');
/** A random ID for this page load. */
const PAGE_ID = newId();

/** Autosaves one session, so that closing the page loses nothing. */
export class Autosaver {
	private isChanged = false;
	private timer: ReturnType<typeof setTimeout> | undefined;
	/** The `workChecksum` of the session when this tab last loaded or saved it. */
	private work: string | undefined;
	/** The `workChecksum` of the session when this tab opened it. */
	private readonly from: string | undefined;
	private readonly openedAt = Date.now();
	/** The crash marker that is currently stored for this session. */
	private risk: number | undefined;
	private readonly pairedIds: string[] = [];
	private holds = 0;

	/**
	 * @param id the ID of the saved session to continue, by default a new ID
	 * @param onSave called with the ID after each save. If another tab has changed the same session, this tab's copy gets
	 * a new ID.
	 */
	constructor(
		private readonly worlds: WorldStore,
		private readonly state: () => { recording: Recording; desk: UiState; isProject?: boolean } | undefined,
		public id: string = newId(),
		private readonly onSave: (id: string) => void = () => {},
		/** True if the session was opened from someone else's link. */
		readonly isShared = worlds.get(id)?.isShared ?? false
	) {
		this.work = this.from = worlds.get(id)?.work;
		this.risk = worlds.risk(id);
	}

	/** Keeps another saved session on offer beside this one, as if another tab had it open. */
	pairWith(id: string): void {
		this.pairedIds.push(id);
	}

	/** Schedules a save. */
	changed(): void {
		this.isChanged = true;
		this.timer ??= setTimeout(() => this.saveNow(), SAVE_DELAY_MS);
	}

	/** Saves, and then doesn't save again until the result is called. Holds can be nested. */
	hold(): () => void {
		this.saveNow();
		this.holds++;
		return () => {
			this.holds--;
			this.saveNow();
		};
	}

	stop(): void {
		clearTimeout(this.timer);
		this.timer = undefined;
	}

	/** Saves immediately, even without changes, since virtual time may have advanced. */
	saveNow(): void {
		this.stop();
		const state = this.holds === 0 && this.state();
		if (!state) return;
		const { worlds, risk } = this;
		const stored = worlds.get(this.id);
		const work = workChecksum(state.recording, state.desk);
		const hasConflict = stored !== undefined && stored.work !== this.work && stored.work !== work;
		if (hasConflict) {
			// Another tab has overwritten this session. Save under a new ID, but only if this tab has work that the other tab
			// hasn't seen. That may include work that was already saved, because localStorage has no locking.
			if (work === this.from || work === stored.from) return;
			this.setCrashMarker(undefined);
			this.id = newId();
		}
		this.isChanged = false;
		this.work = work;
		const twins = this.concurrentIds(state.recording.lesson, stored, hasConflict);
		const world = {
			id: this.id,
			by: PAGE_ID,
			at: Date.now(),
			isShared: this.isShared,
			isProject: !!state.isProject,
			errorEntry: state.desk.errorEntry,
			work,
			...(this.from && { from: this.from }),
			twins
		};
		worlds.save(world, state.recording, JSON.stringify(state.desk));
		if (hasConflict) {
			worlds.rename(this.id, stored.name);
			this.setCrashMarker(risk);
		}
		this.onSave(this.id);
	}

	/**
	 * Stores a crash marker while the simulation is busy, so that the next visit can detect a crash.
	 * @param reached the number of inputs reached, or undefined to clear the marker
	 */
	setCrashMarker(reached: number | undefined): void {
		if (reached === this.risk) return;
		if (this.risk === undefined && (this.isChanged || !this.worlds.get(this.id))) this.saveNow();
		if (reached !== undefined && !this.worlds.get(this.id)) return;
		this.risk = reached;
		this.worlds.saveRisk(this.id, reached);
	}

	/**
	 * Returns the IDs of the sessions that other tabs have saved for the same lesson or sandbox while this one was open.
	 */
	private concurrentIds(lesson: string, stored: SavedWorld | undefined, hasConflict: boolean): string[] {
		const others = lesson === '' || this.isShared ? [] : this.worlds.of(lesson);
		const active = others.filter(({ by, at, isShared }) => by !== PAGE_ID && at > this.openedAt && !isShared);
		const ids = [
			...this.pairedIds,
			...(stored?.twins ?? []),
			...(stored && hasConflict ? [stored.id] : []),
			...active.map(({ id }) => id)
		];
		return [...new Set(ids)].filter((id) => id !== this.id && this.worlds.get(id));
	}
}
