import { puzzleIn } from '../../core/world/puzzle.ts';
import type { Recording } from '../../core/world/recording.ts';
import { isEmbedded } from '../routing/address.ts';
import { readUiState } from '../work/saving/ui-state.ts';
import { RECORDINGS } from '../work/saving/lazy.ts';
import type { Session } from '../simulation/session/session.svelte.ts';
import type { AppContext } from './app-context.ts';
import { replay, type OpenOptions } from './replay.ts';

/** Opens new and saved sandboxes. Only one sandbox runs at a time. */
export class Sandboxes {
	session = $state.raw<Session | undefined>();

	constructor(private readonly app: AppContext) {}

	/** The ID of the running sandbox, if any. */
	get id(): string | undefined {
		return this.app.saving.sandboxAutosaver?.id;
	}

	/**
	 * Opens a saved sandbox, by default the most recent one.
	 * @returns false if the sandbox doesn't exist or can't be read
	 */
	async follow(wanted: string | undefined, isCurrent: () => boolean): Promise<boolean> {
		const { router, saving } = this.app;
		const world = wanted ?? this.id ?? saving.worlds.of('')[0]?.id;
		if (world === undefined) return false;
		if (world === this.id) {
			router.route = { page: 'sandbox', world };
			this.session?.playback.comeBack();
			return true;
		}
		if (saving.worlds.recording(world) === undefined) return false;
		const { loadSavedRecording: keptRecording } = await RECORDINGS.request();
		if (!isCurrent()) return true;
		const recording = keptRecording(saving.worlds, world);
		if (recording) await this.start(recording, world);
		return recording !== undefined;
	}

	/**
	 * Starts a sandbox from a recording.
	 * @param savedId the ID of the saved sandbox to resume, if any
	 */
	async start(recording: Recording, savedId?: string, opening: OpenOptions = {}): Promise<void> {
		const { app } = this;
		const { router, saving, workspace } = app;
		saving.leave(saving.sandboxAutosaver);
		this.close();
		const session = app.newSession();
		session.terminals.offersMachines = () => !isEmbedded && !recording.cluster.classic && !session.isCauseHidden;
		let storedAs = savedId;
		const autosaver = saving.createAutosaver(session, savedId, opening.isShared, (id) => {
			const isCopy = storedAs !== undefined && storedAs !== id;
			storedAs = id;
			if (!isCopy) return;
			// Another tab has changed the same sandbox, so this tab's copy was saved under a new ID. Update the URL to match.
			app.notices.note = { tone: 'plain', ...app.settings.t.otherTab.sandbox };
			if (router.route.page !== 'sandbox') return;
			router.route = { page: 'sandbox', world: id };
			router.write(router.route, 'replace');
		});
		this.session = session;
		saving.sandboxAutosaver = autosaver;
		workspace.area = puzzleIn(recording.inputs) ? 'lesson' : 'terminal';
		const desk = savedId === undefined ? {} : readUiState(saving.worlds.uiState(savedId));
		workspace.diagram.reset(desk.focus);
		router.go({ page: 'sandbox', world: autosaver.id });
		if (savedId === undefined) await replay(session, recording, opening, app);
		else await session.start(recording, { desk, crashedAfter: saving.worlds.risk(savedId) });
		autosaver.changed();
	}

	remove(id: string): void {
		if (id === this.id) this.close();
		this.app.saving.worlds.remove(id);
	}

	private close(): void {
		const { app, session } = this;
		app.saving.sandboxAutosaver?.stop();
		this.session = app.saving.sandboxAutosaver = undefined;
		if (session) app.closeSession(session);
	}
}
