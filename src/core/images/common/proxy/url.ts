import { bytesOf, textOf } from '../../../sim/utf8.ts';

/** Decodes percent-encoding, such as %41 to A. */
export function unescapeUrl(text: string): string {
	return text.replace(/(%[\da-f]{2})+/gi, (escaped) =>
		textOf(
			escaped
				.split('%')
				.slice(1)
				.map((hex) => parseInt(hex, 16))
		)
	);
}

/** Percent-encodes the characters that aren't allowed in a URL path. */
export function escapeUrl(path: string): string {
	return path.replace(/[^!-~]+|[#%?]/gu, (text) =>
		bytesOf(text)
			.map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`)
			.join('')
	);
}
