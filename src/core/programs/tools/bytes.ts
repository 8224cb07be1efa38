import { requireMemory } from '../../sim/limits/limits.ts';
import { work, type Process } from '../../sim/process.ts';
import { readAll, type ReadEnd } from '../../sim/stream.ts';
import { bytesOf, splitBytes } from '../../sim/utf8.ts';

/** Memory charged for each byte that is held in a number array. */
const BYTE_SIZE = 8;

/**
 * Reads all remaining input as bytes.
 * @throws LimitError if it exceeds the memory limit.
 */
export function* readBytes(from: ReadEnd): Process<number[]> {
	const text = yield* readAll(from);
	requireMemory(text.length * BYTE_SIZE);
	yield* work(text.length / 16);
	return bytesOf(text);
}

/**
 * Reads up to `count` bytes, so it also works on endless input.
 * @throws LimitError if they exceed the memory limit.
 */
export function* readSomeBytes(from: ReadEnd, count: number): Process<number[]> {
	let text = '';
	while (text.length < count) {
		const chunk = yield* from.read();
		if (chunk === undefined) break;
		text += splitBytes(chunk);
		requireMemory(text.length * BYTE_SIZE);
	}
	yield* work(text.length / 16);
	return bytesOf(text.slice(0, count));
}

/** Breaks text into newline-terminated lines of `width` characters. */
export function wrapLines(text: string, width: number): string {
	let lines = '';
	for (let at = 0; at < text.length; at += width) lines += `${text.slice(at, at + width)}\n`;
	return lines;
}

/** Parses a size such as '4k' or '2MB' into bytes. Returns undefined if it is invalid. */
export function parseSize(text: string): number | undefined {
	const [, digits, unit = '', base] = /^(\d+)(?:([cwbkKMGT])(iB|B)?)?$/.exec(text) ?? [];
	if (digits === undefined) return undefined;
	const factor =
		{ '': 1, c: 1, w: 2, b: 512 }[unit] ?? (base === 'B' ? 1000 : 1024) ** ('KMGT'.indexOf(unit.toUpperCase()) + 1);
	return Number(digits) * factor;
}
