import { bytesToBase64 } from '../formats/base64.ts';
import { bytesOf } from '../sim/utf8.ts';

/** Only this many characters of a value are encoded. */
export const MAX_FORM_LENGTH = 500;
/** Shorter words of a value aren't searched for, because they would match by chance. */
export const MIN_WORD_LENGTH = 3;
/** The bytes that Go and curl, `encodeURIComponent` and `encodeURI` escape. */
const ESCAPED_IN_URLS = [/[^\w.~-]/g, /[^\w.~!*'()-]/g, /[^\w.~!*'()#$&+,/:;=?@-]/g];

/** Returns the forms in which a whole value can reappear: as it is, in JSON, in a URL, and in base64. */
export function encodedForms(value: string): string[] {
	const bytes = bytesOf(value.slice(0, MAX_FORM_LENGTH));
	const inUrls = ESCAPED_IN_URLS.map((escaped) =>
		String.fromCharCode(...bytes).replace(escaped, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`)
	);
	const base64 = bytes.length >= MIN_WORD_LENGTH ? [bytesToBase64(bytes).replaceAll('=', '')] : [];
	return [value, JSON.stringify(value).slice(1, -1), ...inUrls, ...base64];
}
