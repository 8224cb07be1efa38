/** A few letters that change with the text (FNV-1a). Links contain them, so the result must stay the same. */
export function shortSum(text: string): string {
	let sum = 0x811c9dc5;
	for (const character of text) sum = Math.imul(sum ^ character.codePointAt(0)!, 16777619);
	return (sum >>> 0).toString(36);
}
