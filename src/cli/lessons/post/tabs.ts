// Handles Hugo's tab shortcodes, which show variants for different operating systems.
import type { Warn } from './pieces.ts';

const GROUP = /^ *\{\{[<%] *(tabs|tabpane|codeblock)(?![\w-]).*\n([^]*?)^ *\{\{[<%] *\/ *\1(?![\w-]).*/gm;
const TAB = /^( *)\{\{[<%] *((?:codeblock-)?tab\b.*)\n([^]*?)^ *\{\{[<%] *\/ *(?:codeblock-)?tab\b.*/gm;
const OTHER_SYSTEM = /\b(?:powershell|pwsh|windows|cmd|mac(?:os)?)\b/i;
const OUR_SYSTEM = /\b(?:bash|sh|linux|ubuntu)\b/i;

/**
 * Converts tabs to plain Markdown, preserving line numbers. If there's a Linux tab, tabs for other systems are dropped.
 */
export function withoutTabs(body: string, warn: Warn): string {
	return body.replace(GROUP, (group, _name: string, inside: string, start: number) => {
		const tags = [...inside.matchAll(TAB)].map(([, , tag]) => tag!);
		if (tags.length === 0) return group;
		const hasOurs = tags.some((tag) => OUR_SYSTEM.test(tag));
		const plain = inside.replace(TAB, (tab, indent: string, tag: string, content: string, at: number) => {
			if (hasOurs && OTHER_SYSTEM.test(tag) && !OUR_SYSTEM.test(tag)) {
				const line = (body.slice(0, start) + inside.slice(0, at)).split('\n').length + 1;
				warn(line, "this tab is left out, because the lesson's machines run Linux.");
				return tab.replace(/.+/g, '');
			}
			const text = content.replace(new RegExp(`^${indent}`, 'gm'), '');
			const language = /(?:^codeblock-tab +|lang=)"?(\w+)/.exec(tag)?.[1];
			return language && !text.includes('```') ? `\`\`\`${language}\n${text}\`\`\`` : `\n${text}`;
		});
		return `\n${plain}`;
	});
}
