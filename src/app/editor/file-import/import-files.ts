import { fullPath } from '../../../core/world/file-inputs.ts';
import type { FileImportTexts } from '../../../languages/en/page/file-import.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { stackCommand, stackFiles } from './stack-command.ts';
import type { PickedFiles } from './pick-files.ts';
import { readPickedFiles } from './read-picked-files.ts';

export { readPickedFiles };

/** Maximum number of skipped files to list by name. */
const MAX_LISTED_FILES = 5;

interface Notice {
	tone: 'plain' | 'bad';
	title: string;
	text: string;
}

/**
 * Copies files into a machine's working directory, and opens one in the editor. If there's a stack file, types its
 * deploy command at the prompt without running it.
 * @returns a notice about errors or skipped files, if any
 */
export async function importFiles(
	session: Session,
	machine: string,
	files: PickedFiles,
	t: FileImportTexts
): Promise<Notice | undefined> {
	const fail = (text: string): Notice => ({ tone: 'bad', title: t.notAdded(machine), text });
	const imported = await readPickedFiles(files, t);
	if ('problem' in imported) return fail(imported.problem);
	const [first] = imported.files;
	if (!first) return files.length > 0 ? fail(t.noTexts) : undefined;
	try {
		const { folder } = await session.call('listFiles', machine, session.facts.pastView?.t);
		for (const { name, text } of imported.files) {
			const refusal = await session.files.write(machine, fullPath(`./${name}`, folder), text);
			if (refusal) return fail(refusal.code === 'off' ? t.off(machine) : `${name}: ${refusal.text}`);
		}
		session.files.open(machine, fullPath(`./${stackFiles(imported.files)[0] ?? first.name}`, folder));
		const command = stackCommand(imported.files);
		if (command !== undefined && (await session.call('isAtPrompt', machine)))
			session.terminals.replaceLine(machine, command);
		const { leftOut } = imported;
		if (leftOut.length === 0) return undefined;
		const text = t.leftOut(leftOut.slice(0, MAX_LISTED_FILES), Math.max(0, leftOut.length - MAX_LISTED_FILES));
		return { tone: 'plain', title: t.added(imported.files.length, machine), text };
	} catch {
		return fail(session.stopped?.message ?? t.notSimulated);
	}
}
