import { mount, unmount } from 'svelte';
import type { Choices } from '../../../../core/lesson/export/folder/setup.ts';
import { checksOf } from '../../../../core/lesson/lesson-types.ts';
import type { Language } from '../../../../core/locale/languages.ts';
import type { Recording } from '../../../../core/world/recording.ts';
import type { ZippedFolder } from '../../../simulation/worker/tools/zipped-folder.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';
import { useTool } from '../../../simulation/worker-client/client.ts';
import FolderDialog from './FolderDialog.svelte';

/**
 * Opens the dialog that saves the session as a folder for real servers.
 * @param notes Markdown for the README. By default, it's the text of the lesson's last `download` fence.
 */
export function saveFolder(session: Session, language: Language, notes?: string): void {
	const { title, steps, project } = session.initial!.lesson!;
	const fence = steps.flatMap(({ blocks }) => blocks).findLast((block) => block.type === 'download');
	const states = session.facts.presentLesson?.steps;
	const open = project ? steps.filter((step, i) => checksOf(step).length > 0 && !states?.[i]?.done) : [];
	const facts = { title, notes: notes ?? fence?.markdown ?? '', openSteps: open.map((step) => step.title) };
	// The folder that's saved has to come from the same recording as the list of its values.
	let recording: Recording | undefined;
	const pack = async (choices: Choices): Promise<ZippedFolder> =>
		useTool('zippedFolder', (recording ??= await session.recording()), language, { ...facts, ...choices });
	const onclose = (): void => void unmount(dialog);
	const dialog = mount(FolderDialog, { target: document.body, props: { pack, language, onclose } });
}
