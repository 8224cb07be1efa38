import { FILE_IMPORT } from '../../editor/file-import/lazy.ts';
import { droppedFiles, pickFiles, type PickedFiles } from '../../editor/file-import/pick-files.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import type { AppState } from '../../state/app-state.svelte.ts';

/**
 * Imports files that are dropped onto a terminal in `pane`. The terminal's `data-terminal` attribute names the target
 * machine.
 * @returns a function that removes the listeners
 */
export function acceptDroppedFiles(pane: HTMLElement, session: Session, app: AppState): () => void {
	const stop = new AbortController();
	let under: HTMLElement | undefined;
	const markUnder = (place?: HTMLElement): void => {
		if (under === place) return;
		if (under) under.style.outline = '';
		under = place;
		if (!place) return;
		place.style.outline = '2px dashed var(--focus)';
		place.style.outlineOffset = '-4px';
	};
	const on = (type: 'dragover' | 'dragleave' | 'drop', handle: (event: DragEvent, place: HTMLElement) => void): void =>
		pane.addEventListener(
			type,
			(event) => {
				const place = (event.target as Element).closest<HTMLElement>('[data-terminal]');
				if (!place || !event.dataTransfer?.types.includes('Files')) return markUnder();
				handle(event, place);
			},
			{ signal: stop.signal }
		);
	on('dragover', (event, place) => {
		// Prevent the browser from navigating to the dropped file.
		event.preventDefault();
		event.dataTransfer!.dropEffect = 'copy';
		markUnder(place);
	});
	on('dragleave', ({ relatedTarget }, place) => {
		if (!place.contains(relatedTarget as Node | null)) markUnder();
	});
	on('drop', (event, place) => {
		event.preventDefault();
		markUnder();
		void importAndNotify(session, app, place.dataset['terminal']!, droppedFiles(event.dataTransfer!));
	});
	return () => stop.abort();
}

/** Opens the file picker, and imports the chosen files to the active machine. */
export function chooseFiles(session: Session, app: AppState): void {
	const machine = session.terminals.shown;
	void pickFiles().then((files) => importAndNotify(session, app, machine, files));
}

async function importAndNotify(session: Session, app: AppState, machine: string, files: PickedFiles): Promise<void> {
	if (files.length === 0) return;
	const { importFiles: giveFiles } = await FILE_IMPORT.request();
	app.notices.note = await giveFiles(session, machine, files, app.settings.t.givenFiles);
	if (!app.settings.hasTouch) session.terminals.screens.focus(machine);
}
