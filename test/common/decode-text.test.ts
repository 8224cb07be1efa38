import { expect, it } from 'vitest';
import { decodeTextFile } from '../../src/common/decode-text.ts';
import { OLD_ENCODINGS, WAYS } from '../support/saved-ways.ts';

// A replacement character that somebody has pasted is ordinary text.
const TEXT = '# café 集群 \ufffd\nservices:\n';

it.each(['Windows line ends', 'old Mac line ends', 'line ends converted twice', 'Notepad', 'UTF-16 LE', 'UTF-16 BE'])(
	'reads the same text from a file with %s',
	(way) => expect(decodeTextFile(WAYS[way]!(TEXT))).toBe(TEXT)
);

it.each(Object.entries(OLD_ENCODINGS))('names the first line that is in %s', (_, name) => {
	expect(() => decodeTextFile(Buffer.concat([Buffer.from('a\r\nb\r# '), name, Buffer.from('\n')]))).toThrow(
		expect.objectContaining({ line: 3, isBinary: false })
	);
});

it.each([
	['a picture', Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0, 0, 13)],
	['UTF-16 without a byte order mark', Buffer.from('services:\n', 'utf16le')]
])('refuses %s', (_, bytes) => {
	expect(() => decodeTextFile(bytes)).toThrow("isn't a text file, or it's UTF-16 without a byte order mark");
});
