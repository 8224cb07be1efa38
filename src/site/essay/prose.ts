import { LEGEND, type LegendKind } from '../../app/essay/legend.ts';

export interface ProseParts {
	mark(kind: LegendKind): string;
	/** Returns the caption for a lesson's link card, or undefined if the site has no such lesson. */
	offer(lesson: string): string | undefined;
}

const LINK = /<a href="#([^"]*)"[^>]*>([^]*?)<\/a>/g;
const ONLY_LESSONS = /<p>((?:<a href="#\/lesson\/(?:(?!<\/a>)[^])*<\/a>[\s\p{P}]*)+)<\/p>/gu;
/**
 * Matches the first word or Chinese character. It's kept with the legend icon, so that no line break falls between
 * them.
 */
const FIRST_WORD = /^(?:\p{Script=Han}|[^\s<]*)/u;

/**
 * Adapts lesson HTML for an essay. Adds legend icons and lesson cards, and makes glossary terms work without
 * JavaScript.
 */
export function proseHtml(html: string, parts: ProseParts): string {
	const card = ([, target = '', text]: readonly string[]): string =>
		`<a href="${addressOf(target)}"><small>${parts.offer(target.split('/')[2]!) ?? ''}</small> ${text}</a>`;
	const link = (_: string, target: string, text: string): string => {
		const kind = LEGEND.find((one) => target === `legend-${one}`);
		if (!kind) return `<a href="${addressOf(target)}">${text}</a>`;
		return text.replace(FIRST_WORD, (word) => `<span class="essay-legend">${parts.mark(kind)}${word}</span>`);
	};
	const prose = html
		.replace(
			ONLY_LESSONS,
			(_, links: string) => `<p class="essay-lessons">${[...links.matchAll(LINK)].map(card).join('')}</p>`
		)
		.replace(LINK, link)
		.replaceAll('aria-haspopup="dialog" data-term="', 'popovertarget="term-');
	return prose && `<div class="essay-prose">${prose}</div>`;
}

/** Converts a link target to a URL for an essay's page. Lessons link to their static pages, which load fastest. */
function addressOf(target: string): string {
	const [, lesson, step] = /^\/lesson\/([\w-]+)(\/.+)?$/.exec(target) ?? [];
	if (lesson) return `./${lesson}.html${step ? `#${target}` : ''}`;
	return target.startsWith('/') ? `./#${target}` : `#${target}`;
}
