import { elementOf } from '../tree.ts';

export interface OfferContent {
	lines: string[];
	/** Things to choose from, as a list above the answers. */
	choices?: string[];
	link?: { text: string; href: string };
	answers: string[];
}

/** Receives the index among the choices and then the answers, or undefined if the offer was dismissed. */
export type OnAnswer = (index: number | undefined) => void;

const MARGIN = 8;

/** A popover that asks the reader something at a button. */
export class Offer {
	readonly #element = elementOf([
		'div',
		{ class: 'offer', popover: 'auto', role: 'dialog', 'aria-labelledby': 'question' }
	]) as HTMLElement;
	#open: { button: HTMLElement; onAnswer: OnAnswer } | undefined;

	constructor(parent: Element) {
		parent.append(this.#element);
		this.#element.addEventListener('beforetoggle', ({ newState }) => {
			if (newState === 'open') return;
			const open = this.#open;
			this.#open = undefined;
			open?.onAnswer(undefined);
		});
		this.#element.onkeydown = (event) => this.#handleKey(event);
	}

	open(button: HTMLElement, { lines, choices = [], link, answers }: OfferContent, onAnswer: OnAnswer): void {
		this.close();
		const buttons = (texts: string[]) => texts.map((text) => ['button', {}, text] as const);
		const links = link ? [['a', { href: link.href }, link.text] as const] : [];
		this.#element.replaceChildren(
			elementOf(['div', { id: 'question' }, ...lines.map((line) => ['p', {}, line] as const)]),
			elementOf(['div', { class: 'choices' }, ...buttons(choices)]),
			elementOf(['div', { class: 'answers' }, ...buttons(answers), ...links])
		);
		for (const [i, answer] of [...this.#element.querySelectorAll('button')].entries())
			answer.onclick = () => this.close(i);
		const [first] = this.#controls;
		if (choices.length === 0) first!.className = 'primary';
		this.#open = { button, onAnswer };
		this.place();
		first!.focus({ preventScroll: true });
	}

	close(index?: number): void {
		const open = this.#open;
		if (!open) return;
		const returnsFocus = index !== undefined || this.#element.matches(':focus-within');
		this.#open = undefined;
		if (this.#element.isConnected) this.#element.togglePopover(false);
		if (returnsFocus) open.button.focus({ preventScroll: true });
		open.onAnswer(index);
	}

	/** Moves an open offer to its button. Also shows it again, because reinserting a popover hides it. */
	place(): void {
		const offer = this.#element;
		if (!this.#open || !offer.isConnected) return;
		offer.togglePopover(true);
		const { left, top, bottom } = this.#open.button.getBoundingClientRect();
		const [x, y] = getComputedStyle(offer).position === 'fixed' ? [0, 0] : [scrollX, scrollY];
		const height = offer.offsetHeight + 6;
		offer.style.left = `${x + Math.min(left, document.documentElement.clientWidth - offer.offsetWidth - MARGIN)}px`;
		offer.style.top = `${y + (bottom + height > innerHeight ? Math.max(MARGIN, top - height) : bottom + 6)}px`;
	}

	get #controls(): HTMLElement[] {
		return [...this.#element.querySelectorAll<HTMLElement>('a,button')];
	}

	#handleKey(event: KeyboardEvent): void {
		// Keep the keys from the blog's shortcuts, such as an arrow for the next page.
		event.stopPropagation();
		if (event.key === 'Escape') return this.close();
		const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
		if (step === 0) return;
		event.preventDefault();
		const controls = this.#controls;
		controls.at((controls.indexOf(event.target as HTMLElement) + step) % controls.length)!.focus();
	}
}
