// Parses etcd's format for data-driven tests: a command, optional input lines, `----` and the expected output.

export interface Directive {
	/** The command's line number, starting at 1. */
	readonly line: number;
	readonly command: string;
	readonly positional: readonly string[];
	/** Arguments written as key=value or key=(v1,v2). */
	readonly named: ReadonlyMap<string, readonly string[]>;
	readonly input: string;
	readonly expected: string;
}

export class ScriptSyntaxError extends Error {
	override name = 'ScriptSyntaxError';
}

export function parseScript(text: string): Directive[] {
	const lines = text.split(/\r?\n/);
	const directives: Directive[] = [];
	let at = 0;
	while (at < lines.length) {
		const start = at;
		let head = lines[at++]!.trim();
		if (head === '' || head.startsWith('#')) continue;
		while (head.endsWith('\\') && at < lines.length) head = head.slice(0, -1) + ' ' + lines[at++]!.trim();

		const input: string[] = [];
		while (at < lines.length && lines[at] !== '----') {
			if (lines[at]!.trim() === '') throw missingOutput(start + 1, head);
			input.push(lines[at++]!);
		}
		if (at === lines.length) throw missingOutput(start + 1, head);
		at++;

		const expected: string[] = [];
		if (lines[at] === '----') {
			// Output that contains blank lines is enclosed in double separators.
			at++;
			while (at < lines.length && !(lines[at] === '----' && lines[at + 1] === '----')) expected.push(lines[at++]!);
			at += 2;
		} else {
			while (at < lines.length && lines[at] !== '') expected.push(lines[at++]!);
		}
		directives.push({ line: start + 1, ...parseCommand(head), input: input.join('\n'), expected: expected.join('\n') });
	}
	return directives;
}

function missingOutput(line: number, command: string): ScriptSyntaxError {
	return new ScriptSyntaxError(
		`line ${line}: there must be a line with ---- and the expected output after "${command}"`
	);
}

function parseCommand(head: string): Pick<Directive, 'command' | 'positional' | 'named'> {
	// Split the line into arguments of the form `key`, `key=value` or `key=(a, b)`.
	const words = head.match(/[^\s=()]+(?:=(?:\([^)]*\)|[^\s()]*))?/g) ?? [];
	const [command = '', ...rest] = words;
	const positional: string[] = [];
	const named = new Map<string, readonly string[]>();
	for (const word of rest) {
		const equals = word.indexOf('=');
		if (equals === -1) {
			positional.push(word);
			continue;
		}
		const value = word.slice(equals + 1);
		const list = value.startsWith('(') ? value.slice(1, -1) : value;
		named.set(
			word.slice(0, equals),
			list.split(/[\s,]+/).filter((item) => item !== '')
		);
	}
	return { command, positional, named };
}
