import { needMemory } from '../../../sim/limits.ts';
import { work, type Process } from '../../../sim/process.ts';
import { readAll, type ReadEnd } from '../../../sim/stream.ts';
import { bytesOf, splitBytes } from '../../../sim/utf8.ts';

/** What a byte takes as an element of an array, with what's made of it. */
const BYTE_SIZE = 8;

/** Everything that's left to read. @throws LimitError */
export function* readBytes(from: ReadEnd): Process<number[]> {
	const text = yield* readAll(from);
	needMemory(text.length * BYTE_SIZE);
	yield* work(text.length / 16);
	return bytesOf(text);
}

/** At most so many bytes, also of an input without end. @throws LimitError */
export function* readSomeBytes(from: ReadEnd, count: number): Process<number[]> {
	let text = '';
	while (text.length < count) {
		const chunk = yield* from.read();
		if (chunk === undefined) break;
		text += splitBytes(chunk);
		needMemory(text.length * BYTE_SIZE);
	}
	yield* work(text.length / 16);
	return bytesOf(text.slice(0, count));
}

/** In lines of that width, each with its newline. */
export function wrapped(text: string, width: number): string {
	let lines = '';
	for (let at = 0; at < text.length; at += width) lines += `${text.slice(at, at + width)}\n`;
	return lines;
}

/** '4k', '1M', '2MB' → bytes; undefined if it's no size. */
export function parseSize(text: string): number | undefined {
	const [, digits, unit = '', base] = /^(\d+)(?:([cwbkKMGT])(iB|B)?)?$/.exec(text) ?? [];
	if (digits === undefined) return undefined;
	const factor =
		{ '': 1, c: 1, w: 2, b: 512 }[unit] ?? (base === 'B' ? 1000 : 1024) ** ('KMGT'.indexOf(unit.toUpperCase()) + 1);
	return Number(digits) * factor;
}
