import { byteLength } from '../../sim/utf8.ts';
import type { Reply } from './commands.ts';

/** Encodes a command as a RESP array of bulk strings. */
export function encodeCommand(words: readonly string[]): string {
	return `*${words.length}\r\n${words.map((word) => `$${byteLength(word)}\r\n${word}\r\n`).join('')}`;
}

/**
 * Splits a redis-cli input line or an inline command into arguments. Returns undefined if the quotes are unbalanced.
 */
export function splitWords(line: string): string[] | undefined {
	const words: string[] = [];
	const pattern = /\s*(?:"((?:\\.|[^"\\])*)"|'((?:\\'|[^'])*)'|([^\s"']+))(?=\s|$)/y;
	const text = line.trim();
	while (pattern.lastIndex < text.length) {
		const match = pattern.exec(text);
		if (!match) return undefined;
		const [, double, single, plain] = match;
		words.push(
			double?.replace(/\\(.)/g, (_, c: string) => ({ n: '\n', t: '\t', r: '\r' })[c] ?? c) ??
				single?.replaceAll("\\'", "'") ??
				plain!
		);
	}
	return words;
}

/**
 * Parses one RESP or inline command from `buffer`. Returns undefined if more data is needed. `words` is undefined if an
 * inline command has unbalanced quotes.
 */
export function parseCommand(buffer: string): { words: string[] | undefined; length: number } | undefined {
	const end = buffer.indexOf('\n');
	if (end < 0) return undefined;
	const line = buffer.slice(0, end).replace(/\r$/, '');
	if (!line.startsWith('*')) return { words: splitWords(line), length: end + 1 };
	const count = Number(line.slice(1));
	const words: string[] = [];
	let at = end + 1;
	for (let i = 0; i < count; i++) {
		const lineEnd = buffer.indexOf('\r\n', at);
		if (lineEnd < 0) return undefined;
		const bytes = Number(buffer.slice(at + 1, lineEnd));
		const word = takeBytes(buffer, lineEnd + 2, bytes);
		if (word === undefined || buffer.length < lineEnd + 4 + word.length) return undefined;
		words.push(word);
		at = lineEnd + 4 + word.length;
	}
	return { words, length: at };
}

/**
 * Returns the substring that starts at `from` and is `bytes` UTF-8 bytes long, or undefined if the text is too short.
 */
function takeBytes(text: string, from: number, bytes: number): string | undefined {
	let to = from;
	let taken = 0;
	while (taken < bytes && to < text.length) {
		const character = String.fromCodePoint(text.codePointAt(to)!);
		taken += byteLength(character);
		to += character.length;
	}
	return taken < bytes ? undefined : text.slice(from, to);
}

export function encodeReply(reply: Reply): string {
	switch (reply.type) {
		case 'status':
			return `+${reply.text}\r\n`;
		case 'error':
			return `-${reply.text}\r\n`;
		case 'integer':
			return `:${reply.value}\r\n`;
		case 'bulk':
			return reply.text === undefined ? '$-1\r\n' : `$${byteLength(reply.text)}\r\n${reply.text}\r\n`;
		case 'array':
			return `*${reply.items.length}\r\n${reply.items.map(encodeReply).join('')}`;
		default:
			return reply satisfies never;
	}
}

export function parseReply(buffer: string, at = 0): { reply: Reply; end: number } | undefined {
	const lineEnd = buffer.indexOf('\r\n', at);
	if (lineEnd < 0) return undefined;
	const text = buffer.slice(at + 1, lineEnd);
	const end = lineEnd + 2;
	switch (buffer[at]) {
		case '+':
			return { reply: { type: 'status', text }, end };
		case '-':
			return { reply: { type: 'error', text }, end };
		case ':':
			return { reply: { type: 'integer', value: Number(text) }, end };
		case '$': {
			if (text === '-1') return { reply: { type: 'bulk', text: undefined }, end };
			const bulk = takeBytes(buffer, end, Number(text));
			return bulk === undefined ? undefined : { reply: { type: 'bulk', text: bulk }, end: end + bulk.length + 2 };
		}
		default: {
			const items: Reply[] = [];
			let next = end;
			for (let i = 0; i < Number(text); i++) {
				const item = parseReply(buffer, next);
				if (!item) return undefined;
				items.push(item.reply);
				next = item.end;
			}
			return { reply: { type: 'array', items }, end: next };
		}
	}
}
