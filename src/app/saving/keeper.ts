import type { Recording } from '../../core/world/recording.ts';
import type { Desk } from './desk.ts';
import type { KeptWorlds } from '../storage/worlds.ts';

/** While somebody works, this often at most. */
const PAUSE_MS = 1500;

const newId = (): string => crypto.getRandomValues(new Uint32Array(2)).reduce((id, n) => id + n.toString(36), '');
/** This page, from when it's opened or reloaded until it's closed. */
const PAGE = newId();

/** Stores one simulation while the learner works with it, so that closing the page costs nothing. */
export class Keeper {
	private isChanged = false;
	private timer: ReturnType<typeof setTimeout> | undefined;
	/** The page that stored it last, as far as this one knows. */
	private by: string;

	/**
	 * @param id of the stored simulation that's continued; a new one is stored under a new ID
	 * @param onKeep told the ID each time. It changes if another tab continues the same simulation: then both are kept.
	 */
	constructor(
		private readonly worlds: KeptWorlds,
		private readonly state: () => { recording: Recording; desk: Desk } | undefined,
		public id: string = newId(),
		private readonly onKeep: (id: string) => void = () => {},
		/** Whether it began with a link from somebody else. */
		readonly isShared = worlds.get(id)?.isShared ?? false
	) {
		this.by = worlds.get(id)?.by ?? PAGE;
	}

	/** Something has changed that's worth storing. */
	changed(): void {
		this.isChanged = true;
		this.timer ??= setTimeout(() => this.now(), PAUSE_MS);
	}

	stop(): void {
		clearTimeout(this.timer);
		this.timer = undefined;
	}

	/** Stores it at once: time has passed, even if nothing else has happened. */
	now(): void {
		this.stop();
		const state = this.state();
		if (!state) return;
		const stored = this.worlds.get(this.id);
		if (stored && stored.by !== this.by) {
			// Another tab goes on with it. Only what was done here needs a place of its own.
			if (!this.isChanged) return;
			this.id = newId();
		}
		this.isChanged = false;
		this.by = PAGE;
		const world = { id: this.id, by: PAGE, at: Date.now(), isShared: this.isShared };
		this.worlds.keep(world, state.recording, JSON.stringify(state.desk));
		this.onKeep(this.id);
	}
}
