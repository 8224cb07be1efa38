import type { AppState } from '../../state/app-state.svelte.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { sessionSubject } from './session-subject.ts';
import { showPictureDialog } from './show-dialog.ts';

/** Opens the dialog that saves a session's diagram, or its story, as a picture. */
export function saveSessionPicture(session: Session, { settings, workspace }: AppState): void {
	const diagram = workspace.focus;
	const show = (['images', 'log', 'beliefs', 'disks'] as const).filter((part) => workspace.isOpen(part));
	const view = { diagram, show, title: settings.t.diagramNames[diagram][0] };
	showPictureDialog(sessionSubject(session, view, settings.language));
}
