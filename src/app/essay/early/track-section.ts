import { saveValue } from '../../storage/storage.ts';

/** Highlights the current section in the table of contents, and points the language links at that section. */
export function trackSection(): void {
	const contents = document.getElementById('essay-parts')!;
	const translations = document.querySelectorAll<HTMLAnchorElement>('a[hreflang]');
	const observer = new IntersectionObserver(
		(entries) => {
			const id = entries.findLast(({ isIntersecting }) => isIntersecting)?.target.id;
			if (id === undefined) return;
			for (const link of contents.querySelectorAll('a')) link.ariaCurrent = link.hash === `#${id}` ? 'location' : null;
			for (const link of translations) link.hash = id;
		},
		{ rootMargin: '-25% 0px -74%' }
	);
	for (const part of document.querySelectorAll('#essay > *')) observer.observe(part);
	contents.onclick = () => contents.hidePopover();
	for (const link of translations) link.onclick = () => saveValue('language', link.hreflang);
}
