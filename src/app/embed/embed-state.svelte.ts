import { DEFAULT_ERA } from '../../core/era/era.ts';
import { diagramsOf, type DiagramName } from '../../core/lesson/lesson-types.ts';
import { stepNamed } from '../course/catalog/step-named.ts';
import { VIEWS } from '../page/frame/lazy.ts';
import { Settings } from '../page/settings/settings.svelte.ts';
import type { Layout } from '../page/settings/layout.ts';
import { writeRoute } from '../page/routing/route.ts';
import { sandboxRecording } from '../tools/sandbox/start-shape.ts';
import type { Session } from '../simulation/session/session.svelte.ts';
import { createLiveSource } from '../simulation/worker-client/live.ts';
import { AppState } from '../page/state/app-state.svelte.ts';
import { saveRecording } from '../page/state/recording-files.ts';
import { TerminalTap } from './blocks/terminal-tap.ts';
import { machineNamed } from './machine-names.ts';
import { stopSharing } from './one-worker.ts';
import type { EmbedOptions } from './options.ts';
import type { Peers } from './peers.svelte.ts';
import type { News } from './protocol.ts';
import { sharedSource } from './shared-source.ts';
import { EMBED_TEXTS } from '../page/settings/embed-texts.ts';

/** A frame may be as narrow or low as a phone, but only a phone needs keys of its own below the terminal. */
class FrameSettings extends Settings {
	protected override setLayout(layout: Layout): void {
		super.setLayout(layout === 'phone' && matchMedia('(pointer: coarse)').matches ? 'phone' : 'sheet');
	}
}

/** A session, with what it takes to play code blocks in it. */
export interface Lab {
	session: Session;
	tap: TerminalTap;
	closed: AbortController;
}

/** The state of an embedded lesson or sandbox: that of the page, with one lesson, some of its steps, and fewer layouts. */
export class EmbedState extends AppState {
	/** undefined in a sandbox. */
	readonly lesson = $derived(this.router.route.page === 'lesson' ? this.lessonNav.lesson : undefined);
	/** Index of the first and the last step to show. */
	readonly range = $derived.by(() => {
		const { lesson } = this.lessonNav;
		if (!lesson) return { first: 0, last: 0 };
		const { first, last } = this.options.steps;
		const from = stepNamed(lesson, first).index;
		return { first: from, last: last === '' ? lesson.steps.length - 1 : Math.max(from, stepNamed(lesson, last).index) };
	});
	/** Diagrams that have a tab. A step may show another one. */
	readonly panels = $derived.by<readonly DiagramName[]>(() => {
		const all = diagramsOf(this.session?.shape);
		const chosen = this.options.panels.flatMap((name) => all.filter((diagram) => diagram === name));
		return [...new Set([...(chosen.length > 0 ? chosen : this.diagrams.slice(0, 3)), this.workspace.focus])];
	});

	/** Machines whose terminals have tabs; [] for all. */
	readonly offered = $derived.by(() => {
		const machines = this.session?.machines ?? [];
		return this.options.nodes.flatMap((name) => machineNamed(machines, name)?.name ?? []);
	});

	/** Machines into whose terminals the diagrams' menus may type. */
	readonly typedInto = $derived.by(() => {
		if (this.options.readonly || this.options.view === 'diagram') return [];
		return this.offered.length > 0 ? this.offered : (this.session?.machines.map(({ name }) => name) ?? []);
	});

	/** Why it doesn't show the lesson that the page around it has named. */
	problem: string | undefined;

	/** Sends news to the page around the frame. */
	tell: (news: News) => void = () => {};

	readonly isPost: boolean = false;
	/** The newest session. */
	lab: Lab | undefined;

	/** @param peers the frames that share this one's cluster */
	constructor(
		readonly options: EmbedOptions,
		readonly peers: Peers | undefined
	) {
		super(VIEWS, { settings: new FrameSettings() });
		this.router.route = options.state
			? { page: 'shared', link: options.state }
			: options.lesson
				? { page: 'lesson', lesson: options.lesson, step: options.variant || options.steps.first }
				: { page: options.drill ? 'drill' : 'sandbox' };
	}

	/** Another frame runs the cluster. */
	get isGuest(): boolean {
		return this.peers?.isHost === false;
	}

	/** Settles when the machines run. */
	async open(mount: () => void): Promise<void> {
		await this.begin(mount);
		if (this.options.drill) return;
		const { note } = this.notices;
		if (note && this.options.lesson && this.options.lesson !== this.lesson?.id)
			this.problem = `${note.title} ${note.text}`.trim();
		if (this.lesson?.incident) stopSharing();
		if (!this.session) await this.openSandbox();
		const [panel] = this.panels;
		if (this.options.panels.length > 0 && panel) this.workspace.focus = panel;
		// A sandbox begins at its terminal, but a frame with room for one part shows what its author has chosen.
		if (this.options.panels.length > 0 && this.options.view === 'both' && !this.lesson) this.workspace.area = 'diagram';
		if (this.options.at) await this.lookAt(this.options.at);
	}

	private async lookAt(at: string): Promise<void> {
		const { session } = this;
		const { lesson } = this.lessonNav;
		const event = session?.facts.past.find(Number(at));
		const number = (lesson?.steps.findIndex(({ id }) => id === at) ?? -1) + 1;
		const entry = session?.facts.timeline.moments.find(({ kind, text }) => kind === 'step' && text === String(number));
		const t = event?.t ?? entry?.t;
		if (t !== undefined) await session?.time.seek(t, event?.seq);
	}

	/** Shows the first terminal that the page around the frame wants to offer, and says so if there's no such machine. */
	showOffered(): void {
		const { session, offered, options } = this;
		const machines = session?.machines ?? [];
		const [first] = offered;
		if (first && !offered.includes(session!.terminals.shown)) session!.terminals.show(first);
		const unknown = options.nodes.filter((name) => !machineNamed(machines, name));
		if (unknown.length === 0) return;
		const names = machines.map(({ name }) => name);
		this.notices.note ??= {
			tone: 'bad',
			title: '',
			text: EMBED_TEXTS[this.settings.language].noMachine(unknown, names)
		};
	}

	/** The same machines, as the reader has found them. */
	async reset(): Promise<void> {
		if (this.router.route.page === 'lesson') await this.lessonNav.playTo(this.range.first);
		else if (this.options.drill) await this.showDrill();
		else if (this.options.state) await this.reopen();
		else await this.openSandbox();
	}

	/** Says that our own code has failed, and offers the recording. */
	reportError(title: string, error: unknown): void {
		const action = { text: this.settings.t.stopped.save, run: () => void saveRecording(this) };
		this.notices.note = { tone: 'bad', title, text: String(error), action };
	}

	/** Leaves the run that's being watched. */
	showDrill(): Promise<void> {
		this.notices.note = undefined;
		return this.router.follow({ page: 'drill' });
	}

	get title(): string {
		const { t } = this.settings;
		return this.lesson?.title ?? (this.options.drill ? t.top.drill : EMBED_TEXTS[this.settings.language].sandbox);
	}

	/** Where all of this can be had on a page of its own. */
	get fullPage(): string {
		const { lesson } = this.lessonNav;
		if (!lesson) return `./${writeRoute({ page: this.options.drill ? 'drill' : 'start' })}`;
		const step = lesson.incident ? String(lesson.seed) : (lesson.steps[this.lessonNav.step]?.id ?? '');
		return `./${writeRoute({ page: 'lesson', lesson: lesson.id, step })}`;
	}

	/** What a click on a machine does if the reader mustn't break it; undefined: it opens the usual menu. */
	get onmachine(): ((machine: string) => void) | undefined {
		const { controls, readonly } = this.options;
		return controls.has('faults') && !readonly ? undefined : () => {};
	}

	private async reopen(): Promise<void> {
		const { session } = this;
		await this.router.follow({ page: 'shared', link: this.options.state });
		// The link can't be opened, and the page says so.
		if (this.session === session) await this.openSandbox();
	}

	protected openSandbox(): Promise<void> {
		return this.sandboxes.start(sandboxRecording({ ...this.options.cluster, formed: true, era: DEFAULT_ERA, seed: 1 }));
	}

	override newSession(): Session {
		const tap = new TerminalTap(this.peers ? sharedSource(this.peers, createLiveSource) : createLiveSource());
		this.lab = { session: super.newSession(tap.source), tap, closed: new AbortController() };
		return this.lab.session;
	}

	override closeSession(session: Session): void {
		if (this.lab?.session === session) this.lab.closed.abort();
		super.closeSession(session);
	}
}
