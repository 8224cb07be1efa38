import MarkdownIt from 'markdown-it';
import { expect, it } from 'vitest';
import { pictureMarkdown } from '../../../../src/app/cluster/pictures/markdown.ts';

it('is a plain image without a link', () => {
	expect(pictureMarkdown('a.gif', '`web.1` is\nrunning.', undefined)).toBe('![web.1 is running.](a.gif)');
});

it('stays one linked image, whatever the text and the address contain', () => {
	const markdown = pictureMarkdown('my (1).gif', 'a](x) <b> \\', 'https://example.org/a_(b/#/session/1-x');
	const [inline] = new MarkdownIt({ html: true }).parseInline(markdown, {});
	const [link, image, ...rest] = inline!.children!;
	expect(link!.attrGet('href')).toBe('https://example.org/a_%28b/#/session/1-x');
	expect(image!.attrGet('src')).toBe('my%20%281%29.gif');
	expect(image!.children!.map(({ content }) => content).join('')).toBe('a](x) <b> \\');
	expect(rest.map(({ type }) => type)).toEqual(['link_close']);
});
