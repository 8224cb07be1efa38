import type { Session } from '../../session/session.svelte.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { GIVEN_FILES } from '../parts.ts';

/**
 * Lets people drop files onto the terminals in an element. Each of them is a `data-terminal` with its machine's name.
 * @returns a function that ends it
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
		// Otherwise, the browser would leave the page to show the file.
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
		void give(session, app, place.dataset['terminal']!, event.dataTransfer!.files);
	});
	return () => stop.abort();
}

/** For those who can't drag: the browser's own dialog. */
export function chooseFiles(session: Session, app: AppState): void {
	const machine = session.terminals.shown;
	const input = document.createElement('input');
	input.type = 'file';
	input.multiple = true;
	input.hidden = true;
	input.onchange = () => {
		void give(session, app, machine, input.files!);
		input.remove();
	};
	input.oncancel = () => input.remove();
	// Some browsers forget it while the dialog is open unless it's in the page.
	document.body.append(input);
	input.click();
}

async function give(session: Session, app: AppState, machine: string, files: FileList): Promise<void> {
	// The browser forgets them as soon as the event is over.
	const all = [...files];
	const { giveFiles } = await GIVEN_FILES.request();
	const problem = await giveFiles(session, machine, all, app.settings.t.givenFiles);
	app.notices.note = problem && { tone: 'bad', ...problem };
	if (!app.settings.touch) session.terminals.screens.focus(machine);
}
