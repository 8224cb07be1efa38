/**
 * The upper half of code page 850, which Western versions of Windows use for file names in zips. TextDecoder doesn't
 * support it.
 */
const CP850 =
	'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\xad±‗¾¶§÷¸°¨·¹³²■\xa0';

// The signature of a zip's central directory header. Source: PKWARE APPNOTE, 4.3.12.
const SIGNATURE = 0x02014b50;
const HEADER_BYTES = 46;
const UTF8_FLAG = 0x800;
const MAX_DIRECTORY_BYTES = 10_000_000;

/**
 * Returns a function that fixes the encoding of file names from fflate. fflate decodes a name as UTF-8 if the zip's
 * flag is set, and as Latin-1 otherwise, but doesn't expose the flag.
 */
export function nameReader(zip: Uint8Array): (name: string) => string {
	let declared: Set<string> | undefined;
	return (name) => {
		if (!/[\x80-\xff]/.test(name) || /[^\0-\xff]/.test(name) || (declared ??= utf8Names(zip)).has(name)) return name;
		// macOS writes UTF-8 without setting the flag, and Chinese Windows writes GBK.
		return (
			decoded(name, 'utf-8') ??
			(hasWideCharacters(name) ? decoded(name, 'gb18030') : undefined) ??
			name.replace(/[\x80-\xff]/g, (one) => CP850[one.charCodeAt(0) - 0x80]!)
		);
	};
}

function decoded(latin1: string, encoding: string): string | undefined {
	try {
		return new TextDecoder(encoding, { fatal: true }).decode(Uint8Array.from(latin1, (one) => one.charCodeAt(0)));
	} catch {
		return undefined;
	}
}

/** True if most non-ASCII bytes occur in runs. In a Western name they occur alone, or in pairs inside a word ("Grüße"). */
function hasWideCharacters(latin1: string): boolean {
	const runs = latin1.replace(/([a-z][\x80-\xff])(?=[\x80-\xff][a-z])/gi, '$1 ').match(/[\x80-\xff]+/g) ?? [];
	return runs.join('').length > 2 * runs.filter((run) => run.length === 1).length;
}

function utf8Names(zip: Uint8Array): Set<string> {
	const view = new DataView(zip.buffer, zip.byteOffset, zip.length);
	const names = new Set<string>();
	for (let at = Math.max(0, zip.length - MAX_DIRECTORY_BYTES); at + HEADER_BYTES < zip.length; at++) {
		if (view.getUint32(at, true) !== SIGNATURE || !(view.getUint16(at + 8, true) & UTF8_FLAG)) continue;
		const name = zip.subarray(at + HEADER_BYTES, at + HEADER_BYTES + view.getUint16(at + 28, true));
		names.add(new TextDecoder().decode(name));
		at += name.length;
	}
	return names;
}
