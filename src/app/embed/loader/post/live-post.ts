import type { ActionResult, Question } from '../../../../post/post-types.ts';
import type { News, PostStart } from '../../protocol.ts';
import { appearanceOf, type Appearance } from './appearance.ts';
import { ButtonBar, type BarOwner } from './button-bar.ts';
import { Dock, type DockOwner } from './dock.ts';
import { fetchFirstPage, type FoundPost, type PagePlan } from './find-post.ts';
import { isShown } from './gap.ts';
import { Notices } from './notices.ts';
import { PanelLab } from './panel-lab.ts';
import { PostWork } from './post-work.ts';
import { actionsLeft, fileOf, type Note, type Run } from './progress.ts';
import { offerFor, seriesNote } from './questions.ts';

/** What a post needs from the page, which may have other posts too. */
export interface PostPage {
	emit(source: Element, news: News): void;
	/** Returns true if the post may show its dock. A page only has room for one. */
	hasDock(post: LivePost): boolean;
	giveDock(post: LivePost): void;
}

/** The state of an interactive blog post: its button bars, its dock, and the blocks that have run. */
export class LivePost implements BarOwner, DockOwner {
	appearance!: Appearance;
	current: ButtonBar | undefined;
	lab: PanelLab | undefined;
	found: FoundPost;
	#plan!: PagePlan;
	#dock: Dock | undefined;
	/** The bars by their blocks' keys, in the post's order. */
	#bars = new Map<string, ButtonBar>();
	/** The unfinished runs, with the keys of their set-up. The first is currently playing. */
	#queue: { run: Run; bar: ButtonBar; setUp: string[]; isFirstPage?: boolean }[] = [];
	/** The bar at which the playing block is waiting for an answer. */
	#asking: ButtonBar | undefined;
	#layoutRequest = 0;
	readonly #work: PostWork;
	readonly #notices = new Notices();
	readonly #sizes = new ResizeObserver(() => this.requestLayout());
	readonly #page: PostPage;

	constructor(found: FoundPost, page: PostPage) {
		this.found = found;
		this.#page = page;
		this.#work = new PostWork(found);
	}

	get machines(): string[] {
		return this.#plan.cluster.machines.map(({ name }) => name);
	}

	get text(): Element {
		return this.found.text;
	}

	get hasCluster(): boolean {
		return this.#work.hasCluster;
	}

	get hasDock(): boolean {
		return this.#page.hasDock(this) && (!!this.lab || this.hasCluster);
	}

	/** Returns true if the argument is the same post as before, possibly re-rendered. */
	matches(found: FoundPost): boolean {
		const { blocks, cluster } = found.plan();
		const known = [...this.machines, ...this.found.plan().cluster.machines.map(({ name }) => name)];
		return (
			this.#work.belongsTo(found) &&
			cluster.machines.every(({ name }) => known.includes(name)) &&
			(this.#bars.size === 0 || blocks.some(({ key }) => this.#bars.has(key)))
		);
	}

	/** @param keepsMachines true if the panel is running the machines of the last plan */
	update(found: FoundPost, keepsMachines = !!this.lab): void {
		const old = this.#bars;
		this.#work.follow(found);
		const plan = this.#work.plan(found.plan);
		this.found = found;
		this.#plan = keepsMachines ? { ...plan, cluster: this.#plan.cluster } : plan;
		this.#bars = new Map();
		this.#sizes.disconnect();
		this.#sizes.observe(found.text);
		for (const planned of plan.blocks) {
			const { key, element } = planned;
			const bar = old.get(key) ?? new ButtonBar(this, planned, this.#work.page.runs[key]);
			bar.planned = planned;
			this.#bars.set(key, bar);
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

	/** Closes the lab if another tab has taken the cluster over. The next click then goes on from that tab's work. */
	maybeFollowOtherTab(): boolean {
		if (!this.#work.maybeReload(!!this.lab)) return false;
		this.#closeLab();
		this.#showWork();
		return true;
	}

	/** Loads the lab, or retries a failed load. Returns undefined if the page cancels `swarm:start`. */
	start(): PanelLab | undefined {
		this.maybeFollowOtherTab();
		if (this.lab && !this.lab.hasFailed) return this.lab;
		const { source } = this.found;
		if (!source.dispatchEvent(new CustomEvent('swarm:start', { bubbles: true, cancelable: true }))) return undefined;
		this.lab?.remove();
		this.lab = new PanelLab(
			source,
			(news) => this.#handle(news),
			() => this.#advance()
		);
		// Save at once, so that other tabs stop running the cluster.
		this.#save();
		this.#openDock();
		return this.lab;
	}

	/** Forgets the cluster without the panel's help, so that this also works if its replay never ends. */
	startOver(): void {
		this.#closeLab();
		this.#handle({ type: 'restart' });
		const [first] = this.#bars.values();
		(this.current ?? first)?.focus();
	}

	press(bar: ButtonBar): void {
		this.#asking?.closeOffer();
		this.maybeFollowOtherTab();
		const { texts } = this.appearance;
		const href = this.found.series?.start;
		const { hasLaterCluster, isOutdated } = this.#work;
		if (hasLaterCluster || isOutdated)
			bar.offer(
				{ lines: [isOutdated ? texts.edited : texts.laterCluster], answers: [texts.restart, texts.keep] },
				(answer) => {
					if (answer === undefined) return;
					this.current = bar;
					this.#work.isOutdated = false;
					if (answer === 0) this.startOver();
					this.#offerEarlier(bar);
				}
			);
		else if (href && this.#needsFirstPage) this.#offerFirstPage(bar, href, true);
		else this.#offerEarlier(bar);
	}

	/** Points to the series' earlier pages: at the first button before it has run, and wherever a block has failed. */
	seriesNote(bar: ButtonBar, hasFailed: boolean): Note | undefined {
		const { series } = this.found;
		const [first] = this.#bars.values();
		const isDue = this.#work.lacksEarlierPages && (hasFailed || (bar === first && !bar.run));
		return series && isDue ? seriesNote(series, this.appearance.texts) : undefined;
	}

	enterPanel(): void {
		if (this.start()) this.#openDock().enter();
	}

	/** Makes room for another post's dock. */
	closeDock(): void {
		this.#dock?.close();
	}

	remove(): void {
		this.#sizes.disconnect();
		this.lab?.remove();
		for (const bar of this.#bars.values()) bar.remove();
		this.#bars.clear();
		this.#queue = [];
		this.#dock?.remove();
		this.#dock = undefined;
		this.#notices.remove();
	}

	get #needsFirstPage(): boolean {
		return this.#work.lacksEarlierPages && !this.hasCluster && (!this.lab || this.lab.hasFailed);
	}

	#offerFirstPage(bar: ButtonBar, href: string, canRun: boolean): void {
		const { texts } = this.appearance;
		const answers = [...(canRun ? [texts.runFirstPage] : []), texts.byItself];
		const lines = [canRun ? texts.continues : texts.noFirstPage];
		bar.offer({ lines, link: { text: texts.toStart, href }, answers }, (answer) => {
			if (answer === answers.length - 1) this.#offerEarlier(bar);
			else if (answer === 0)
				void fetchFirstPage(href).then((plan) => {
					this.maybeFollowOtherTab();
					if (!this.#needsFirstPage || !this.#bars.has(bar.planned.key)) return;
					if (plan) void this.#runFirstPage(plan, bar);
					else this.#offerFirstPage(bar, href, false);
				});
		});
	}

	/** Plays the series' first page as if the reader had been there, and then goes on with the pressed button. */
	async #runFirstPage({ cluster, blocks }: PagePlan, bar: ButtonBar): Promise<void> {
		const lab = this.start();
		if (!lab) return;
		const page = this.#work.beginFirstPage(cluster);
		this.current = bar;
		this.#plan = { ...this.#plan, cluster };
		this.update(this.found);
		const entry = { run: bar.beginRun(), bar, setUp: [], isFirstPage: true };
		this.#queue.push(entry);
		this.#advance();
		this.#openDock();
		const runs = blocks
			.filter(({ element }) => !element.closest('[hidden]'))
			.map(async ({ key, setupKey, block: { actions, setup } }) => {
				const outcome = (await lab.send('block', { actions, setup, isHurried: true })) as ActionResult[];
				page.setUp.push(setupKey);
				page.runs[key] = {
					machines: actions.map(({ machine }) => machine),
					file: fileOf(actions),
					choice: '',
					outcome
				};
			});
		await Promise.allSettled(runs);
		if (!this.#queue.includes(entry)) return;
		if (lab.hasFailed) return this.#handle({ type: 'restart' });
		this.#queue.shift();
		this.#save();
		bar.restore(undefined);
		this.update(this.found, false);
		// The machines that this page adds only appear when the panel starts.
		if (this.machines.length > cluster.machines.length) this.#closeLab();
		this.#offerEarlier(bar);
	}

	#offerEarlier(bar: ButtonBar): void {
		const { texts } = this.appearance;
		const bars = [...this.#bars.values()];
		const hasRun = ({ run }: ButtonBar): boolean => !!run && run.outcome !== 'lost' && actionsLeft(run) === 0;
		// Skip blocks in inactive tabs, which are alternatives. Blocks in a closed <details> still count as steps.
		const isStep = ({ element }: ButtonBar): boolean => isShown(element.closest('details:not([open])') ?? element);
		const earlier = bars.slice(0, bars.indexOf(bar)).filter((other) => !hasRun(other) && isStep(other));
		const count = earlier.length;
		if (count === 0 || hasRun(bar) || bar.progress) return this.#play([], bar);
		bar.offer({ lines: [texts.offer(count)], answers: [texts.runEarlier(count), texts.onlyThis] }, (answer) => {
			if (answer === undefined) return;
			this.#play(answer === 0 ? earlier.filter((other) => !hasRun(other)) : [], bar);
		});
	}

	#play(earlier: ButtonBar[], bar: ButtonBar): void {
		this.current = bar;
		const lab = this.start();
		if (!lab) return void (this.current = undefined);
		const dock = this.#openDock();
		for (const other of earlier) void this.#run(lab, other, true);
		if (!bar.isBusy) void this.#run(lab, bar, false);
		this.#advance();
		dock.announce(bar.status);
	}

	async #run(lab: PanelLab, bar: ButtonBar, isHurried: boolean): Promise<void> {
		const isRepeat = Array.isArray(bar.run?.outcome);
		const { progress } = bar;
		const run = bar.beginRun();
		// The first block's setup applies to the whole post, so run it even if the reader skips that block.
		const [first = bar] = this.#bars.values();
		const prepared = [this.#work.page, ...this.#queue].flatMap(({ setUp }) => setUp);
		const unprepared = [...new Set([first.planned, bar.planned])].filter(
			({ block, setupKey }) => block.setup.length > 0 && !prepared.includes(setupKey)
		);
		const entry = { run, bar, setUp: unprepared.map(({ setupKey }) => setupKey) };
		this.#queue.push(entry);
		const setup = unprepared.flatMap(({ block }) => block.setup);
		const answer = lab.send('block', { actions: bar.actions, setup, isHurried, isRepeat, progress }) as Promise<
			ActionResult[]
		>;
		run.outcome = await answer.catch(() => 'lost' as const);
		// Discard the result if the cluster was reset or the reader navigated away.
		if (!this.#queue.includes(entry)) return;
		if (entry === this.#queue[0]) this.#asking?.closeOffer();
		this.#queue = this.#queue.filter((other) => other !== entry);
		if (run.outcome !== 'lost') {
			this.#work.page.runs[bar.planned.key] = run;
			this.#save();
		}
		this.#advance();
		this.#dock?.announce(bar.status);
	}

	#advance(): void {
		const next = this.#queue[0]?.run;
		if (next?.outcome === 'waiting' && this.lab?.state === 'ready') next.outcome = 'running';
		this.#draw();
	}

	/** Asks at the playing block's button. Dismissing the question declines it, so that later blocks don't wait forever. */
	#ask(question: Question, reply: (answer?: number) => void): void {
		const [playing] = this.#queue;
		// The reader has already asked for the first page's swarm.
		if (playing?.isFirstPage && question.type !== 'choose') return reply(0);
		const bar = [playing?.bar, this.current].find((one) => one?.maybeShow());
		if (!playing || !bar) return reply();
		playing.run.outcome = 'asking';
		this.#draw();
		this.placeBars();
		this.#dock?.revealBar(bar);
		const content = offerFor(question, this.appearance.texts);
		bar.offer(content, (answer) => {
			this.#asking = undefined;
			reply(answer === (content.choices?.length ?? 1) ? undefined : answer);
			if (playing.run.outcome === 'asking') playing.run.outcome = 'running';
			playing.bar.draw();
			if (answer === undefined || !this.current || this.current === bar) return;
			this.#dock?.revealBar(this.current);
			this.current.focus();
		});
		this.#asking = bar;
	}

	#handle(news: News): void {
		const { lab } = this;
		switch (news.type) {
			case 'request': {
				const reply = (value?: PostStart | number): void => lab?.reply(news.number, value);
				if (news.request.type !== 'start') return this.#ask(news.request, reply);
				if (this.#work.lab) lab?.beginRestoring();
				return reply({ cluster: this.#plan.cluster, lab: this.#work.lab });
			}
			case 'save':
				this.#noteProgress(news.progress);
				return this.#save(news.lab);
			case 'prepared':
				this.#work.page.setUp.push(...(this.#queue[0]?.setUp ?? []));
				return this.#save();
			case 'fold':
				this.#dock?.fold();
				break;
			case 'restart':
				this.#work.forget();
				this.#showWork();
				break;
			default:
		}
		this.#page.emit(this.found.source, news);
	}

	/** Stores the playing run as interrupted, which is what the next visit has to show unless it ends first. */
	#noteProgress(progress: Run['progress']): void {
		const [playing] = this.#queue;
		if (progress && playing && !playing.isFirstPage)
			this.#work.page.runs[playing.bar.planned.key] = { ...playing.run, outcome: 'interrupted', progress };
	}

	#save(lab?: string): void {
		if (this.maybeFollowOtherTab()) return;
		const wasUnsaved = this.#work.isUnsaved;
		this.#work.save(this.#plan.cluster, lab);
		if (wasUnsaved !== this.#work.isUnsaved) this.#draw();
	}

	/** Plans the page again, and resets its buttons, after the reader's work has been replaced. */
	#showWork(): void {
		this.#asking?.closeOffer();
		this.#queue = [];
		for (const [key, bar] of this.#bars) bar.restore(this.#work.page.runs[key]);
		this.update(this.found, false);
	}

	#openDock(): Dock {
		this.#page.giveDock(this);
		(this.#dock ??= new Dock(this)).open();
		return this.#dock;
	}

	#closeLab(): void {
		this.lab?.remove();
		this.lab = undefined;
		this.closeDock();
	}

	#readAppearance(): Appearance {
		const { source, text, language } = this.found;
		return appearanceOf(source, text.querySelector(':scope > p') ?? text.firstElementChild ?? text, language);
	}

	#draw(): void {
		for (const bar of this.#bars.values()) bar.draw();
		if (this.hasDock) this.#dock ??= new Dock(this);
		this.#dock?.draw();
		this.#notices.draw(this.found, this.#plan, this.#work.warnsOfLoss, this.appearance);
	}
}
