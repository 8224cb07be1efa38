import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Generator } from './generators.ts';
import { POST_TAG, readRecipe, type Variant } from './recipes.ts';

export const TITLES = {
	embeds: 'A first look at Docker Swarm',
	runnable: 'A swarm of three',
	about: 'About these notes'
};
export type Post = keyof typeof TITLES;

export const markdownOf = (post: Post): string =>
	readFileSync(join(import.meta.dirname, 'posts', `${post}.md`), 'utf8');

export const fixtureOf = ({ name }: Generator, post: Post): string =>
	join(import.meta.dirname, 'fixtures', `${name.toLowerCase()}-${post}.html`);

/** Returns a post's Markdown source for a generator. Only the runnable post's `tag` variant uses line numbers. */
export function sourceOf(generator: Generator, post: Post, variant: Variant): string {
	const { html, raw } = readRecipe(generator.name, variant);
	const lines = { runnable: html, embeds: html.replace(POST_TAG, ''), about: '' }[post];
	const text = markdownOf(post).replace(/^```(\w+)\n([^]*?)^```$/gm, (plain, language: string, code: string) => {
		const block = post === 'runnable' && variant === 'tag' ? generator.numbered(language, code) : plain;
		return code.includes('{{') && raw.length > 0 ? [raw[0], block, raw[1]].join('\n') : block;
	});
	const links = Object.keys(TITLES).map((name) => `[Go to ${name}](/${name}/)`);
	return `---\ntitle: ${TITLES[post]}\ndate: 2024-05-01\n---\n\n${lines}\n\n${text}\n${links.join(', ')}\n`;
}
