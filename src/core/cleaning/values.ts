import { fromBase64 } from '../formats/base64.ts';
import { shellQuote } from '../formats/shell-quote.ts';
import { PROGRAMS } from '../redaction/harmless.ts';
import { isDistinctive } from '../redaction/hidden.ts';
import { Excerpt } from '../redaction/setup/excerpt.ts';
import { baseName, Knowledge } from '../redaction/setup/scan.ts';
import { NO_CELL, type Cell, type Entry } from './entry.ts';
import { findValues, passwordFields, urlDecoded, type FoundValues, type Hit } from './find-values.ts';
import type { Reading } from './read-sessions.ts';
import { PIPED_VARIABLE } from './secret-words.ts';
import { positionsOf, wholeWords, type Supplies } from './supplies.ts';
import type { Output } from './watch-replay.ts';

export interface Value {
	text: string;
	label: string;
	isPassword: boolean;
	/** True if the lesson or the simulation has supplied it. */
	isSupplied: boolean;
	/** Where a program printed it before the learner entered it. */
	printed?: { session: number; index: number; at: number };
	occurrences: Occurrence[];
}

/** A value, or a piece of it, in an entry. */
export interface Occurrence {
	entry: Entry;
	/** For each UTF-16 unit from `offset` on, its start and end in the entry. An escape such as `%23` is longer than one. */
	places: readonly (readonly [pos: number, end: number])[];
	offset: number;
}

/** Everything in some sessions that may have to be replaced. */
export interface Inventory {
	/** The values in texts that were entered, in the order of their first appearance. */
	values: Value[];
	/** The values in drafts, latest first. */
	drafted: Value[];
	/** The cells that some program has got. */
	entered: ReadonlySet<Cell>;
	/** The parts of brought files that can't be checked, by path. */
	unchecked: Map<string, Cell[]>;
}

/** Shorter values are only replaced where their name or option gives them away. */
const MIN_REPEAT_LENGTH = 4;
/** A mistyped password is recognised by this many characters in a row. */
const PIECE_LENGTH = 6;
/** A long value, such as a file in a secret, shares short pieces with other texts by chance. */
const LONG = { value: 200, piece: 12 };
/** Some people encode a password before they use it. */
const BASE64 = /^(?:[A-Za-z\d+/=]{4}){2,50}$/;
/** Matches what could be a password's digest or encoding. */
const DIGEST = /[A-Za-z\d+/]{8,}={0,2}/g;

/** Finds the values in the learner's writing, and everywhere that they come up again. */
export function takeInventory(reading: Reading, supplies: Supplies): Inventory {
	return new Search(reading, supplies).run();
}

class Search {
	private readonly known = new Knowledge();
	private readonly values = new Map<string, Value>();
	/** The positions in each entry that belong to a value. */
	private readonly claimed = new Map<Entry, Set<number>>();
	private readonly entered: Entry[];
	private readonly drafts: Entry[];
	private readonly secretNames: Set<string>;
	private readonly findings = new Map<string, FoundValues>();

	constructor(
		private readonly reading: Reading,
		private readonly supplies: Supplies
	) {
		// Sessions with a common beginning have the same entries.
		const all = new Map(
			reading.writing.entries.map((one) => [`${one.kind} ${one.isDraft} ${one.cells.join()} ${one.text}`, one])
		);
		const entries = [...new Set([...all.values(), ...reading.versions.values()])];
		this.entered = entries.filter(({ isDraft }) => !isDraft);
		this.drafts = entries.filter(({ isDraft }) => isDraft);
		this.secretNames = new Set(
			reading.replays.flatMap(({ outputs }) => outputs.flatMap(({ text }) => passwordFields(text)))
		);
		for (const { text } of this.entered)
			for (const [, name] of text.matchAll(PIPED_VARIABLE)) this.secretNames.add(name!);
		for (const { names } of reading.replays) for (const name of names) this.known.names.add(name);
		for (const { kind, name } of entries) if (kind === 'save' || kind === 'nano') this.known.names.add(baseName(name));
	}

	run(): Inventory {
		// Files and commands tell about each other, for example which file a secret is made of.
		for (const entry of this.entered) this.find(entry);
		this.findings.clear();
		for (const entry of this.entered)
			for (const hit of this.find(entry).hits.toSorted((a, b) => b.excerpt.text.length - a.excerpt.text.length))
				this.claim(this.valueOf(hit), entry, placesOf(hit.excerpt));
		const inDrafts = this.drafts.flatMap((entry) => this.find(entry).hits.map((hit) => ({ entry, hit })));
		for (const hit of [...this.inReplays(), ...this.keyLines()]) this.valueOf(hit);
		for (const { hit } of inDrafts) if (hit.isPassword && hit.excerpt.text.length >= PIECE_LENGTH) this.valueOf(hit);
		for (const { text, label, isPassword } of [...this.values.values()]) {
			const decoded = isPassword && BASE64.test(text) ? fromBase64(text).trim() : '';
			if (/^[ -~]+$/.test(decoded)) this.valueOf({ excerpt: Excerpt.of(decoded), label, isPassword });
		}
		for (const value of [...this.values.values()].sort((a, b) => b.text.length - a.text.length))
			this.claimRepeats(value);
		const values = [...this.values.values()].filter((value) => this.firstCell(value) < Infinity);
		for (const value of values) this.checkSupply(value);
		this.claimPieces(values.filter(({ isSupplied }) => !isSupplied));

		const drafted = inDrafts.toReversed().map(({ entry, hit }): Value => {
			const { text } = hit.excerpt;
			const isSupplied = this.values.get(text)?.isSupplied === true || this.supplies.has(text, hit.isPassword);
			const repeats = this.values.get(text)?.occurrences.filter((one) => one.entry.isDraft) ?? [];
			const occurrences = [{ entry, places: placesOf(hit.excerpt), offset: 0 }, ...repeats];
			return { text, label: hit.label, isPassword: hit.isPassword, isSupplied, occurrences };
		});
		return {
			values: [...values.sort((a, b) => this.firstCell(a) - this.firstCell(b)), ...this.printedWords()],
			drafted,
			entered: new Set(this.entered.flatMap(({ cells }) => cells)),
			unchecked: this.uncheckedParts()
		};
	}

	private find(entry: Entry): FoundValues {
		const key = [entry.kind, entry.kind === 'command' ? '' : entry.name, entry.isBrought, entry.text].join('\0');
		if (!this.findings.has(key)) this.findings.set(key, findValues(entry, this.known, this.secretNames));
		return this.findings.get(key)!;
	}

	private valueOf({ excerpt: { text }, label, isPassword }: Hit): Value {
		const value = this.values.get(text) ?? { text, label, isPassword, isSupplied: false, occurrences: [] };
		value.isPassword ||= isPassword;
		this.values.set(text, value);
		return value;
	}

	/** Returns the passwords that programs have got. They may have come through variables, pipes and files. */
	private inReplays(): Hit[] {
		return this.reading.replays.flatMap(({ argumentLists, variables, secrets, edited }) => [
			...edited.flatMap(
				({ path, text }) => this.find({ text, cells: [], kind: 'save', name: path, isDraft: false }).hits
			),
			...[
				...argumentLists.map((words) => words.map(shellQuote).join(' ')),
				...[...variables].map((pair) => `env ${shellQuote(pair)}`)
			].flatMap((text) => this.find({ text, cells: [], kind: 'command', name: '', isDraft: false }).hits),
			...[...secrets].filter(Boolean).map((text) => ({ excerpt: Excerpt.of(text), label: 'secret', isPassword: true }))
		]);
	}

	/** Returns the lines of private keys that were pasted at a prompt, where each is a command of its own. */
	private keyLines(): Hit[] {
		const all = this.entered.flatMap(({ kind, text }) => (kind === 'command' ? text : [])).join('\n');
		return [...all.matchAll(/PRIVATE KEY-----\n((?:[\w+/=]+\n)+)/g)].flatMap(([, lines]) =>
			Excerpt.of(lines!)
				.matches(/.+/g)
				.map((excerpt) => ({ excerpt, label: 'PRIVATE KEY', isPassword: true }))
		);
	}

	private claim(value: Value, entry: Entry, places: Occurrence['places'], offset = 0): void {
		const claimed = this.claimed.get(entry) ?? new Set();
		if (places.some(([position]) => claimed.has(position))) return;
		for (const [from, to] of places) for (let position = from; position < to; position++) claimed.add(position);
		this.claimed.set(entry, claimed);
		value.occurrences.push({ entry, places, offset });
	}

	/** Claims a value where nothing says that it's secret. A word such as `postgres` means something else there. */
	private claimRepeats(value: Value): void {
		const { text, isPassword } = value;
		const isUnique = isDistinctive(text) && !this.supplies.isCommon(text);
		const isOwnWord = text.length >= MIN_REPEAT_LENGTH && !/^\d+$/.test(text) && !this.isCommon(text);
		if (isCommand(text) || (!isUnique && !(isPassword && isOwnWord))) return;
		for (const entry of [...this.entered, ...this.drafts])
			for (const { plain, places } of formsOf(entry))
				for (const at of isUnique ? positionsOf(plain, text) : wholeWords(plain, text))
					if (isUnique || !isInHostName(plain, at, text.length)) this.claim(value, entry, places(at, at + text.length));
	}

	private claimPieces(values: readonly Value[]): void {
		const pieces = new Map<string, { value: Value; offset: number }>();
		for (const value of values)
			if (value.isPassword && !isPlaceholder(value.text) && !isCommand(value.text))
				for (let offset = value.text.length - PIECE_LENGTH; offset >= 0; offset--)
					pieces.set(value.text.slice(offset, offset + PIECE_LENGTH), { value, offset });
		if (pieces.size === 0) return;
		for (const entry of [...this.entered, ...this.drafts])
			for (const { plain, places } of formsOf(entry))
				for (let at = 0; at + PIECE_LENGTH <= plain.length; at++) {
					const { value, offset = 0 } = pieces.get(plain.slice(at, at + PIECE_LENGTH)) ?? {};
					if (!value) continue;
					const isFree = (i: number): boolean => !this.claimed.get(entry)?.has(places(i, i + 1)[0]![0]);
					let length = 0;
					while (
						at + length < plain.length &&
						plain[at + length] === value.text[offset + length] &&
						isFree(at + length)
					)
						length++;
					const piece = plain.slice(at, at + length);
					const isTelling = value.text.length <= LONG.value ? length >= PIECE_LENGTH : length >= LONG.piece;
					if (!isTelling || piece.split(/\s+/).every((word) => this.isCommon(word))) continue;
					const isHost = piece === value.text && isInHostName(plain, at, length);
					if (!isHost) this.claim(value, entry, places(at, at + length), offset);
					at += length - 1;
				}
	}

	private isCommon(text: string): boolean {
		return this.supplies.isCommon(text) || [...this.known.names].some((name) => name.includes(text));
	}

	/** Returns the earliest cell of the value's entered occurrences, or Infinity if the inputs don't have it. */
	private firstCell({ occurrences }: Value): Cell {
		return occurrences
			.flatMap(({ entry, places }) => (entry.isDraft ? [] : places.map(([position]) => entry.cells[position]!)))
			.reduce((first, cell) => (cell === NO_CELL ? first : Math.min(first, cell)), Infinity);
	}

	private checkSupply(value: Value): void {
		const { text, isPassword } = value;
		const printed = isDistinctive(text)
			? this.printedBefore(text, this.reading.times[this.firstCell(value)]!)
			: undefined;
		if (printed) value.printed = printed;
		value.isSupplied =
			printed !== undefined ||
			this.supplies.has(text, isPassword) ||
			(!isPassword && this.isShownAnyway(text)) ||
			this.reading.replays.some(({ swarmKeys }) => swarmKeys.has(text));
	}

	/** Returns true if a plain word in a brought file stays readable elsewhere, as a name or as another setting's value. */
	private isShownAnyway(text: string): boolean {
		const isValueAt = (entry: Entry, at: number): boolean =>
			/[=:] ?["']?$/.test(entry.text.slice(Math.max(0, at - 3), at)) && !this.claimed.get(entry)?.has(at);
		return (
			!isDistinctive(text) &&
			([...this.known.names].some((name) => wholeWords(name, text).length > 0) ||
				this.entered.some(
					(entry) =>
						entry.isBrought &&
						this.find(entry).isParsed &&
						wholeWords(entry.text, text).some((at) => isValueAt(entry, at))
				))
		);
	}

	private printedBefore(text: string, t: number): Value['printed'] {
		const has = (output: Output): boolean => output.t <= t && output.text.includes(text);
		const session = this.reading.replays.findIndex(({ outputs }) => outputs.some(has));
		const output = this.reading.replays[session]?.outputs.find(has);
		return output && { session, index: output.index, at: output.text.indexOf(text) };
	}

	/** Returns the words that the learner has copied from an output. One may be a password in base64. */
	private printedWords(): Value[] {
		const words = new Map<string, Value>();
		for (const entry of this.entered)
			for (const { 0: text, index } of entry.text.matchAll(DIGEST)) {
				const t = this.reading.times[entry.cells[index]!];
				const printed =
					t !== undefined && isDistinctive(text) && (words.get(text)?.printed ?? this.printedBefore(text, t));
				if (!printed) continue;
				if (!words.has(text))
					words.set(text, { text, label: '', isPassword: false, isSupplied: true, printed, occurrences: [] });
				this.claim(words.get(text)!, entry, plainPlaces(index, index + text.length));
			}
		return [...words.values()];
	}

	private uncheckedParts(): Inventory['unchecked'] {
		const brought = [...this.entered, ...this.drafts].filter(({ isBrought }) => isBrought);
		// A file with a syntax error has mostly the same characters as the version that mends it.
		const checked = new Set(brought.flatMap((entry) => (this.find(entry).isParsed ? entry.cells : [])));
		const parts: Inventory['unchecked'] = new Map();
		for (const entry of brought) {
			const { unchecked, isParsed } = this.find(entry);
			for (const [from, to] of unchecked) {
				const positions = plainPlaces(from, to).flatMap(([at]) =>
					/\s/.test(entry.text[at]!) || (!isParsed && checked.has(entry.cells[at]!)) ? [] : at
				);
				if (isParsed && this.supplies.hasLine(entry.text.slice(from - 1, to))) continue;
				if (isPlaceholder(positions.map((at) => entry.text[at]).join(''))) continue;
				parts.set(entry.name, [...(parts.get(entry.name) ?? []), ...positions.map((at) => entry.cells[at]!)]);
			}
		}
		return parts;
	}
}

/** Returns true for a text that cleaning can have left, such as `xxxxxxx2`. */
export const isPlaceholder = (text: string): boolean =>
	/^[x\d_!\s]*$/.test(text) && text.replace(/\D/g, '').length <= text.replace(/[^x]/g, '').length + 1;

/** Returns true for a command that was meant for the shell, and that a prompt has got instead. */
const isCommand = (text: string): boolean => PROGRAMS.has(/^\S+(?= )/.exec(text)?.[0] ?? '');

const isInHostName = (text: string, at: number, length: number): boolean =>
	/\w\.$/.test(text.slice(Math.max(0, at - 2), at)) || /^\.[a-z]/.test(text.slice(at + length, at + length + 2));

const plainPlaces = (from: number, to: number): Occurrence['places'] =>
	Array.from({ length: to - from }, (_, i) => [from + i, from + i + 1] as const);

const placesOf = ({ places }: Excerpt): Occurrence['places'] => places.map((place) => place ?? [-1, -1]);

/** Returns an entry as it's written, and if it has any escapes of URLs, also without them. */
function formsOf({
	text,
	kind
}: Entry): { plain: string; places: (from: number, to: number) => Occurrence['places'] }[] {
	const written = { plain: text, places: plainPlaces };
	if (kind !== 'form' && !/%[\da-f]{2}/i.test(text)) return [written];
	const decoded = urlDecoded(Excerpt.of(text).decoded(/\+/g, () => (kind === 'form' ? ' ' : '+')));
	return [written, { plain: decoded.text, places: (from, to) => placesOf(decoded.slice(from, to)) }];
}
