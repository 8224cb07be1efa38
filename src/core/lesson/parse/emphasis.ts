/**
 * Reports emphasis that Markdown would render as literal asterisks. This happens when the emphasis ends with
 * punctuation and no space follows, which is common in Chinese. Source: CommonMark 0.31, delimiter runs.
 */
export function checkEmphasis(body: string, firstLine: number, report: (line: number, problem: string) => void): void {
	body
		.replace(/^```.*?(?:^```[ \t]*$|$(?!.))/gms, (fence) =>
			/^```(note|hint)/.test(fence) ? fence : fence.replace(/[^\n]/g, '')
		)
		.split('\n')
		.forEach((text, i) => {
			const stars = [...text.replace(/`[^`]*`/g, (code) => '`'.repeat(code.length)).matchAll(/\*+/g)];
			stars.forEach(({ 0: run, index }, n) => {
				const [before, after] = [text[index - 1] ?? ' ', text[index + run.length] ?? ' '];
				const [inside, outside] = n % 2 === 0 ? [after, before] : [before, after];
				if (/[\p{P}\p{S}]/u.test(inside) && !/[\s\p{P}\p{S}]/u.test(outside))
					report(
						firstLine + i,
						`\`${run}\` next to \`${inside}\` doesn't work as emphasis here. Move the \`${inside}\` outside the asterisks.`
					);
			});
		});
}
