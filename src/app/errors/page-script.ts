/** The script for errors.html. It sets up the theme button and the search box, which reads its entries from the DOM. */
import { ErrorMatcher } from '../../core/lesson/errors/matcher.ts';
import { passLanguage } from '../essay/early/pass-language.ts';
import { applyTheme, initThemeToggle } from '../essay/early/theme.ts';

const MAX_MATCHES = 8;

function initSearch(): void {
	const entries = [...document.querySelectorAll('article')].map((article) => {
		const link = article.querySelector('h3 a')!;
		const samples = [...article.querySelectorAll('samp')];
		const messages = samples.map(({ textContent }) => textContent);
		return {
			id: article.id,
			priority: Number(article.dataset['priority']),
			text: { title: link.textContent },
			messages,
			link,
			samples
		};
	});
	const matcher = new ErrorMatcher(entries);
	const field = document.querySelector('textarea')!;
	const list = document.getElementById('matches')!;
	const search = (): void => {
		const matches = matcher.find(field.value).slice(0, MAX_MATCHES);
		const result = matches[0] ? (matches[0].isQuoted ? 'quoted' : 'similar') : field.value.trim() && 'none';
		for (const line of document.querySelectorAll<HTMLElement>('[data-result]'))
			line.hidden = line.dataset['result'] !== result;
		list.replaceChildren(
			...matches.map(({ entry: { link, samples, messages }, message }) => {
				const item = document.createElement('li');
				item.append(link.cloneNode(true), samples[messages.indexOf(message)]!.cloneNode(true));
				return item;
			})
		);
	};
	field.addEventListener('input', search);
	// Search again after back navigation, because the browser restores the field without an input event.
	addEventListener('pageshow', search);
}

/** Copies the URL's hash to the language links, so that a translation opens at the same entry. */
function syncLanguageLinks(): void {
	for (const link of document.querySelectorAll<HTMLAnchorElement>('a[hreflang]')) link.hash = location.hash;
}

applyTheme();
passLanguage();
addEventListener('hashchange', syncLanguageLinks);
addEventListener('DOMContentLoaded', () => {
	initThemeToggle();
	initSearch();
	syncLanguageLinks();
});
