import { onMachine } from '../../../../post/plan.ts';
import type { PostAction, PostBlock } from '../../../../post/post-types.ts';
import { applyAppearance, type Appearance } from './appearance.ts';
import { attach, clips } from './attach.ts';
import type { PlannedBlock } from './find-post.ts';
import { isShown, measureGap } from './gap.ts';
import { Offer, type OfferContent, type OnAnswer } from './offer.ts';
import { describeRun, fileOf, machinesOf, noteOn, type Note, type Run } from './progress.ts';
import { BAR_SPACE, overrideStyle } from './dock-space.ts';
import { createWidget, icon, ICONS, setText } from './widget.ts';

/** The part of `LivePost` that a button bar uses. */
export interface BarOwner {
	readonly appearance: Appearance;
	readonly machines: string[];
	/** The bar of the block that was run last. */
	readonly current: ButtonBar | undefined;
	press(bar: ButtonBar): void;
	seriesNote(bar: ButtonBar, hasFailed: boolean): Note | undefined;
	enterPanel(): void;
}

const LABEL = ['span', { class: 'label' }] as const;

/**
 * The button bar of one code block. The bar survives when a framework or syntax highlighter replaces the block's
 * element.
 */
export class ButtonBar {
	planned: PlannedBlock;
	run: Run | undefined;
	readonly #owner: BarOwner;
	#attachedTo: Element | undefined;
	#spacing: { element: Element; override: Animation } | undefined;
	/** The focused button. It's saved so that the focus can be restored after the bar is removed and reinserted. */
	#focused: HTMLElement | null = null;
	#note: Note | undefined;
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
			['button', { class: 'note', 'aria-haspopup': 'dialog' }, icon('note'), LABEL],
			['a', { class: 'start' }, icon('back'), LABEL],
			['button', { class: 'to-panel' }, icon('panel')]
		]
	);
	readonly #offer = new Offer(this.#widget.box);

	constructor(owner: BarOwner, planned: PlannedBlock, run: Run | undefined) {
		this.#owner = owner;
		this.planned = planned;
		this.restore(run);
		const { host, box, find } = this.#widget;
		const noteFocus = (): void => {
			if (host.isConnected) this.#focused = host.shadowRoot!.activeElement as HTMLElement | null;
		};
		box.addEventListener('focusin', noteFocus);
		// Defer the check, because Chromium also fires focusout just before it removes an element.
		box.addEventListener('focusout', () => queueMicrotask(noteFocus));
		const select = find<HTMLSelectElement>('select');
		find('.run').onclick = () => owner.press(this);
		find('.to-panel').onclick = () => owner.enterPanel();
		find('.note').onclick = () =>
			this.#offer.open(find('.note'), { lines: this.#note!.lines, answers: [owner.appearance.texts.close] }, () => {});
		// Stop typing in the list from triggering the blog's keyboard shortcuts, such as N for the next page.
		select.onkeydown = (event) => event.stopPropagation();
		select.onchange = () => {
			this.#choice = select.value;
			this.draw();
		};
	}

	get block(): PostBlock {
		return this.planned.block;
	}

	get element(): Element {
		return this.planned.element;
	}

	get actions(): PostAction[] {
		return this.#choice ? onMachine(this.block, this.#choice).actions : this.block.actions;
	}

	/** True if the block last ran on the currently selected machines. */
	get isRepeat(): boolean {
		return !!this.run && [...new Set(this.run.machines)].join() === machinesOf(this.actions).join();
	}

	get isBusy(): boolean {
		return this.isRepeat && ['waiting', 'running', 'asking'].some((state) => state === this.run?.outcome);
	}

	/** How far the block had got, if the next press goes on with an interrupted run. */
	get progress(): Run['progress'] {
		return this.isRepeat ? this.run?.progress : undefined;
	}

	get status(): string {
		return [this.#widget.find('.status').textContent, ...(this.#note?.lines ?? [])].join('\n');
	}

	beginRun(): Run {
		const { actions } = this;
		const machines = actions.map(({ machine }) => machine);
		return (this.run = { machines, file: fileOf(actions), choice: this.#choice, outcome: 'waiting' });
	}

	restore(run: Run | undefined): void {
		this.run = run;
		this.#choice = run?.choice ?? '';
	}

	/** Opens any <details> around the block. Returns false if the bar is hidden for another reason. */
	maybeShow(): boolean {
		for (let at; (at = this.element.closest<HTMLDetailsElement>('details:not([open])'));) at.open = true;
		return this.#widget.host.isConnected && isShown(this.element);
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
		this.closeOffer();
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
		if (this.progress) fill('.run', 'run', texts.goOn);
		else if (isRepeat && !this.isBusy) fill('.run', 'again', file ? texts.saveAgain : texts.runAgain);
		else fill('.run', file ? 'save' : 'run', file ? texts.save(file) : texts.run(where));
		fill('.machine', 'choose', file ? texts.on(where) : '');
		fill('.status', state, status);
		const note = (this.#note =
			noteOn(this.run, texts) ?? this.#owner.seriesNote(this, state === 'failed' && !this.block.mayFail));
		fill('.note', 'note', note && !note.href ? note.label : '');
		fill('.start', 'back', note?.href ? note.label : '');
		for (const part of ['.note', '.start']) find(part).hidden = !find(part).title;
		if (note?.href) find<HTMLAnchorElement>('.start').href = note.href;
		find('.run').ariaDisabled = String(this.isBusy);
		for (const part of ['.run', '.machine']) find(part).classList.toggle('primary', !isRepeat || !!this.progress);
		find('.status').hidden = !status;
		find('.outline').hidden = find('.to-panel').hidden = current !== this || !this.run;
		find('.to-panel').title = find('.to-panel').ariaLabel = texts.toPanel;
		this.#drawMachines();
	}

	#drawMachines(): void {
		const { machines, appearance } = this.#owner;
		const select = this.#widget.find<HTMLSelectElement>('select');
		const { actions } = this.block;
		// If the cluster may move the block, its planned machine is a choice too, so that the reader can insist on it.
		const mayMove = machines.length > 1 && actions.some((one) => one.type === 'command' && one.isGuessed);
		const own = mayMove ? appearance.texts.automatic : appearance.texts.list(machinesOf(actions));
		const names = machines.includes(own) ? machines : [own, ...machines];
		const options = names.map((name) => new Option(name, name === own ? '' : name));
		// Only replace the options if they changed, because replacing them closes an open dropdown.
		if (select.length !== options.length || options.some((option, i) => !option.isEqualNode(select.item(i))))
			select.replaceChildren(...options);
		if (select.value !== this.#choice) select.value = this.#choice;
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
			find('.row').classList.toggle('low', gap.isLow);
			Object.assign(find('.outline').style, cover(gap.block), { borderRadius: gap.radius });
			this.#offer.place();
			if (document.activeElement === document.body) this.#focused?.focus({ preventScroll: true });
		};
	}

	offer(content: OfferContent, onAnswer: OnAnswer): void {
		this.#offer.open(this.#widget.find('.run'), content, onAnswer);
	}

	closeOffer(): void {
		this.#offer.close();
	}
}
