import { fullPath } from '../../../core/world/file-inputs.ts';
import type { FileImportTexts } from '../../../languages/en/page/file-import.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { stackCommand, stackFiles } from './stack-command.ts';
import type { Given } from './pick-files.ts';
import { readGiven } from './read-given.ts';

export { readGiven };

/** Maximum number of skipped files to list by name. */
const MOST_NAMED = 5;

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
export async function giveFiles(
	session: Session,
	machine: string,
	files: Given,
	t: FileImportTexts
): Promise<Notice | undefined> {
	const fail = (text: string): Notice => ({ tone: 'bad', title: t.notAdded(machine), text });
	const given = await readGiven(files, t);
	if ('problem' in given) return fail(given.problem);
	const [first] = given.files;
	if (!first) return files.length > 0 ? fail(t.noTexts) : undefined;
	try {
		const { folder } = await session.call('listFiles', machine, session.facts.pastView?.t);
		for (const { name, text } of given.files) {
			const refusal = await session.files.write(machine, fullPath(`./${name}`, folder), text);
			if (refusal) return fail(refusal.code === 'off' ? t.off(machine) : `${name}: ${refusal.text}`);
		}
		session.files.open(machine, fullPath(`./${stackFiles(given.files)[0] ?? first.name}`, folder));
		const command = stackCommand(given.files);
		if (command !== undefined && (await session.call('isAtPrompt', machine)))
			session.terminals.replaceLine(machine, command);
		const { leftOut } = given;
		if (leftOut.length === 0) return undefined;
		const text = t.leftOut(leftOut.slice(0, MOST_NAMED), Math.max(0, leftOut.length - MOST_NAMED));
		return { tone: 'plain', title: t.added(given.files.length, machine), text };
	} catch {
		return fail(session.stopped?.message ?? t.notSimulated);
	}
}
