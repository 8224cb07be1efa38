// Groups a command line's tokens into pipelines.
import { ShellScanner } from '../shell-scanner.ts';

export interface Pipeline {
	/** The keywords and brackets before the pipeline, such as `do `. */
	opening: string;
	text: string;
	/** The operator that ends the pipeline, or '' for the last one. */
	operator: string;
	/** Each command's words, without quotes, `sudo` and variables for the command. */
	commands: string[][];
}

const OPENING = /^(?:\s|\\\n|\(|(?:do|then|else|if|\{)(?=\s))*/;
const OPERATOR = /^(?:&&|\|\||[;&)])$/;

/** Returns the pipelines, and the body of a here-document that follows them. */
export function splitChain(code: string): { pipelines: Pipeline[]; heredoc: string } {
	const scanner = new ShellScanner();
	const pipelines: Pipeline[] = [];
	let commands = [['']];
	let text = '';
	let wasInWord = false;
	const finish = (operator: string): void => {
		const opening = OPENING.exec(text)![0];
		pipelines.push({ opening, text: text.slice(opening.length), operator, commands: commands.map(ownWords) });
		[text, commands] = ['', [['']]];
	};
	const add = (token: string): void => {
		const words = commands.at(-1)!;
		const isInside = wasInWord && scanner.isInWord;
		const isOutside = !wasInWord && !scanner.isInWord;
		wasInWord = scanner.isInWord;
		const endsCommand =
			token === '\n' && !scanner.hasBackslash && words.some((word) => !/^(?:do|then|else|\{|)$/.test(word));
		if (isOutside && (endsCommand || OPERATOR.test(token))) return finish(token);
		text += token;
		if (isOutside && token === '|') commands.push(['']);
		else if (isOutside && /^(?:\s+|\\|\()$/.test(token)) words.push('');
		else if (isInside || !/^["']$/.test(token)) words.push(words.pop()! + token);
	};
	const lines = code.split('\n');
	while (lines.length > 0) {
		for (const token of scanner.tokens(lines.shift()!)) add(token);
		if (scanner.isInHeredoc && !scanner.isInWord) break;
		if (lines.length > 0) add('\n');
	}
	finish('');
	return { pipelines, heredoc: ['', ...lines].join('\n') };
}

function ownWords(written: string[]): string[] {
	const words = written.filter(Boolean);
	const start = words.findIndex((word) => !/^(?:(?:do|then|else|if|\{|sudo|env|-[EH])$|\w+=)/.test(word));
	return start < 0 ? words : words.slice(start);
}
