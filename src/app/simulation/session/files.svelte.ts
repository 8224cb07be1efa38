import { createSubscriber } from 'svelte/reactivity';
import { VI_QUIT, viRequestAfter, type ViRequest } from '../../../core/shell/terminal/vi-mark.ts';
import { fullPath, isSameLocation, type FileLocation } from '../../../core/world/file-inputs.ts';
import type { SaveFailure } from '../../../core/world/machine-files.ts';
import { OpenFile } from './open-file.svelte.ts';
import type { Session } from './session.svelte.ts';

/** The delay between the last keystroke and the autosave, in real ms. */
const SAVE_MS = 800;
/** The throttle interval for notifications that files may have changed. */
const CHANGE_THROTTLE_MS = 150;

/** The editor's saved state. It only includes unsaved drafts, because the replay restores the files themselves. */
export interface SavedEditorState {
	/**
	 * The open tabs. `vi` marks a tab that vi opened, whose draft must not be autosaved. After a reload, we would
	 * otherwise only learn that from the terminal's output, which arrives later.
	 */
	tabs: (FileLocation & { draft?: string; vi?: ViRequest | undefined })[];
	shown: number;
	isOpen: boolean;
}

/**
 * Reads and writes files on the simulated machines, and tracks the editor's tabs. Paths may be relative to the home
 * directory.
 */
export class OpenFiles {
	/** True if the editor is visible. */
	isOpen = $state(false);
	/** Incremented on every request to show the editor. */
	requests = $state(0);
	/** True if the editor should take the focus once it has rendered. */
	wantsFocus = $state(false);
	/** True if a file has been saved in this branch. Saves can be undone, although the timeline doesn't list them. */
	hasSaved = $state(false);
	/** How many times the page has saved a file. */
	saveCount = $state(0);
	tabs = $state.raw<readonly OpenFile[]>([]);
	/** The active tab, or undefined while the learner is choosing a file. */
	shown = $state.raw<OpenFile | undefined>();
	private saving: Promise<void> | undefined;
	private saveTimer: ReturnType<typeof setTimeout> | undefined;
	private changeTimer: ReturnType<typeof setTimeout> | undefined;
	/** Incremented before and after every write, so that the results of earlier reads can be discarded as stale. */
	private writes = 0;
	/** The file that `vi` is editing in each machine's terminal, if any. */
	private readonly viRequests = new Map<string, ViRequest | undefined>();
	private readonly watchers = new Set<() => void>();
	private readonly subscribe = createSubscriber((update) => this.watch(update));

	constructor(
		private readonly session: Session,
		private readonly writeFile: (place: FileLocation, text: string) => Promise<SaveFailure | undefined>
	) {}

	/** The session's inputs, or none if it hasn't saved a file. Readers are updated after each save, and in each new branch. */
	get inputsAtLastSave(): Session['inputs'] {
		const { session } = this;
		void [session.initial, this.saveCount];
		return session.phase === 'live' && this.hasSaved ? session.inputs : [];
	}

	/**
	 * Calls `watcher` whenever a file may have changed.
	 * @returns a function that unsubscribes
	 */
	watch(watcher: () => void): () => void {
		this.watchers.add(watcher);
		return () => this.watchers.delete(watcher);
	}

	/** Lists a machine's files at the displayed time. An effect that calls this reruns when they may have changed. */
	list(machine: string) {
		this.subscribe();
		return this.session.call('listFiles', machine, this.session.facts.pastView?.t);
	}

	/** Returns the changes to all files up to the present. An effect that calls this reruns when there may be more. */
	changes() {
		this.subscribe();
		return this.session.call('fileChanges');
	}

	/**
	 * Returns a file's text at the displayed time, including unsaved edits, or undefined if there's no such text file.
	 * An effect that calls this reruns when the file may have changed.
	 */
	async read(machine: string, path: string): Promise<string | undefined> {
		this.subscribe();
		const { call, facts } = this.session;
		const place = { machine, path: fullPath(path) };
		const tab = this.tabOf(place);
		const draft = tab && this.draftOf(tab);
		if (draft !== undefined) return draft;
		const { file } = await call('readFile', place, facts.pastView?.t);
		return file.kind === 'text' ? file.text : undefined;
	}

	/**
	 * Writes a file.
	 * @returns the reason for a failure, or undefined on success
	 */
	async write(machine: string, path: string, text: string): Promise<SaveFailure | undefined> {
		const place = { machine, path: fullPath(path) };
		const replaced = this.tabOf(place)?.draft;
		await this.save();
		const refusal = await this.put(place, text);
		const tab = this.tabOf(place);
		// Keep the draft if the user typed more in vi while `:w` was in progress.
		if (tab && !refusal && (!tab.vi || tab.draft === replaced)) tab.draft = undefined;
		return refusal;
	}

	/**
	 * Opens a file in the editor.
	 * @param lines the 1-based numbers of the lines to highlight
	 */
	open(machine: string, path: string, lines: readonly number[] = []): void {
		const place = { machine, path: fullPath(path) };
		const tab = this.tabOf(place) ?? new OpenFile(place);
		if (!this.tabs.includes(tab)) this.tabs = [...this.tabs, tab];
		tab.marked = [...lines];
		this.shown = tab;
		this.reveal();
	}

	/** Shows and focuses the editor, without changing its tabs. */
	show(): void {
		this.wantsFocus = true;
		this.reveal();
	}

	/** Scans a terminal's output for `vi` starting or exiting, and updates the editor to match. */
	followVi(terminal: string, output: string): void {
		const before = this.viRequests.get(terminal);
		const request = viRequestAfter(output, before);
		if (request === before) return;
		this.viRequests.set(terminal, request);
		if (this.session.phase !== 'live') return;
		for (const tab of this.tabs) if (tab.vi === before) tab.vi = undefined;
		this.openForVi(request);
		// Save now, so that edits aren't lost if `vi` was ended from its terminal.
		this.saveNow();
	}

	/**
	 * Quits the `vi` process that is editing `tab`. Any remaining draft is then autosaved as usual.
	 * @returns the machine whose terminal was running `vi`
	 */
	quitVi(tab: OpenFile): string | undefined {
		const [terminal] = [...this.viRequests].find(([, request]) => request && request === tab.vi) ?? [];
		tab.vi = undefined;
		// Send Ctrl+U first, to clear any keys that reached the terminal before the editor opened.
		if (terminal) this.session.input(terminal, `\x15${VI_QUIT}\r`);
		return terminal;
	}

	hide(): void {
		if (this.shown) this.quitVi(this.shown);
		this.isOpen = false;
		this.session.changed(false);
	}

	/**
	 * Saves and closes a tab.
	 * @returns false if the tab stays open because its changes can't be saved
	 */
	async close(tab: OpenFile): Promise<boolean> {
		this.quitVi(tab);
		if (!this.session.facts.pastView) await this.save();
		if (tab.draft !== undefined) return false;
		const at = this.tabs.indexOf(tab);
		this.tabs = this.tabs.filter((other) => other !== tab);
		if (this.shown === tab) this.shown = this.tabs[at] ?? this.tabs.at(-1);
		this.session.changed(false);
		return true;
	}

	/** Returns a tab's unsaved text. While history is displayed, a draft that was typed in the present is hidden. */
	draftOf(tab: OpenFile): string | undefined {
		return tab.isBranching || !this.session.facts.pastView ? tab.draft : undefined;
	}

	/** Handles an edit by updating the draft and scheduling an autosave. Editing in the past starts a new branch. */
	type(tab: OpenFile, text: string): void {
		const { session } = this;
		tab.draft = text;
		tab.marked = [];
		session.changed();
		clearTimeout(this.saveTimer);
		this.saveTimer = setTimeout(() => {
			this.saveTimer = undefined;
			this.saveNow();
		}, SAVE_MS);
		if (!session.facts.pastView || tab.isBranching) return;
		tab.isBranching = true;
		const branching = tab.vi ? session.time.branchIfInPast().catch(() => {}) : this.save();
		void branching?.then(() => (tab.isBranching = false));
	}

	/** Discards a tab's unsaved changes. */
	discard(tab: OpenFile): void {
		tab.draft = undefined;
		this.session.changed(false);
	}

	/** Saves all drafts, except while history is displayed, where saving would start an unintended branch. */
	saveNow(): void {
		if (!this.session.time.isInPast) void this.save();
	}

	/**
	 * Saves all drafts. Call this before sending any other input to the simulation.
	 * @returns undefined if there's nothing to wait for
	 */
	save(): Promise<void> | undefined {
		if (!this.saving && this.tabs.every(({ draft, vi }) => draft === undefined || vi)) return undefined;
		const saving = (this.saving?.then(() => this.saveDrafts()) ?? this.saveDrafts()).finally(() => {
			if (this.saving === saving) this.saving = undefined;
		});
		return (this.saving = saving);
	}

	/** Reads an open file again. */
	async refresh(tab: OpenFile): Promise<void> {
		const { session, writes } = this;
		const { machine, path } = tab;
		const { file, refusal } = await session.call('readFile', { machine, path }, session.facts.pastView?.t, tab.draft);
		if (writes !== this.writes || session.phase !== 'live') return;
		if (JSON.stringify(file) !== JSON.stringify(tab.seen)) tab.seen = file;
		if (refusal?.code !== tab.refusal?.code) tab.refusal = refusal;
		// Retry an unsaved draft, since the file is writable again (for example, after the machine has restarted).
		if (tab.draft !== undefined && !refusal && !this.saveTimer && !this.saving) this.saveNow();
	}

	/** Schedules a throttled call of the watchers, so that open files are read again. */
	invalidate(): void {
		this.changeTimer ??= setTimeout(() => {
			this.changeTimer = undefined;
			for (const watcher of this.watchers) watcher();
		}, CHANGE_THROTTLE_MS);
	}

	serialize(): SavedEditorState {
		const { tabs, shown, isOpen } = this;
		return {
			tabs: tabs.map(({ machine, path, draft, vi }) => ({ machine, path, vi, ...(draft !== undefined && { draft }) })),
			shown: shown ? tabs.indexOf(shown) : -1,
			isOpen
		};
	}

	/** Restores the editor's saved state. Call this after the machines have started. */
	deserialize(saved: SavedEditorState | undefined): void {
		const isThere = ({ machine }: FileLocation): boolean => this.session.machines.some(({ name }) => name === machine);
		this.tabs = (saved?.tabs ?? []).filter(isThere).map((tab) => new OpenFile(tab, tab.draft, tab.vi));
		this.shown = this.tabs[saved?.shown ?? 0];
		this.isOpen = saved?.isOpen ?? false;
		for (const request of this.viRequests.values()) this.openForVi(request);
		this.invalidate();
		this.saveNow();
	}

	reset(): void {
		this.writes++;
		this.hasSaved = false;
		this.viRequests.clear();
		this.tabs = [];
		this.shown = undefined;
	}

	private openForVi(request: ViRequest | undefined): void {
		if (!request || !this.session.machines.some(({ name }) => name === request.machine)) return;
		this.open(request.machine, request.path, request.line > 1 ? [request.line] : []);
		this.shown!.vi = request;
		this.wantsFocus = true;
	}

	private tabOf(place: FileLocation): OpenFile | undefined {
		return this.tabs.find((tab) => isSameLocation(tab, place));
	}

	private reveal(): void {
		this.isOpen = true;
		this.requests++;
		this.session.terminals.isBehindEditor = true;
		this.session.changed(false);
	}

	private async saveDrafts(): Promise<void> {
		for (const tab of this.tabs) {
			const { draft } = tab;
			if (draft === undefined || tab.vi || !this.tabs.includes(tab)) continue;
			try {
				tab.refusal = await this.put(tab, draft);
				if (!tab.refusal && tab.draft === draft) tab.draft = undefined;
			} catch {
				// The simulation has stopped, which is reported separately. Keep the draft until it resumes.
			}
		}
	}

	private async put({ machine, path }: FileLocation, text: string): Promise<SaveFailure | undefined> {
		this.writes++;
		const refusal = await this.writeFile({ machine, path }, text);
		this.writes++;
		const tab = this.tabOf({ machine, path });
		if (tab && !refusal) tab.seen = { kind: 'text', text };
		if (!refusal) this.saveCount++;
		for (const watcher of this.watchers) watcher();
		return refusal;
	}
}
