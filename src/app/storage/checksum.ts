/** Returns a short FNV-1a checksum. Links contain these checksums, so the algorithm must never change. */
export function shortChecksum(text: string): string {
	let sum = 0x811c9dc5;
	for (const character of text) sum = Math.imul(sum ^ character.codePointAt(0)!, 16777619);
	return (sum >>> 0).toString(36);
}
