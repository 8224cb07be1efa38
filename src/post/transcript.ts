// Splits a code block into commands, their output, and comments.
import { isCertainOutput, isKnownCommand, isLikelyOutput } from './line-kinds.ts';
import { lineStart } from './post-limits.ts';
import {
	startsWithInnerPrompt,
	promptHeading,
	splitAmbiguousPrompt,
	splitPrompt,
	innerPromptInput,
	type PromptedLine
} from './prompts.ts';
import { commandLines } from './shell-scanner.ts';

export interface TranscriptCommand extends PromptedLine {
	type: 'command';
	output: string;
	/** Lines of input for an interactive program that the command started. */
	typed?: string[];
	/** The 0-based line number within the block. */
	line: number;
}

/** An entry of type 'text' is a comment, or output with no preceding command. */
export type TranscriptEntry = TranscriptCommand | { type: 'text'; text: string; line: number };

interface TranscriptOptions {
	/**
	 * An earlier command that opened a shell in a container. It's run again if this block starts with that shell's
	 * prompt.
	 */
	shell?: { node: string; text: string } | undefined;
	/**
	 * True if the author marked the block as runnable. Lines without a prompt then count as commands, unless they're
	 * clearly output.
	 */
	isScript?: boolean;
}

const JOIN_OFFER = /To add a \w+ to this swarm, run the following|run the following command:$/;
const SHOWS_YAML = /^(?:sudo +)?(?:cat|vim?|nano) \S+\.ya?ml$/;
/** Matches lines that end a YAML listing: a numbered step, a Chinese sentence, or vim's `:wq`. */
const AFTER_YAML = /^(?:\d+[).、）]|\p{Script=Han}|:wq)/u;
const COMMENT = /^\s*(?:#|\/\/)/;
/**
 * Stop looking for continuation lines after this many unterminated commands, because each one scans the rest of the
 * block.
 */
const UNFINISHED_MAX = 10;

export const readTranscript = (code: string, options: TranscriptOptions = {}): TranscriptEntry[] =>
	new TranscriptReader(code, options).read();

class TranscriptReader {
	private readonly lines: string[];
	private readonly entries: TranscriptEntry[] = [];
	private readonly hasClearPrompts: boolean;
	/** True if the block's commands have prompts, so lines without a prompt are output. */
	private readonly hasPrompts: boolean;
	private readonly isScript: boolean;
	/** The index of the current command's latest output line, or undefined if it has no output yet. */
	private lastOutput: number | undefined;
	private unfinished = 0;

	constructor(code: string, { shell, isScript = false }: TranscriptOptions) {
		const indent = /^\n*([ \t]*)/.exec(code)![1]!;
		this.lines = code.split('\n').map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line));
		this.isScript = isScript;
		const prompted = this.lines.findIndex((line) => splitPrompt(line));
		const bare = this.lines.findIndex((line, i) => isKnownCommand(line) && !isLikelyOutput(line) && !this.isOffered(i));
		this.hasClearPrompts = prompted >= 0 && (bare < 0 || prompted < bare);
		// If other commands have no prompt, treat `# docker …` as a comment rather than a root prompt.
		this.hasPrompts =
			this.hasClearPrompts || startsWithInnerPrompt(code) || (bare < 0 && this.lines.some(splitAmbiguousPrompt));
		if (shell && startsWithInnerPrompt(code))
			this.entries.push({ type: 'command', prompt: '', node: shell.node, text: shell.text, output: '', line: 0 });
	}

	read(): TranscriptEntry[] {
		for (let i = 0; i < this.lines.length; i++) {
			const line = this.lines[i]!;
			if (promptHeading(line) || this.addTyped(line)) continue;
			const start = this.commandAt(i);
			if (!start) this.addOutput(i);
			else if (start.text.startsWith('#')) this.addText(start.text, i);
			else if (start.text) i += this.addCommand(start, i) - 1;
		}
		return this.entries;
	}

	private get command(): TranscriptCommand | undefined {
		const last = this.entries.at(-1);
		return last?.type === 'command' ? last : undefined;
	}

	/** Returns true if the line is the join command in the output of `docker swarm init` or `join-token`. */
	private isOffered(i: number): boolean {
		const above = this.lines.slice(Math.max(0, i - 4), i).findLast((line) => line.trim()) ?? '';
		return this.lines[i]!.includes('swarm join ') && JOIN_OFFER.test(above.trimEnd()) && !COMMENT.test(above);
	}

	private commandAt(i: number): PromptedLine | undefined {
		const line = this.lines[i]!;
		const prompted = splitPrompt(line);
		if (prompted && !(/^\s/.test(line) && this.isOffered(i)))
			return { ...prompted, node: promptHeading(this.lines[i - 1] ?? '')?.name ?? prompted.node };
		if (!this.hasPrompts) return this.isBareCommand(i) ? { prompt: '', node: '', text: line.trim() } : undefined;
		const next = this.lines[i + 1];
		const isRoot = this.command?.prompt === '#' || /^(?:su|sudo (?:su|-[is]))\b/.test(this.command?.text ?? '');
		const isComment = this.hasClearPrompts && !isRoot && (!next || next.startsWith('#') || splitPrompt(next));
		return isComment || /^#\s{3}/.test(line) ? undefined : splitAmbiguousPrompt(line);
	}

	private isBareCommand(i: number): boolean {
		const line = this.lines[i]!;
		const text = line.trim();
		const above = lineStart(this.command?.text ?? '');
		if (!text || COMMENT.test(line) || this.isOffered(i) || innerPromptInput(line) !== undefined) return false;
		if (text.includes('swarm join --token SWMTKN') && /^\s{2}/.test(line) && /swarm (?:init|join-token)/.test(above))
			return false;
		if (isKnownCommand(text)) return /^ ?\S/.test(line) || this.lastOutput === undefined;
		// Treat the line as output if it follows output, or repeats an argument: many Docker commands print the name passed
		// to them.
		if (this.lastOutput === i - 1 || (above.includes('docker ') && above.split(' ').includes(text))) return false;
		return this.isScript && this.lastOutput === undefined ? !isCertainOutput(text) : !isLikelyOutput(line);
	}

	/** Adds a command with its continuation lines, and returns the number of lines consumed. */
	private addCommand(start: PromptedLine, i: number): number {
		const lines =
			this.unfinished < UNFINISHED_MAX ? commandLines(start.text, this.lines, i + 1, this.hasPrompts) : undefined;
		if (!lines) this.unfinished++;
		this.entries.push({ type: 'command', ...start, text: lines?.join('\n') ?? start.text, output: '', line: i });
		this.lastOutput = undefined;
		return lines?.length ?? 1;
	}

	private addTyped(line: string): boolean {
		const { command } = this;
		const typed = innerPromptInput(line);
		if (line.startsWith('^C')) command?.typed?.push('^C');
		if (command && typed) (command.typed ??= []).push(typed);
		return command !== undefined && typed !== undefined;
	}

	private addOutput(i: number): void {
		const { command } = this;
		const line = this.lines[i]!;
		const next = this.lines[i + 1] ?? '';
		const isInYaml = SHOWS_YAML.test(lineStart(command?.text ?? ''));
		const isBeforeCommand = this.hasPrompts
			? (splitPrompt(next) ?? splitAmbiguousPrompt(next))
			: !isInYaml || isKnownCommand(next);
		const isComment = line.startsWith('#') && isBeforeCommand;
		if (!command || isComment || (isInYaml && AFTER_YAML.test(line))) this.addText(line, i);
		else command.output += `${line}\n`;
		if (isComment) this.lastOutput = undefined;
		else if (line.trim() && !COMMENT.test(line)) this.lastOutput = i;
	}

	private addText(text: string, line: number): void {
		const last = this.entries.at(-1);
		if (last?.type === 'text') last.text += `\n${text}`;
		else if (text) this.entries.push({ type: 'text', text, line });
	}
}
