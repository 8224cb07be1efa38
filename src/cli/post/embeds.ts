// Finds the lessons and figures that a post embeds.
import { isLocalAddress } from '../../classroom/homework-link.ts';
import { parsePost } from './read-post.ts';

export interface Embeds {
	/** Lesson IDs, and the addresses of lessons on other sites. */
	lessons: string[];
	/** Figure names. A figure that the post defines itself has an empty one. */
	figures: string[];
	/** The addresses of Swarmlab's scripts and frames that only work on the author's computer or network. */
	unreachable: string[];
}

const SOURCES = 'script[src*="embed.js"], iframe[src*="embed.html"], iframe[src*="embed/figures/"]';
/** Stands for the blog's address, which relative addresses are resolved against. */
const BLOG = 'https://blog.example/';

/** @throws InputError */
export function embedsIn(file: string, text: string): Embeds {
	const document = parsePost(file, text);
	const urls = [...document.querySelectorAll(SOURCES)].flatMap((element) => {
		const source = element.getAttribute('src')!;
		return URL.canParse(source, BLOG) ? new URL(source, BLOG) : [];
	});
	const labs = [...document.querySelectorAll('swarm-lab')];
	const values = (option: string): string[] =>
		[...labs.map((lab) => lab.getAttribute(option)), ...urls.map((url) => url.searchParams.get(option))].flatMap(
			(value) => value?.trim() ?? []
		);
	const framed = urls.flatMap(({ pathname }) => /embed\/figures\/([^._][^.]*)\./.exec(pathname)?.[1] ?? []);
	return {
		lessons: values('lesson').filter(Boolean),
		figures: [...values('figure'), ...framed],
		unreachable: urls.map(({ href }) => href).filter(isLocalAddress)
	};
}
