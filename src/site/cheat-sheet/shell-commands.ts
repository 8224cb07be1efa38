import { forEachChild, parse, type SyntaxNode } from 'unbash';

/** The commands and here-documents in a shell script. */
export interface ShellText {
	/** The argv of each simple command, including those in pipes, loops and `$( )`. */
	commands: string[][];
	/** The bodies of the here-documents. */
	documents: string[];
}

/** Shown in place of a lesson-specific value, such as a token or a variable. */
export const UNKNOWN = '…';

/** Matches lesson placeholders, but not Docker's templates such as `{{.Name}}` and `{{json .Spec}}`. */
const PLACEHOLDER = /\{\{(?:[a-z]+-(?:token|key)|(?:task|container) [^}]+)\}\}/g;

export function readShell(text: string): ShellText {
	const found: ShellText = { commands: [], documents: [] };
	const visit = (node: SyntaxNode): void => {
		if (node.type === 'Command' && node.name) {
			const args = node.args.map((word) => (word.type === 'Word' ? word.value : word.text));
			found.commands.push([node.name.value, ...args]);
		}
		if (node.type === 'HereDoc') found.documents.push(node.body.text);
		forEachChild(node, visit);
	};
	visit(parse(text.replace(PLACEHOLDER, UNKNOWN)));
	return found;
}

/** Wraps a shell word in single quotes if it has special characters. */
export const quoted = (word: string): string => (/^[\w…@%+=:,./!-]+$/.test(word) ? word : `'${word}'`);
