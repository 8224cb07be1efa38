import { loadedFrom } from '../../core/grading/marks.ts';
import { sha256Hex } from '../../core/formats/sha256.ts';
import type { Signature } from './progress-file.ts';
import type { Progress } from './progress.ts';

/**
 * Each lesson's ordered step IDs: today's list, and then those of earlier editions. A progress code can only be decoded
 * with the list that it was encoded with.
 */
export type Steps = ReadonlyMap<string, readonly (readonly string[])[]>;

export class CodeError extends Error {
	override name = 'CodeError';
	constructor(readonly kind: 'damaged' | 'newer') {
		super(kind);
	}
}

/** The prefix of a progress code. The rest is alphanumeric, because chat apps may alter other characters. */
const PREFIX = 'swarmlab-2';
/**
 * Matches the supported code versions. Version 1 kept each lesson's trailing zeros, and didn't record whose progress
 * was imported.
 */
const SUPPORTED_PREFIX = /^swarmlab-[12]/i;
const DIGITS = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
/** Timestamps in progress codes are minutes since this date. */
const EPOCH_MS = Date.UTC(2026, 0);
const MINUTE_MS = 60_000;
const CHECK_BYTES = 3;
const MAX_SOURCES = 3;
const MAX_NAME_LENGTH = 60;

/**
 * Encodes progress as a short code for chat messages (about 70 characters for three lessons). It includes each step's
 * state, but not answers.
 *
 * The format is `swarmlab-2`, a two-digit length, and a base 62 payload. The payload holds the learner's ID and name, a
 * timestamp, the names from imported progress, each lesson (without trailing zeros), and a checksum.
 */
export function writeCode(lessons: Readonly<Record<string, Progress>>, signature: Signature, steps: Steps): string {
	const bytes = new ByteBuffer();
	const saved = minutesAt(Date.parse(signature.saved ?? ''));
	bytes.putHex((signature.learner?.id ?? '').padStart(6, '0'));
	bytes.putText(signature.learner?.name ?? '');
	bytes.putNumber(saved);
	const others = loadedFrom({ name: signature.learner?.name ?? '', lessons }).slice(0, MAX_SOURCES);
	bytes.put(others.length);
	for (const other of others) bytes.putText(other.slice(0, MAX_NAME_LENGTH));
	for (const [id, progress] of Object.entries(lessons)) {
		const ids = steps.get(id)?.[0];
		if (!ids) continue;
		const { done, assisted, skipped = [], reached = {}, tries = {} } = progress;
		const own = new ByteBuffer();
		own.putNumber(ids.indexOf(progress.step) + 1);
		const last = Math.max(...ids.map((step) => reached[step] ?? 0));
		own.putNumber(last === 0 ? 0 : Math.max(0, saved - minutesAt(last)) + 1);
		own.putNumber(tries[progress.step] ?? 0);
		const flags = ids.flatMap((step) => [done, assisted, skipped].map((list) => list.includes(step)));
		// The last flag marks the open lesson. Older versions ignore it.
		flags.push(id === signature.open);
		for (let at = 0; at < flags.length; at += 8)
			own.put(flags.slice(at, at + 8).reduce((byte, flag, bit) => byte | (Number(flag) << bit), 0));
		while (own.all.at(-1) === 0) own.all.pop();
		bytes.putHex(lessonHash(id, ids));
		bytes.putNumber(own.all.length);
		bytes.all.push(...own.all);
	}
	bytes.putHex(checksumOf(bytes.all));
	const digits = toBase62(bytes.all);
	return `${PREFIX}${DIGITS[Math.floor(digits.length / 62)]!}${DIGITS[digits.length % 62]!}${digits}`;
}

/** Finds all progress codes in a text such as a chat log, including codes that wrap across lines. */
export function codesIn(text: string): string[] {
	const starts = [...text.matchAll(/\bswarmlab-\d/gi)];
	return starts.map(({ 0: { length }, index }, i) => {
		const end = Math.min(index + 2 * MAX_DIGITS, starts[i + 1]?.index ?? Infinity);
		const [rest = ''] = /^[0-9A-Za-z]*/.exec(text.slice(index + length, end).replace(/\s/g, '')) ?? [];
		return text.slice(index, index + length) + rest.slice(0, 2 + lengthIn(rest));
	});
}

const MAX_DIGITS = 62 * 62;
const lengthIn = (digits: string): number => DIGITS.indexOf(digits[0] ?? '') * 62 + DIGITS.indexOf(digits[1] ?? '');

/**
 * Decodes a progress code. In the result, `unknown` counts the lessons that this site lacks, or whose steps it has
 * never had.
 * @throws CodeError if the code is damaged or from a newer version
 */
export function readCode(
	code: string,
	steps: Steps
): { lessons: Record<string, Progress>; signature: Signature; unknown: number } {
	if (!SUPPORTED_PREFIX.test(code)) throw new CodeError('newer');
	const all = fromBase62(code.slice(PREFIX.length + 2));
	const content = all.slice(0, -CHECK_BYTES);
	if (content.length === 0 || checksumOf(content) !== hexOf(all.slice(-CHECK_BYTES))) throw new CodeError('damaged');
	const bytes = new ByteBuffer(content);
	const id = bytes.hex(3);
	const name = bytes.text();
	const saved = bytes.number();
	const from = Array.from({ length: code[PREFIX.length - 1] === '1' ? 0 : bytes.byte() }, () => bytes.text());
	const known = new Map(
		[...steps].flatMap(([lesson, lists]) => lists.map((ids) => [lessonHash(lesson, ids), { lesson, ids }]))
	);
	const lessons: Record<string, Progress> = {};
	let unknown = 0;
	let open: string | undefined;
	while (!bytes.isAtEnd) {
		const edition = known.get(bytes.hex(LESSON_HASH_BYTES));
		const own = bytes.part(bytes.number());
		if (!edition) {
			unknown++;
			continue;
		}
		const { lesson, ids } = edition;
		const here = ids[own.number() - 1] ?? '';
		const since = own.number();
		const tries = own.number();
		const flags = Array.from({ length: Math.ceil((ids.length * 3 + 1) / 8) }, () => own.byte());
		const isSet = (bit: number): boolean => ((flags[bit >> 3]! >> (bit & 7)) & 1) === 1;
		if (isSet(ids.length * 3)) open = lesson;
		const having = (which: number): string[] => ids.filter((_, i) => isSet(i * 3 + which));
		const [done, assisted, skipped] = [having(0), having(1), having(2)];
		const last = done.at(-1);
		lessons[lesson] = {
			step: here,
			done,
			assisted,
			...(skipped.length > 0 && { skipped }),
			answers: {},
			...(since > 0 && last !== undefined && { reached: { [last]: timeAt(saved - since + 1) } }),
			...(tries > 0 && { tries: { [here]: tries } }),
			...(from.length > 0 && { from })
		};
	}
	const learner = name === '' ? {} : { learner: { id, name } };
	return {
		lessons,
		signature: { ...learner, ...(open && { open }), saved: new Date(timeAt(saved)).toISOString() },
		unknown
	};
}

const minutesAt = (time: number): number => Math.max(0, Math.floor((time - EPOCH_MS) / MINUTE_MS)) || 0;
const timeAt = (minutes: number): number => EPOCH_MS + minutes * MINUTE_MS;

const LESSON_HASH_BYTES = 3;
/**
 * Hashes a lesson's ID and step IDs. Codes store steps by position, so a lesson with different steps must not match.
 */
const lessonHash = (lesson: string, steps: readonly string[]): string =>
	sha256Hex([lesson, ...steps].join(' ')).slice(0, 2 * LESSON_HASH_BYTES);

const hexOf = (bytes: readonly number[]): string => bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('');
const checksumOf = (bytes: readonly number[]): string => sha256Hex(hexOf(bytes)).slice(0, 2 * CHECK_BYTES);

/** Encodes bytes in base 62. A leading 1 is added to preserve leading zero bytes. */
function toBase62(bytes: readonly number[]): string {
	let digits = '';
	for (let rest = BigInt(`0x1${hexOf(bytes)}`); rest > 0n; rest /= 62n) digits = DIGITS[Number(rest % 62n)]! + digits;
	return digits;
}

function fromBase62(digits: string): number[] {
	const number = [...digits].reduce((sum, digit) => sum * 62n + BigInt(DIGITS.indexOf(digit)), 0n);
	return (number.toString(16).slice(1).match(/../g) ?? []).map((hex) => parseInt(hex, 16));
}

/** A byte buffer for sequential writing and reading. */
class ByteBuffer {
	private at = 0;

	constructor(readonly all: number[] = []) {}

	get isAtEnd(): boolean {
		return this.at >= this.all.length;
	}

	put(byte: number): void {
		this.all.push(byte);
	}

	putHex(hex: string): void {
		for (const [byte] of hex.matchAll(/../g)) this.put(parseInt(byte, 16));
	}

	/** Writes a varint: seven bits per byte, with the high bit set on all but the last byte. */
	putNumber(number: number): void {
		for (; number > 127; number = Math.floor(number / 128)) this.put((number % 128) | 128);
		this.put(number);
	}

	putText(text: string): void {
		const bytes = new TextEncoder().encode(text);
		this.putNumber(bytes.length);
		this.all.push(...bytes);
	}

	byte(): number {
		return this.all[this.at++] ?? 0;
	}

	/** Reads the next `length` bytes into a separate buffer. Reading past a buffer's end returns zeros. */
	part(length: number): ByteBuffer {
		return new ByteBuffer(this.all.slice(this.at, (this.at += length)));
	}

	hex(bytes: number): string {
		return hexOf(Array.from({ length: bytes }, () => this.byte()));
	}

	number(): number {
		let number = 0;
		for (let factor = 1; ; factor *= 128) {
			const byte = this.byte();
			number += (byte & 127) * factor;
			if (byte < 128) return number;
		}
	}

	text(): string {
		const length = this.number();
		if (!(length <= this.all.length - this.at)) throw new CodeError('damaged');
		const bytes = Uint8Array.from({ length }, () => this.byte());
		return new TextDecoder().decode(bytes);
	}
}
