import { KNOWN_PHRASE } from '../../../../core/redaction/messages.ts';
import { alignedPieces, HASH, isDistinctive, type Hidden } from '../../../../core/redaction/hidden.ts';
import { hasKnownOutput } from './known-output.ts';
import { hiddenIn, piecesOf, type Context, type Group, type Piece } from './line-pieces.ts';
import { PictureRedactor } from '../../../../core/redaction/picture-redactor.ts';
import type { Sources } from './sources.ts';
import { ValueFinder } from '../../../../core/redaction/value-finder.ts';

/** Every value gets the same mask, so that its length stays hidden too. */
export const MASK = '••••••';
const SWARM_KEY = /^SWM(?:TKN|KEY)-\d-/;
/** Secrets that are recognized by their own form, even if no command has them. The first group is the part that stays. */
const TOKENS = [
	/()(SWM(?:TKN|KEY)-\d-[\w+/=-]+)/g,
	/(\w:\/\/[\w.-]*:)([^\s•]+)(?=@)/g,
	/(token:\/\/)(\w+)/g,
	/(\b(?:Bearer|Authorization: Basic) +)([\w.+/=~-]+)/gi,
	/("auth": *")([^"•]+)/g,
	/(\b(?:gh[pousr]_|github_pat_|glpat-|dckr_pat_))([\w-]+)/g,
	/(PRIVATE KEY-----\s+)([\w+/=\s]+)/g,
	new RegExp(`()(${HASH.source})`, 'g')
];
/** Matches a variable in output, whose value ends with its line, or with its string in JSON. */
const VARIABLE = /(?<=")[A-Z][A-Z\d_]+=(?:[^"\\\n]|\\.)+|\b[A-Z][A-Z\d_]+=.+/g;
/** Matches the lines of Docker's progress displays, whose numbers and words are Docker's own. */
const PROGRESS =
	/^(?:overall progress: \d+ out of \d+ tasks|verify: (?:Service \w* ?converged|Waiting \d+ seconds to verify that tasks are stable\.*))\s*$/;
const SET_VARIABLE = /(?:^|[\s;(])(?:(\w+)=|for +(\w+)|read +(?:-\w+ +)*(\w+))/g;

/** Hides every value in a picture's texts, unless it's known to be harmless, the lesson supplied it, or the author shows it. */
export class Mask {
	/** The values that this mask has met so far. Those in commands are included even if the author shows them. */
	readonly found = new Map<string, Hidden>();
	/** True if the session has a value that its link would give away. The simulation's own tokens don't count. */
	readonly hasOwnValues: boolean;
	private readonly context: Context;
	private readonly lines = new Map<string, Group>();
	private readonly supplied: ReadonlySet<string>;
	private readonly inValues: ValueFinder;
	private readonly inSentences: ValueFinder;

	/** @param shown the values that the author has chosen to show */
	constructor(
		private readonly sources: Sources,
		private readonly shown: ReadonlySet<string> = new Set()
	) {
		const { commands, lessonCommands, names, placementKeys, settings } = sources;
		const variables = [...commands.join('\n').matchAll(SET_VARIABLE)].map((match) => match.slice(1).join(''));
		this.context = {
			redactor: new PictureRedactor(names, placementKeys),
			variables: new Set(['HOME', 'PWD', 'USER', 'HOSTNAME', ...variables])
		};
		this.supplied = new Set(lessonCommands.flatMap((line) => hiddenIn(this.parsed(line))).map(keyOf));
		const values = [
			...commands.flatMap((line) => hiddenIn(this.parsed(line))),
			...settings.flatMap(([name, value]) => hiddenIn(this.settingOf(name, value)))
		].filter((hidden) => !this.supplied.has(keyOf(hidden)));
		this.hasOwnValues = values.some(({ value }) => !SWARM_KEY.test(value));
		const hidden = values.filter(({ value }) => !shown.has(value));
		const kept = new Set([...names, ...shown]);
		this.inValues = new ValueFinder(hidden, kept);
		this.inSentences = new ValueFinder(hidden, kept, isDistinctive);
	}

	command(line: string): string {
		return this.withoutTokens(this.textOf(this.parsed(line)));
	}

	/** Masks what the command `line` has printed. */
	output(line: string, output: string): string {
		if (output.trim() === '') return output;
		if (!this.sources.lessonCommands.includes(line) && !hasKnownOutput(line))
			return this.textOf({ value: output.trim(), label: '' });
		return this.quoted(output).replace(VARIABLE, (pair) => {
			const [name, value] = pair.split(/=(.*)/) as [string, string];
			return `${name}=${value.includes(MASK) ? MASK : this.setting(name, value)}`;
		});
	}

	/** Masks the value of a variable or a label. */
	setting(name: string, value: string): string {
		return this.textOf(this.settingOf(name, value));
	}

	/** Masks a text that can quote any value, such as an error, a URL or a server's reply. */
	quoted(text: string): string {
		const lines = this.withoutTokens(text).split('\n');
		return lines.map((line) => (isDockersOwn(line) ? line : this.inValues.replace(line, this.hide))).join('\n');
	}

	/**
	 * Masks a sentence or a label that's already worded. It leaves plain words and small numbers alone, because they may be
	 * our own. So pass the data through `maskedData` first.
	 */
	readonly sentence = (text: string): string => this.inSentences.replace(this.withoutTokens(text), this.hide);

	private parsed(line: string): Group {
		if (!this.lines.has(line)) this.lines.set(line, piecesOf(line, this.context));
		return this.lines.get(line)!;
	}

	private settingOf(name: string, value: string): Piece {
		if (this.sources.isInLessonFile(name, value)) return value;
		const pieces = alignedPieces(`${name}=${value}`, `${name}=${this.context.redactor.value(name, value)}`, '');
		const [first, ...rest] = pieces;
		const own = typeof first === 'string' ? [first.slice(name.length + 1), ...rest] : [{ value, label: `${name}=` }];
		return { source: value, pieces: own };
	}

	private textOf(piece: Piece): string {
		if (typeof piece === 'string') return piece;
		if (!('pieces' in piece)) return this.supplied.has(keyOf(piece)) ? piece.value : this.hide(piece);
		const text = piece.pieces.map((one) => this.textOf(one)).join('');
		const isShown = (hidden: Hidden): boolean => this.supplied.has(keyOf(hidden)) || this.shown.has(hidden.value);
		return hiddenIn(piece).every(isShown) ? piece.source : text;
	}

	private withoutTokens(text: string): string {
		const replace = (whole: string, label: string, value: string): string =>
			[...this.shown].some((one) => one !== value && one.includes(value)) ? whole : label + this.hide({ value, label });
		return TOKENS.reduce((masked, pattern) => masked.replace(pattern, replace), text);
	}

	private readonly hide = (hidden: Hidden): string => {
		const { value } = hidden;
		if (!this.found.has(value)) this.found.set(value, hidden);
		return this.shown.has(value) ? value : (SWARM_KEY.exec(value)?.[0] ?? '') + MASK;
	};
}

/** Identifies a value together with its purpose. A lesson's `echo secret` doesn't make `PASSWORD=secret` harmless. */
const keyOf = ({ label, value }: Hidden): string => `${label}\n${value}`;

const isDockersOwn = (line: string): boolean =>
	PROGRESS.test(line) || line.split(': ').every((part) => KNOWN_PHRASE.test(part));
