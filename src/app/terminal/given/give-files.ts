import { shellQuote } from '../../../core/lesson/export/shell-quote.ts';
import type { GivenFilesWords } from '../../../languages/en/page/given-files.ts';
import type { Session } from '../../session/session.svelte.ts';
import { stackCommand } from './stack-command.ts';
import { NotTextError, textIn } from './text-in.ts';

const MOST_BYTES = 4_000_000;
/** Where files are until the terminal takes them. */
const FOLDER = '/tmp/added';

interface Problem {
	title: string;
	text: string;
}

/**
 * Puts files into the folder in which a machine's terminal is. If there's a stack file among them, the command that deploys it
 * stands at the prompt then, and the learner decides whether to run it.
 * @returns what's wrong
 */
export async function giveFiles(
	session: Session,
	machine: string,
	files: readonly File[],
	t: GivenFilesWords
): Promise<Problem | undefined> {
	const fail = (text: string): Problem => ({ title: t.notAdded(machine), text });
	if (files.length === 0) return undefined;
	if (session.terminals.running(machine)) return fail(t.busy);
	const given: { name: string; text: string }[] = [];
	for (const file of files) {
		if (file.size > MOST_BYTES) return fail(t.large(file.name));
		try {
			// Some systems allow line breaks in names.
			const name = file.name.replace(/[\x00-\x1f\x7f]/g, '_');
			given.push({ name, text: textIn(new Uint8Array(await file.arrayBuffer()), t.encodings) });
		} catch (error) {
			return fail(error instanceof NotTextError ? t.binary(file.name) : t.unreadable(file.name));
		}
	}
	for (const { name, text } of given) {
		const written = await session.run(machine, writing(name, text)).catch(() => undefined);
		if (written?.code !== 0) return fail(written?.stderr.trim() ?? t.notSimulated);
	}
	// Only the terminal's own shell knows in which folder it is.
	const move = `mv ${given.map(({ name }) => shellQuote(`${FOLDER}/${name}`)).join(' ')} .`;
	const moved = ended(session, machine, move);
	session.terminals.screens.type(machine, `\x05\x15${move}\r`);
	const command = stackCommand(given);
	if ((await moved) === 0 && command !== undefined) session.terminals.screens.type(machine, command);
	return undefined;
}

/** A command that writes a text file into `FOLDER`. */
function writing(name: string, text: string): string {
	const lines = text.replace(/\n$/, '');
	let end = 'END';
	while (`\n${lines}\n`.includes(`\n${end}\n`)) end += '_';
	return `mkdir -p ${FOLDER} && cat > ${shellQuote(`${FOLDER}/${name}`)} <<'${end}'\n${lines}\n${end}`;
}

/** Settles with a command's exit code. */
function ended(session: Session, machine: string, line: string): Promise<number> {
	return new Promise((settle) => {
		const stop = session.facts.watch((events) => {
			const end = events.find(
				(event) => event.type === 'command.end' && event.where === machine && event.line === line
			);
			if (end?.type !== 'command.end') return;
			stop();
			settle(end.code);
		});
	});
}
