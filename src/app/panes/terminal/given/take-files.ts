import { GIVEN_FILES } from '../../file-import/parts.ts';
import { dropped, pickFiles, type Given } from '../../file-import/pick-files.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';
import type { AppState } from '../../../page/state/app-state.svelte.ts';

/**
 * Imports files that are dropped onto a terminal in `pane`. The terminal's `data-terminal` attribute names the target
 * machine.
 * @returns a function that removes the listeners
 */
export function takeDroppedFiles(pane: HTMLElement, session: Session, app: AppState): () => void {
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
	const on = (type: 'dragover' | 'dragleave' | 'drop', act: (event: DragEvent, place: HTMLElement) => void): void =>
		pane.addEventListener(
			type,
			(event) => {
				const place = (event.target as Element).closest<HTMLElement>('[data-terminal]');
				if (!place || !event.dataTransfer?.types.includes('Files')) return markUnder();
				act(event, place);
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
		void give(session, app, place.dataset['terminal']!, dropped(event.dataTransfer!));
	});
	return () => stop.abort();
}

/** Opens the file picker, and imports the chosen files to the active machine. */
export function chooseFiles(session: Session, app: AppState): void {
	const machine = session.terminals.shown;
	void pickFiles().then((files) => give(session, app, machine, files));
}

async function give(session: Session, app: AppState, machine: string, files: Given): Promise<void> {
	if (files.length === 0) return;
	const { giveFiles } = await GIVEN_FILES.request();
	app.notices.note = await giveFiles(session, machine, files, app.settings.t.givenFiles);
	if (!app.settings.touch) session.terminals.screens.focus(machine);
}
