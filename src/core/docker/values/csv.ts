import { ValueError } from '../errors.ts';

/**
 * Splits one CSV record into fields, like Go's encoding/csv. Quoted fields may contain commas and newlines. @throws
 * ValueError
 */
export function splitCsv(text: string): string[] {
	let rest = text.replace(/^(?:\r?\n)+/, '');
	if (rest === '') throw new ValueError('EOF');
	const fields: string[] = [];
	const parseError = (at: number, why: string): ValueError => {
		const before = text.slice(0, at);
		const line = before.split('\n').length;
		const column = bytes(before.slice(before.lastIndexOf('\n') + 1)) + 1;
		const where = `parse error on line ${line}, column ${column}: ${why}`;
		return new ValueError(line > 1 ? `record on line 1; ${where}` : where);
	};
	const position = (): number => text.length - rest.length;
	for (;;) {
		if (!rest.startsWith('"')) {
			const field = /^[^,\n]*/.exec(rest)![0];
			const quote = field.indexOf('"');
			if (quote >= 0) throw parseError(position() + quote, 'bare " in non-quoted-field');
			fields.push(field);
			rest = rest.slice(field.length);
		} else {
			const field = /^"((?:[^"]|"")*)"/.exec(rest);
			if (!field) throw parseError(text.length, 'extraneous or missing " in quoted-field');
			rest = rest.slice(field[0].length);
			if (rest !== '' && !/^[,\n]/.test(rest))
				throw parseError(position() - 1, 'extraneous or missing " in quoted-field');
			fields.push(field[1]!.replaceAll('""', '"'));
		}
		if (!rest.startsWith(',')) return fields;
		rest = rest.slice(1);
	}
}

function bytes(text: string): number {
	let count = 0;
	for (const char of text) {
		const code = char.codePointAt(0)!;
		count += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
	}
	return count;
}

/** Splits 'key=value' at the first '='. `value` is undefined if there's no '='. */
export function cutPair(field: string): { key: string; value: string | undefined } {
	const at = field.indexOf('=');
	return at < 0 ? { key: field, value: undefined } : { key: field.slice(0, at), value: field.slice(at + 1) };
}
