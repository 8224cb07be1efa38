import { withDeck } from '../../settings/deck.ts';
import { SlideKeys } from '../../ui/dom/clicker.ts';

const root = document.documentElement;
const element = (id: string): HTMLElement => document.getElementById(id)!;
const isOn = (): boolean => root.hasAttribute('data-deck');

/**
 * Sets up slide mode for projectors, which scales one figure at a time to fill the screen. The URL's hash identifies
 * the slide.
 */
export function initSlides(): void {
	const slides = [...document.querySelectorAll<HTMLElement>('.essay-figure')];
	const sizes = new ResizeObserver(() => requestAnimationFrame(fit));
	let at = 0;
	const keys = new SlideKeys();

	function show(wanted: number): void {
		at = Math.max(0, Math.min(slides.length - 1, wanted));
		const slide = slides[at]!;
		slides.forEach((one) => one.toggleAttribute('data-slide', one === slide));
		setDeck(true);
		element('deck-place').textContent = `${at + 1} / ${slides.length}`;
		element('deck-previous').ariaDisabled = String(at === 0);
		element('deck-next').ariaDisabled = String(at === slides.length - 1);
		if (!document.activeElement?.checkVisibility()) element('essay').focus();
		sizes.observe(slide);
		fit();
		scrollTo(0, 0);
	}

	function leave(): void {
		setDeck(false);
		element('deck-start').focus({ preventScroll: true });
		slides[at]!.scrollIntoView();
	}

	function setDeck(on: boolean): void {
		sizes.disconnect();
		root.toggleAttribute('data-deck', on);
		history.replaceState(null, '', `${location.pathname}${withDeck(location.search, on)}#${slides[at]!.id}`);
	}

	function fit(): void {
		if (!isOn()) return;
		const { offsetWidth, offsetHeight } = slides[at]!.parentElement!;
		const height = innerHeight - element('deck-place').parentElement!.offsetHeight - 8;
		const zoom = Math.max(0.75, Math.min((innerWidth - 32) / offsetWidth, height / offsetHeight));
		// Ignore changes below 1%, because zooming rounds element sizes and could trigger an endless resize loop.
		if (Math.abs(zoom / Number(root.style.getPropertyValue('--deck-zoom')) - 1) > 0.01)
			root.style.setProperty('--deck-zoom', String(zoom));
	}

	function followAddress(): void {
		const named = document.getElementById(location.hash.slice(1));
		if (isOn()) show(slides.findIndex((slide) => named?.contains(slide)));
	}

	function onKey(event: KeyboardEvent): void {
		const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
		const turn = keys.turnOf(event);
		if (!isOn() || altKey || ctrlKey || metaKey || shiftKey) return;
		if (document.querySelector('dialog[open], [data-slide] .popover, :popover-open')) return;
		if (key === 'Escape') return leave();
		if (!turn) return;
		event.preventDefault();
		event.stopPropagation();
		show(at + turn);
	}

	element('deck-start').onclick = () =>
		show(slides.filter((slide) => slide.getBoundingClientRect().bottom < innerHeight / 4).length);
	element('deck-previous').onclick = () => show(at - 1);
	element('deck-next').onclick = () => show(at + 1);
	element('deck-leave').onclick = leave;
	addEventListener('keydown', onKey, true);
	addEventListener('pointerdown', () => keys.handlePointer());
	addEventListener('resize', fit);
	addEventListener('hashchange', followAddress);
	followAddress();
}
