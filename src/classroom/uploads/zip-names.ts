import { textIn } from '../../common/text-in.ts';

/** The upper half of code page 850, which Windows uses for names in Western zip files. Browsers can't decode it. */
const WESTERN =
	'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\xad±‗¾¶§÷¸°¨·¹³²■\xa0';

// The list at the end of a zip file (PKWARE's APPNOTE, 4.3.12).
const SIGNATURE = 0x02014b50;
const HEADER_BYTES = 46;
const UTF8_FLAG = 0x800;
const MOST_LIST_BYTES = 10_000_000;

/**
 * fflate decodes a name as UTF-8 if the zip file says so, and otherwise gives a character for each byte. It doesn't say which it
 * has done, and "Müller" could be either.
 * @returns what turns fflate's names into the real ones
 */
export function nameReader(zip: Uint8Array): (name: string) => string {
	let declared: Set<string> | undefined;
	return (name) => {
		if (!/[\x80-\xff]/.test(name) || /[^\0-\xff]/.test(name) || (declared ??= utf8Names(zip)).has(name)) return name;
		const bytes = Uint8Array.from(name, (character) => Math.max(0x20, character.charCodeAt(0)));
		// macOS writes UTF-8 without saying so, and Chinese Windows writes GBK.
		const text = textIn(bytes, []);
		return text.length < bytes.length
			? text
			: name.replace(/[\x80-\xff]/g, (one) => WESTERN[one.charCodeAt(0) - 0x80]!);
	};
}

function utf8Names(zip: Uint8Array): Set<string> {
	const view = new DataView(zip.buffer, zip.byteOffset, zip.length);
	const names = new Set<string>();
	for (let at = Math.max(0, zip.length - MOST_LIST_BYTES); at + HEADER_BYTES < zip.length; at++) {
		if (view.getUint32(at, true) !== SIGNATURE || !(view.getUint16(at + 8, true) & UTF8_FLAG)) continue;
		const name = zip.subarray(at + HEADER_BYTES, at + HEADER_BYTES + view.getUint16(at + 28, true));
		names.add(new TextDecoder().decode(name));
		at += name.length;
	}
	return names;
}
