/**
 * Splits a volume spec at its colons. A colon after a single letter is kept, because it's part of a Windows drive name.
 */
export function volumeSections(spec: string): string[] {
	const sections = [''];
	for (const char of spec) {
		const last = sections[sections.length - 1]!;
		if (char === ':' && !/^\p{L}$/u.test(last)) sections.push('');
		else sections[sections.length - 1] = last + char;
	}
	return sections;
}
