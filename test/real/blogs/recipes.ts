// Reads each generator's setup from docs/reference/posts.md, so that we test exactly what bloggers copy.
import { readFileSync } from 'node:fs';
import MarkdownIt from 'markdown-it';

const GUIDE = 'docs/bloggers.md';
const PAGE = 'docs/reference/posts.md';
export const POST_TAG = '<swarm-lab post></swarm-lab>';

/** How a blog turns on the Run buttons: with the post's tag, or with an attribute on the script. */
export type Variant = 'tag' | 'attribute';

export interface Recipe {
	/** The folder to pass to `swarmlab site --out`. */
	labFolder: string;
	/** Lines for the generator's configuration file. */
	settings: string;
	/** The HTML to paste into the post. */
	html: string;
	/** The lines that wrap a code block containing `{{`, if the generator would otherwise treat it as a template. */
	raw: string[];
}

function section(title: string): string {
	const found = readFileSync(PAGE, 'utf8')
		.split(/^#+ /m)
		.find((text) => text.startsWith(`${title}\n`));
	if (!found) throw new Error(`${PAGE} has no section "${title}"`);
	return found;
}

/** Returns the first code block in one of the languages, or ''. */
function blockIn(markdown: string, ...languages: string[]): string {
	const fences = new MarkdownIt().parse(markdown, {}).filter(({ type }) => type === 'fence');
	return fences.find(({ info }) => languages.includes(info))?.content.trim() ?? '';
}

export function readRecipe(generator: string, variant: Variant): Recipe {
	const recipe = section(generator);
	const braces = section('Double braces');
	const labFolder = /`--out (\S+)`/.exec(recipe)?.[1];
	const withAttribute = new RegExp(`^\\|.*${generator}.*\\| \`(.+)\``, 'm').exec(section('Without the tag'))?.[1];
	if (!labFolder || !withAttribute) throw new Error(`${PAGE} lacks the folder or the attribute for ${generator}`);
	const adapted = (lines: string): string =>
		variant === 'tag' ? lines : lines.replace(POST_TAG, '').replace(/.*\/embed\.js.*/, withAttribute);
	return {
		labFolder,
		settings: adapted(blockIn(recipe, 'toml', 'yaml', 'js')),
		html: adapted(recipe.includes('/embed.js') ? POST_TAG : blockIn(readFileSync(GUIDE, 'utf8'), 'html')),
		raw: braces.includes(generator) ? blockIn(braces, 'liquid').split('\n') : []
	};
}
