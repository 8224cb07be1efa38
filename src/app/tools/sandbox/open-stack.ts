import { FILE_IMPORT } from '../../editor/file-import/lazy.ts';
import { pickFiles } from '../../editor/file-import/pick-files.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import type { ExampleName } from '../../../common/example-names.ts';
import { EXAMPLE_FILES } from './lazy.ts';

/** The name of an example stack, or 'own' to let the learner pick files. */
export type Stack = ExampleName | 'own';

/**
 * Copies a stack's files to a manager, opens them in the editor, and types the deploy command.
 * @param sandbox returns the session to use. It's called after the files have been read, so cancelling the file picker
 * doesn't start any machines.
 */
export async function openStack(
	stack: Stack,
	{ settings, notices }: AppState,
	sandbox: () => Promise<Session | undefined>
): Promise<void> {
	const t = settings.t.givenFiles;
	// Open the file picker before the first await, because browsers only allow it right after a click.
	const own = stack === 'own' ? pickFiles() : undefined;
	const [{ importFiles: giveFiles, readPickedFiles: readGiven }, { exampleFor }] = await Promise.all([
		FILE_IMPORT.request(),
		EXAMPLE_FILES.request()
	]);
	const files = (await own) ?? [];
	if (own && files.length === 0) return;
	const read = await readGiven(files, t);
	if ('problem' in read) {
		notices.note = { tone: 'bad', title: settings.t.sandbox.notOpened, text: read.problem };
		return;
	}
	const session = await sandbox();
	if (!session || session.stopped) return;
	const machine = session.facts.cluster.managers()[0] ?? session.terminals.shown;
	// Keep files that already exist on the machine, because the learner may have edited this example earlier.
	for (const [name, text] of Object.entries(stack === 'own' ? {} : exampleFor(stack, machine)))
		files.push(new File([(await session.files.read(machine, name)) ?? text], name));
	session.terminals.show(machine);
	const problem = await giveFiles(session, machine, files, t);
	if (problem) notices.note = problem;
	else if (!settings.hasTouch) session.terminals.screens.focus(machine);
}
