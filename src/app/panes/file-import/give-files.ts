import { fullPath } from '../../../core/world/file-inputs.ts';
import type { GivenFilesWords } from '../../../languages/en/page/given-files.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { stackCommand, stackFiles } from './stack-command.ts';
import { NotTextError, textIn } from '../../../common/text-in.ts';

const MOST_BYTES = 4_000_000;

export interface GivenFile {
	name: string;
	text: string;
}

interface Problem {
	title: string;
	text: string;
}

/** The texts of somebody's own files, however they were saved, or what's wrong with one of them. */
export async function readGiven(
	files: readonly File[],
	t: GivenFilesWords
): Promise<{ files: GivenFile[] } | { problem: string }> {
	const given: GivenFile[] = [];
	for (const file of files) {
		if (file.size > MOST_BYTES) return { problem: t.large(file.name) };
		try {
			// Some systems allow line breaks in names.
			const name = file.name.replace(/[\x00-\x1f\x7f/]/g, '_');
			given.push({ name, text: textIn(new Uint8Array(await file.arrayBuffer()), t.encodings) });
		} catch (error) {
			return { problem: error instanceof NotTextError ? t.binary(file.name) : t.unreadable(file.name) };
		}
	}
	return { files: given };
}

/**
 * Puts files into the folder in which a machine's terminal is, and opens one in the editor. If there's a stack file among them,
 * the command that deploys it stands at the prompt then, and the learner decides whether to run it.
 * @returns what's wrong
 */
export async function giveFiles(
	session: Session,
	machine: string,
	files: readonly File[],
	t: GivenFilesWords
): Promise<Problem | undefined> {
	const fail = (text: string): Problem => ({ title: t.notAdded(machine), text });
	const given = await readGiven(files, t);
	if ('problem' in given) return fail(given.problem);
	const [first] = given.files;
	if (!first) return undefined;
	try {
		const { folder } = await session.call('listFiles', machine, session.facts.lookedAt?.t);
		for (const { name, text } of given.files) {
			const refusal = await session.files.write(machine, fullPath(`./${name}`, folder), text);
			if (refusal) return fail(refusal.code === 'off' ? t.off(machine) : `${name}: ${refusal.text}`);
		}
		session.files.open(machine, fullPath(`./${stackFiles(given.files)[0] ?? first.name}`, folder));
		const command = stackCommand(given.files);
		if (command !== undefined && (await session.call('isAtPrompt', machine)))
			session.terminals.replaceLine(machine, command);
		return undefined;
	} catch {
		return fail(session.stopped?.message ?? t.notSimulated);
	}
}
