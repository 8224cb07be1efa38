import { onMachine } from '../../../../post/plan.ts';
import type { PostAction, PostBlock } from '../../../../post/post-types.ts';
import { applyAppearance, type Appearance } from './appearance.ts';
import { attach, clips } from './attach.ts';
import { measureGap } from './gap.ts';
import { describeRun, fileOf, machinesOf, type Run } from './progress.ts';
import { BAR_SPACE, overrideStyle } from './dock-space.ts';
import { createWidget, icon, ICONS, setText } from './widget.ts';

/** The part of `LivePost` that a button bar uses. */
export interface BarOwner {
	readonly appearance: Appearance;
	readonly machines: string[];
	/** The bar of the block that was run last. */
	readonly current: ButtonBar | undefined;
	press(bar: ButtonBar): void;
	enterPanel(): void;
}

const LABEL = ['span', { class: 'label' }] as const;

/**
 * The button bar of one code block. The bar survives when a framework or syntax highlighter replaces the block's
 * element.
 */
export class ButtonBar {
	block: PostBlock;
	element: Element;
	run: Run | undefined;
	readonly #owner: BarOwner;
	#attachedTo: Element | undefined;
	#spacing: { element: Element; override: Animation } | undefined;
	/** The focused button. It's saved so that the focus can be restored after the bar is removed and reinserted. */
	#focused: HTMLElement | null = null;
	#isOffering = false;
	/** The machine selected by the reader, or '' to use the post's default. */
	#choice = '';
	readonly #widget = createWidget(
		'swarm-lab-run',
		['div', { class: 'outline' }],
		[
			'div',
			{ class: 'row' },
			['button', { class: 'run', 'aria-describedby': 'status' }, icon('run'), LABEL],
			['span', { class: 'machine' }, LABEL, icon('choose'), ['select', {}]],
			['span', { class: 'status', id: 'status' }, icon('idle'), LABEL],
			['button', { class: 'to-panel' }, icon('panel')]
		],
		[
			'div',
			{ class: 'offer', popover: 'auto', role: 'dialog', 'aria-labelledby': 'question' },
			['p', { id: 'question' }],
			['div', { class: 'answers' }, ['button', { class: 'earlier primary' }], ['button', { class: 'only' }]]
		]
	);

	constructor(owner: BarOwner, block: PostBlock, element: Element) {
		this.#owner = owner;
		this.block = block;
		this.element = element;
		const { host, box, find } = this.#widget;
		const noteFocus = (): void => {
			if (host.isConnected) this.#focused = host.shadowRoot!.activeElement as HTMLElement | null;
		};
		box.addEventListener('focusin', noteFocus);
		// Defer the check, because Chromium also fires focusout just before it removes an element.
		box.addEventListener('focusout', () => queueMicrotask(noteFocus));
		find('.offer').addEventListener('beforetoggle', ({ newState }) => (this.#isOffering = newState === 'open'));
		const select = find<HTMLSelectElement>('select');
		find('.run').onclick = () => owner.press(this);
		find('.to-panel').onclick = () => owner.enterPanel();
		// Stop typing in the list from triggering the blog's keyboard shortcuts, such as N for the next page.
		select.onkeydown = (event) => event.stopPropagation();
		select.onchange = () => {
			this.#choice = select.value;
			this.draw();
		};
	}

	get actions(): PostAction[] {
		return this.#choice ? onMachine(this.block, this.#choice).actions : this.block.actions;
	}

	/** True if the block last ran on the currently selected machines. */
	get isRepeat(): boolean {
		return !!this.run && machinesOf(this.run.actions).join() === machinesOf(this.actions).join();
	}

	get isBusy(): boolean {
		return this.isRepeat && (this.run?.outcome === 'waiting' || this.run?.outcome === 'running');
	}

	get status(): string {
		return this.#widget.find('.status').textContent;
	}

	/** Inserts the bar into the page if needed. Returns false if the caller should retry later. */
	attach(): boolean {
		const { host } = this.#widget;
		const isCutOff = host.parentNode === this.element && clips(this.element);
		if (host.isConnected && this.#attachedTo === this.element && !isCutOff) return true;
		if (!attach(host, this.element)) return false;
		this.#attachedTo = this.element;
		return true;
	}

	/** Increases the block's bottom margin to fit a full-height bar. */
	addGap(): void {
		const { element } = this;
		if (this.#spacing?.element === element) return;
		this.#spacing?.override.cancel();
		const marginBottom = `max(${BAR_SPACE}px, ${getComputedStyle(element).marginBottom})`;
		this.#spacing = { element, override: overrideStyle(element, { marginBottom }) };
	}

	remove(): void {
		this.#spacing?.override.cancel();
		this.#widget.host.remove();
	}

	focus(): void {
		this.#widget.find('.run').focus({ preventScroll: true });
	}

	draw(): void {
		const { host, box, find } = this.#widget;
		const { appearance, current } = this.#owner;
		const { texts } = appearance;
		const { actions, isRepeat } = this;
		const file = fileOf(actions);
		const where = texts.list(machinesOf(actions));
		const [state, status] = describeRun(this.run, this.block.mayFail, texts);
		const fill = (selector: string, picture: keyof typeof ICONS, text: string): void => {
			find(`${selector} path`).setAttribute('d', ICONS[picture]);
			setText(find(`${selector} .label`), text);
			find(selector).title = text;
		};
		applyAppearance(box, appearance);
		host.dataset['state'] = state;
		if (isRepeat && !this.isBusy) fill('.run', 'again', file ? texts.saveAgain : texts.runAgain);
		else fill('.run', file ? 'save' : 'run', file ? texts.save(file) : texts.run(where));
		fill('.machine', 'choose', file ? texts.on(where) : '');
		fill('.status', state, status);
		find('.run').ariaDisabled = String(this.isBusy);
		for (const part of ['.run', '.machine']) find(part).classList.toggle('primary', !isRepeat);
		find('.status').hidden = !status;
		find('.outline').hidden = find('.to-panel').hidden = current !== this || !this.run;
		find('.to-panel').title = find('.to-panel').ariaLabel = texts.toPanel;
		this.#drawMachines();
	}

	#drawMachines(): void {
		const { machines, appearance } = this.#owner;
		const select = this.#widget.find<HTMLSelectElement>('select');
		const own = appearance.texts.list(machinesOf(this.block.actions));
		const names = machines.includes(own) ? machines : [own, ...machines];
		const options = names.map((name) => new Option(name, name === own ? '' : name));
		// Only replace the options if they changed, because replacing them closes an open dropdown.
		if (select.length !== options.length || options.some((option, i) => !option.isEqualNode(select.item(i)))) {
			select.replaceChildren(...options);
			select.value = this.#choice;
		}
		select.title = select.ariaLabel = appearance.texts.choose;
		select.parentElement!.hidden = names.length < 2;
	}

	/**
	 * Measures the bar's position, and returns a function that applies it. Separating DOM reads from writes avoids a
	 * reflow per bar.
	 */
	measure(): () => void {
		const { box, find } = this.#widget;
		const gap = measureGap(this.element);
		const origin = box.getBoundingClientRect();
		const cover = ({ x, y, width, height }: DOMRect): Partial<CSSStyleDeclaration> => ({
			translate: `${x - origin.x}px ${y - origin.y}px`,
			width: `${width}px`,
			height: `${height}px`
		});
		return () => {
			find('.row').style.display = find('.outline').style.display = gap ? '' : 'none';
			if (!gap) return;
			Object.assign(find('.row').style, cover(gap.row));
			find('.row').classList.toggle('tight', gap.isTight);
			Object.assign(find('.outline').style, cover(gap.block), { borderRadius: gap.radius });
			if (this.#isOffering) this.#showOffer();
			if (document.activeElement === document.body) this.#focused?.focus({ preventScroll: true });
		};
	}

	/** Asks whether to run the earlier blocks first. `onAnswer` isn't called if the reader dismisses the popover. */
	offer(count: number, onAnswer: (runsEarlier: boolean) => void): void {
		const { find } = this.#widget;
		const { texts } = this.#owner.appearance;
		const offer = find('.offer');
		setText(find('#question'), texts.offer(count));
		setText(find('.earlier'), texts.runEarlier(count));
		setText(find('.only'), texts.onlyThis);
		for (const answer of ['.earlier', '.only'])
			find(answer).onclick = () => {
				offer.hidePopover();
				this.focus();
				onAnswer(answer === '.earlier');
			};
		offer.onkeydown = ({ key }) => {
			if (key === 'Escape') this.focus();
		};
		this.#showOffer();
		find('.earlier').focus({ preventScroll: true });
	}

	#showOffer(): void {
		const { find } = this.#widget;
		const offer = find('.offer');
		offer.togglePopover(true);
		const { left, top, bottom } = find('.run').getBoundingClientRect();
		const height = offer.offsetHeight + 6;
		offer.style.left = `${scrollX + Math.min(left, document.documentElement.clientWidth - offer.offsetWidth - 8)}px`;
		offer.style.top = `${scrollY + (bottom + height > innerHeight ? top - height : bottom + 6)}px`;
	}
}
