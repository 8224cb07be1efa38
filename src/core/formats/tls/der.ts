import { bytesFromBase64, bytesToBase64 } from '../base64.ts';

/** The subset of ASN.1 DER (X.690) and PEM (RFC 7468) that certificates and keys need. */
export const TAG = {
	boolean: 0x01,
	integer: 0x02,
	bits: 0x03,
	octets: 0x04,
	null: 0x05,
	oid: 0x06,
	utf8: 0x0c,
	printable: 0x13,
	ascii: 0x16,
	utcTime: 0x17,
	time: 0x18,
	sequence: 0x30,
	set: 0x31,
	/** The base tag of context-specific constructed fields. Add the field number to it. */
	field: 0xa0
} as const;

export type Bytes = readonly number[];

export interface Element {
	tag: number;
	content: Bytes;
	/** The complete encoding, including the tag and length. */
	whole: Bytes;
}

export class DerError extends Error {
	override name = 'DerError';
}

/** Parses a series of consecutive DER elements. @throws DerError */
export function elementsOf(bytes: Bytes): Element[] {
	const elements: Element[] = [];
	for (let at = 0; at < bytes.length;) {
		const first = bytes[at + 1] ?? 0;
		const start = at + 2 + (first < 0x80 ? 0 : first - 0x80);
		const end = start + (first < 0x80 ? first : numberOf(bytes.slice(at + 2, start)));
		if (end > bytes.length) throw new DerError();
		elements.push({ tag: bytes[at]!, content: bytes.slice(start, end), whole: bytes.slice(at, end) });
		at = end;
	}
	return elements;
}

/**
 * Returns an element's content.
 * @throws DerError if the element is missing or has a different tag
 */
export function contentOf(element: Element | undefined, tag: number): Bytes {
	if (element?.tag !== tag) throw new DerError();
	return element.content;
}

/** Parses the children of a constructed element, which is a SEQUENCE by default. @throws DerError */
export function membersOf(element: Element | undefined, tag: number = TAG.sequence): Element[] {
	return elementsOf(contentOf(element, tag));
}

/** Returns the result of `read`, or undefined if it throws a DerError. */
export function tryParseDer<T>(read: () => T): T | undefined {
	try {
		return read();
	} catch (error) {
		if (error instanceof DerError) return undefined;
		throw error;
	}
}

export function numberOf(bytes: Bytes): number {
	return bytes.reduce((sum, byte) => sum * 256 + byte, 0);
}

/** Decodes an OID into dotted form, such as '2.5.4.3'. @throws DerError */
export function oidOf(element: Element | undefined): string {
	const [first = 0, ...rest] = contentOf(element, TAG.oid);
	const numbers = [Math.floor(first / 40), first % 40];
	let number = 0;
	for (const byte of rest) {
		number = number * 128 + (byte & 0x7f);
		if (byte >= 0x80) continue;
		numbers.push(number);
		number = 0;
	}
	return numbers.join('.');
}

export function encode(tag: number, ...parts: Bytes[]): Bytes {
	const content = parts.flat();
	if (content.length < 0x80) return [tag, content.length, ...content];
	const length = bytesOfHex(content.length.toString(16));
	return [tag, 0x80 + length.length, ...length, ...content];
}

export function encodeOid(oid: string): Bytes {
	const [first = 0, second = 0, ...rest] = oid.split('.').map(Number);
	const digits = (number: number): number[] => {
		const bytes = [number & 0x7f];
		for (let left = number >>> 7; left > 0; left >>>= 7) bytes.unshift(0x80 | (left & 0x7f));
		return bytes;
	};
	return encode(TAG.oid, [first * 40 + second], rest.flatMap(digits));
}

export function hexOf(bytes: Bytes, separator = ''): string {
	return bytes.map((byte) => byte.toString(16).padStart(2, '0')).join(separator);
}

export function bytesOfHex(hex: string): number[] {
	return ((hex.length % 2 === 0 ? hex : `0${hex}`).match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16));
}

interface PemBlock {
	/** The label in the BEGIN line, such as 'CERTIFICATE'. */
	label: string;
	bytes: Bytes;
	/** True if the block has the `Proc-Type` header of legacy PEM encryption. */
	isEncrypted: boolean;
}

/** Parses the blocks of a PEM file. Text between the blocks is ignored. */
export function pemBlocks(text: string): PemBlock[] {
	const blocks: PemBlock[] = [];
	let label: string | undefined;
	let body = '';
	for (const line of text.replace(/^\ufeff/, '').split('\n')) {
		const [, edge, name] = /^-----(BEGIN|END) ([A-Z0-9 ]+)-----\s*$/.exec(line) ?? [];
		if (edge === undefined) {
			body += line;
			continue;
		}
		if (edge === 'END' && label !== undefined && name === label)
			blocks.push({ label, bytes: bytesFromBase64(body), isEncrypted: body.startsWith('Proc-Type:') });
		label = edge === 'BEGIN' ? name : undefined;
		body = '';
	}
	return blocks;
}

export function pemOf(label: string, bytes: Bytes): string {
	const lines = bytesToBase64(bytes).match(/.{1,64}/g) ?? [];
	return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`;
}
