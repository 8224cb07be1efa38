import type { ActionResult } from '../../../../post/post-types.ts';
import type { News } from '../../protocol.ts';
import { appearanceOf, type Appearance } from './appearance.ts';
import { ButtonBar, type BarOwner } from './button-bar.ts';
import { Dock, type DockOwner } from './dock.ts';
import type { FoundPost } from './find-post.ts';
import { isShown } from './gap.ts';
import { Notices } from './notices.ts';
import { PanelLab } from './panel-lab.ts';
import type { Run } from './progress.ts';

/** The state of an interactive blog post: its button bars, its dock, and the blocks that have run. */
export class LivePost implements BarOwner, DockOwner {
	appearance!: Appearance;
	current: ButtonBar | undefined;
	lab: PanelLab | undefined;
	#found!: FoundPost;
	#dock: Dock | undefined;
	/** The bars by their blocks' keys, in the post's order. */
	#bars = new Map<string, ButtonBar>();
	/** The unfinished runs. The first is currently playing. */
	#queue: Run[] = [];
	readonly #setUp = new Set<ButtonBar>();
	#hasDeclinedOffer = false;
	#layoutRequest = 0;
	readonly #path = location.pathname;
	readonly #notices = new Notices();
	readonly #sizes = new ResizeObserver(() => this.requestLayout());
	readonly #onNews: (news: News) => void;

	constructor(onNews: (news: News) => void) {
		this.#onNews = onNews;
	}

	get machines(): string[] {
		return this.#found.cluster.machines.map(({ name }) => name);
	}

	get text(): Element {
		return this.#found.text;
	}

	/** Returns true if the argument is the same post as before, possibly re-rendered. */
	matches({ blocks, cluster }: FoundPost): boolean {
		return (
			this.#path === location.pathname &&
			cluster.machines.every(({ name }) => this.machines.includes(name)) &&
			(this.#bars.size === 0 || blocks.some(({ key }) => this.#bars.has(key)))
		);
	}

	update(found: FoundPost): void {
		const old = this.#bars;
		this.#found = this.lab ? { ...found, cluster: this.#found.cluster } : found;
		this.#bars = new Map();
		this.#sizes.disconnect();
		this.#sizes.observe(found.text);
		for (const { key, block, element } of found.blocks) {
			this.#bars.set(key, Object.assign(old.get(key) ?? new ButtonBar(this, block, element), { block, element }));
			this.#sizes.observe(element);
			old.delete(key);
		}
		for (const bar of old.values()) {
			bar.remove();
			if (bar === this.current) this.current = undefined;
		}
		this.appearance = this.#readAppearance();
		this.#draw();
		this.placeBars();
	}

	/** Redraws the buttons and the dock if the page's theme or language has changed. */
	restyle(): void {
		const appearance = this.#readAppearance();
		if (JSON.stringify(appearance) === JSON.stringify(this.appearance)) return;
		this.appearance = appearance;
		this.#draw();
		this.requestLayout();
	}

	requestLayout(): void {
		cancelAnimationFrame(this.#layoutRequest);
		this.#layoutRequest = requestAnimationFrame(() => {
			if (!this.text.isConnected) return;
			this.#dock?.refit();
			this.placeBars();
		});
	}

	placeBars(): void {
		const bars = [...this.#bars.values()].filter((bar) => bar.element.isConnected);
		const attached = bars.filter((bar) => bar.attach());
		// Only add margins after the reader has started the lab, to avoid a layout shift on page load.
		if (this.lab) for (const bar of attached) bar.addGap();
		for (const move of attached.map((bar) => bar.measure())) move();
		if (attached.length < bars.length) setTimeout(() => this.requestLayout(), 200);
	}

	/** Loads the lab, or retries a failed load. Returns undefined if the page cancels `swarm:start`. */
	start(): PanelLab | undefined {
		if (this.lab && !this.lab.hasFailed) return this.lab;
		const { source, cluster } = this.#found;
		if (!source.dispatchEvent(new CustomEvent('swarm:start', { bubbles: true, cancelable: true }))) return undefined;
		this.lab?.remove();
		this.lab = new PanelLab(
			source,
			cluster,
			(news) => this.#handle(news),
			() => this.#advance()
		);
		(this.#dock ??= new Dock(this)).open();
		return this.lab;
	}

	press(bar: ButtonBar): void {
		const bars = [...this.#bars.values()];
		const hasRun = ({ run }: ButtonBar): boolean => !!run && run.outcome !== 'lost';
		// Skip blocks in inactive tabs, which are alternatives. Blocks in a closed <details> still count as steps.
		const isStep = ({ element }: ButtonBar): boolean => isShown(element.closest('details:not([open])') ?? element);
		const earlier = bars.slice(0, bars.indexOf(bar)).filter((other) => !hasRun(other) && isStep(other));
		if (earlier.length === 0 || hasRun(bar) || this.#hasDeclinedOffer) return this.#play([], bar);
		bar.offer(earlier.length, (runsEarlier) => {
			this.#hasDeclinedOffer = !runsEarlier;
			this.#play(runsEarlier ? earlier : [], bar);
		});
	}

	enterPanel(): void {
		this.#dock?.enter();
	}

	remove(): void {
		this.#sizes.disconnect();
		for (const bar of this.#bars.values()) bar.remove();
		this.#bars.clear();
		this.#queue = [];
		this.lab?.remove();
		this.#dock?.remove();
		this.#dock = undefined;
		this.#notices.remove();
	}

	#play(earlier: ButtonBar[], bar: ButtonBar): void {
		this.current = bar;
		const lab = this.start();
		if (!lab) return void (this.current = undefined);
		this.#dock!.open();
		for (const other of earlier) void this.#run(lab, other, true);
		if (!bar.isBusy) void this.#run(lab, bar, false);
		this.#advance();
		this.#dock!.announce(bar.status);
	}

	async #run(lab: PanelLab, bar: ButtonBar, isHurried: boolean): Promise<void> {
		const run: Run = { actions: bar.actions, outcome: 'waiting' };
		// The first block's setup applies to the whole post, so run it even if the reader skips that block.
		const [first = bar] = this.#bars.values();
		const unprepared = [...new Set([first, bar])].filter((one) => !this.#setUp.has(one));
		for (const one of unprepared) this.#setUp.add(one);
		bar.run = run;
		this.#queue.push(run);
		const setup = unprepared.flatMap(({ block }) => block.setup);
		const answer = lab.send('block', { actions: run.actions, setup, isHurried }) as Promise<ActionResult[]>;
		run.outcome = await answer.catch(() => 'lost' as const);
		// Discard the result if the cluster was reset or the reader navigated away.
		if (!this.#queue.includes(run)) return;
		if (run.outcome === 'lost') for (const one of unprepared) this.#setUp.delete(one);
		this.#queue = this.#queue.filter((other) => other !== run);
		this.#advance();
		this.#dock?.announce(bar.status);
	}

	#advance(): void {
		const [next] = this.#queue;
		if (next?.outcome === 'waiting' && this.lab?.state === 'ready') next.outcome = 'running';
		this.#draw();
	}

	#handle(news: News): void {
		if (news.type === 'fold') this.#dock?.fold();
		if (news.type === 'restart') {
			for (const bar of this.#bars.values()) bar.run = undefined;
			this.#queue = [];
			this.#setUp.clear();
			this.#hasDeclinedOffer = false;
			this.#draw();
		}
		this.#onNews(news);
	}

	#readAppearance(): Appearance {
		const { source, text } = this.#found;
		return appearanceOf(source, text.querySelector(':scope > p') ?? text.firstElementChild ?? text);
	}

	#draw(): void {
		for (const bar of this.#bars.values()) bar.draw();
		this.#dock?.draw();
		this.#notices.draw(this.#found, this.appearance);
	}
}
