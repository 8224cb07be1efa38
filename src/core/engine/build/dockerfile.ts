import { DockerfileParser, Run, Copy, type Instruction as Parsed } from 'dockerfile-ast';
import { bytesOf } from '../../sim/utf8.ts';
import { ApiError } from '../../api/error.ts';
import { entryOf } from '../../sim/table.ts';
import { jsonList, splitWords } from '../images/dockerfile-words.ts';

export interface Instruction {
	/** The instruction's keyword, in upper case. */
	name: string;
	/** The source text, with continuation lines joined. */
	text: string;
	/** The instruction's flags, such as `--from=x`. */
	flags: readonly (readonly [name: string, value: string])[];
	/** The text after the keyword and the flags. */
	rest: string;
	documents: readonly HereDocument[];
	/** The 1-based line range, or undefined if the instruction isn't in the Dockerfile (such as an ONBUILD trigger). */
	lines?: readonly [first: number, last: number];
}

interface HereDocument {
	name: string;
	content: string;
	/** True if variables in the content are expanded. Quoting the delimiter turns this off. */
	expands: boolean;
}

export interface BuildStage {
	index: number;
	/** The name after AS in lower case, or '' if the stage is unnamed. */
	name: string;
	/** The name of the base image or stage, before variable expansion. */
	base: string;
	from: Instruction;
	instructions: readonly Instruction[];
}

export interface Dockerfile {
	/** The ARGs before the first FROM. */
	args: readonly Instruction[];
	stages: readonly BuildStage[];
}

/** An error that aborts a build. */
export class BuildError extends ApiError {
	constructor(
		message: string,
		readonly details: {
			at?: Instruction;
			/** The exit code of the failed command. */
			code?: number;
			/** Text that BuildKit puts before the message in the final error line. */
			prefix?: string;
		} = {}
	) {
		super('invalid', message);
	}
}

export interface Dialect {
	isBuildKit: boolean;
	/** True to use the messages of Docker 23 and later. */
	isNew: boolean;
}

/** The flags that each instruction accepts. HEALTHCHECK's flags are parsed separately. */
const FLAGS: Readonly<Record<string, readonly string[]>> = {
	ADD: ['chown', 'chmod', 'link', 'checksum', 'keep-git-dir', 'exclude', 'unpack'],
	ARG: [],
	CMD: [],
	COPY: ['from', 'chown', 'chmod', 'link', 'parents', 'exclude'],
	ENTRYPOINT: [],
	ENV: [],
	EXPOSE: [],
	FROM: ['platform'],
	HEALTHCHECK: [],
	LABEL: [],
	MAINTAINER: [],
	ONBUILD: [],
	RUN: ['mount', 'network', 'security'],
	SHELL: [],
	STOPSIGNAL: [],
	USER: [],
	VOLUME: [],
	WORKDIR: []
};

/**
 * Parses a Dockerfile into stages. Source: buildkit frontend/dockerfile/{parser,instructions}.
 * @throws BuildError
 */
export function parseDockerfile(text: string, dialect: Dialect): Dockerfile {
	const instructions = parseInstructions(text, dialect);
	if (instructions.length === 0)
		throw new BuildError(`${dialect.isBuildKit ? '' : 'failed to parse Dockerfile: '}file with no instructions`);
	const args: Instruction[] = [];
	const stages: (BuildStage & { instructions: Instruction[] })[] = [];
	for (const instruction of instructions) {
		const stage = stages.at(-1);
		if (instruction.name === 'FROM') {
			const [base = '', , name = ''] = instruction.rest.split(/\s+/);
			stages.push({ index: stages.length, name: name.toLowerCase(), base, from: instruction, instructions: [] });
		} else if (stage) stage.instructions.push(instruction);
		else if (instruction.name === 'ARG') args.push(instruction);
		else throw new BuildError('no build stage in current context', { at: instruction });
	}
	if (stages.length === 0)
		throw new BuildError(
			dialect.isBuildKit
				? 'dockerfile contains no stages to build'
				: 'No image was generated. Is your Dockerfile empty?'
		);
	return { args, stages };
}

/**
 * Parses instructions that have no Dockerfile line numbers, such as ONBUILD triggers.
 * @throws BuildError
 */
export function parseTriggers(lines: readonly string[], dialect: Dialect): Instruction[] {
	return parseInstructions(lines.join('\n'), dialect).map(({ lines: _, ...instruction }) => instruction);
}

/**
 * Runs `parse` with a temporary `Buffer` polyfill. dockerfile-ast calls `Buffer.from` to detect a byte order mark, and
 * browsers don't have it.
 */
function withBuffer<T>(parse: () => T): T {
	if ('Buffer' in globalThis) return parse();
	Object.assign(globalThis, { Buffer: { from: bytesOf } });
	try {
		return parse();
	} finally {
		// Remove the polyfill, because other libraries use `Buffer` to detect Node.
		Reflect.deleteProperty(globalThis, 'Buffer');
	}
}

function parseInstructions(source: string, dialect: Dialect): Instruction[] {
	const clean = source.replace(/^\ufeff/, '').replaceAll('\r\n', '\n');
	const parsed = withBuffer(() => DockerfileParser.parse(clean));
	const lines = clean.split('\n');
	return parsed.getInstructions().map((each) => {
		const instruction = instructionOf(each, lines, parsed.getEscapeCharacter());
		const problem = validateInstruction(instruction, dialect);
		if (problem === undefined) return instruction;
		throw new BuildError(problem, { at: instruction });
	});
}

/** Builds an Instruction from the source lines, using the ranges that dockerfile-ast found. */
function instructionOf(parsed: Parsed, lines: readonly string[], escape: string): Instruction {
	const { start, end } = parsed.getRange();
	let text = '';
	let next = start.line;
	for (let continues = true; continues && next <= end.line; next++) {
		const line = lines[next]!;
		if (/^\s*(#|$)/.test(line)) continue;
		continues = line.trimEnd().endsWith(escape);
		text += continues ? line.trimEnd().slice(0, -1) : line;
	}
	text = text.trim();
	const word = /^\S*/.exec(text)![0];
	const name = word.toUpperCase();
	let rest = text.slice(word.length).trimStart();
	const flags: [string, string][] = [];
	while (name !== 'HEALTHCHECK' && /^--\S/.test(rest)) {
		const flag = splitWords(rest)[0]!;
		const [key = '', ...value] = flag.slice(2).split('=');
		flags.push([key, value.join('=')]);
		rest = rest.slice(flag.length).trimStart();
	}
	const instruction = { name, text, flags, rest, lines: [start.line + 1, end.line + 1] as const };
	const heredocs = parsed instanceof Run || parsed instanceof Copy ? parsed.getHeredocs() : [];
	const documents = heredocs.map((heredoc) => {
		const last = heredoc.getDelimiterRange()?.start.line;
		if (last === undefined) throw new BuildError('unterminated heredoc', { at: { ...instruction, documents: [] } });
		const { line, character } = heredoc.getStartRange().start;
		const [, dash, quote] = /^<<(-?)(["']?)/.exec(lines[line]!.slice(character)) ?? [];
		const content = lines.slice(next, last).map((each) => `${dash ? each.replace(/^\t+/, '') : each}\n`);
		next = last + 1;
		return { name: heredoc.getName(), content: content.join(''), expands: !quote };
	});
	return { ...instruction, documents };
}

function validateInstruction(instruction: Instruction, dialect: Dialect): string | undefined {
	const { name, rest, documents, lines } = instruction;
	const { isBuildKit, isNew } = dialect;
	if ((name === 'ENV' || name === 'LABEL') && /^[^\s=]+$/.test(rest))
		return `${isBuildKit ? '' : 'failed to parse Dockerfile: '}${name} must have two arguments`;
	if (documents.length > 0 && !isBuildKit)
		return 'swarmlab does not simulate here-documents in the classic builder. They need BuildKit.';
	const syntaxError = findSyntaxError(instruction, dialect);
	return syntaxError && `dockerfile parse error ${isNew ? 'on ' : ''}line ${lines?.[0] ?? 0}: ${syntaxError}`;
}

function findSyntaxError({ name, text, flags, rest }: Instruction, { isNew }: Dialect): string | undefined {
	const known = entryOf(FLAGS, name);
	if (!known && !isNew) return `unknown instruction: ${name}`;
	if (!known) return `unknown instruction: ${/^\S*/.exec(text)![0]}${suggestion(name, Object.keys(FLAGS))}`;
	const flag = flags.find(([key]) => !known.includes(key))?.[0];
	if (flag !== undefined) return isNew ? `unknown flag: --${flag}${suggestion(flag, known)}` : `Unknown flag: ${flag}`;
	const words = jsonList(rest) ?? rest.split(/\s+/).filter((word) => word !== '');
	switch (name) {
		case 'FROM':
			if (words.length === 1) return undefined;
			if (words.length !== 3 || words[1]!.toUpperCase() !== 'AS') return 'FROM requires either one or three arguments';
			if (/^[a-z][\w.-]*$/i.test(words[2]!)) return undefined;
			return `invalid name for build stage: "${words[2]!}", name can't start with a number or contain symbols`;
		case 'ADD':
		case 'COPY':
			if (words.length >= 2) return undefined;
			return `${name} requires at least two arguments, but only one was provided. Destination could not be determined`;
		case 'SHELL':
			return jsonList(rest)?.length ? undefined : 'SHELL requires the arguments to be in JSON form';
		case 'CMD':
		case 'ENTRYPOINT':
		case 'RUN':
			return undefined;
		default: {
			const takesOne = ['MAINTAINER', 'STOPSIGNAL', 'USER', 'WORKDIR'].includes(name);
			return rest === '' ? `${name} requires ${takesOne ? 'exactly' : 'at least'} one argument` : undefined;
		}
	}
}

/**
 * Returns a hint such as ' (did you mean RUN?)' if a candidate is within two edits of `word`. Source: buildkit
 * util/suggest.
 */
export function suggestion(word: string, candidates: readonly string[]): string {
	const [best] = candidates
		.filter((candidate) => Math.abs(candidate.length - word.length) < 3 && candidate.length < 100)
		.map((candidate) => ({ candidate, distance: levenshteinDistance(word, candidate) }))
		.sort((a, b) => a.distance - b.distance);
	return best && best.distance < 3 ? ` (did you mean ${best.candidate}?)` : '';
}

function levenshteinDistance(a: string, b: string): number {
	let above = Array.from({ length: b.length + 1 }, (_, j) => j);
	for (let i = 0; i < a.length; i++) {
		const row = [i + 1];
		for (let j = 0; j < b.length; j++)
			row.push(Math.min(row[j]! + 1, above[j + 1]! + 1, above[j]! + Number(a[i] !== b[j])));
		above = row;
	}
	return above.at(-1)!;
}

export function flagOf({ flags }: Instruction, name: string): string | undefined {
	return flags.find(([key]) => key === name)?.[1];
}
