import { currentStepId } from '../../core/lesson/step-ids.ts';
import { DEFAULT_ERA } from '../../core/era/era.ts';
import { diagramsOf, type DiagramName } from '../../core/lesson/lesson-types.ts';
import type { BlockProgress, PostMemory } from '../../post/post-types.ts';
import { findStep } from '../catalog/find-step.ts';
import { VIEWS } from '../page/frame/lazy.ts';
import { Settings } from '../settings/settings.svelte.ts';
import type { Layout } from '../settings/layout.ts';
import { watchedStep, writeRoute } from '../routing/route.ts';
import { sandboxRecording } from '../tools/sandbox/start-shape.ts';
import type { Session } from '../simulation/session/session.svelte.ts';
import { createLiveSource } from '../simulation/worker-client/live.ts';
import { AppState } from '../state/app-state.svelte.ts';
import type { DiagramSetting } from '../state/diagram-choice.svelte.ts';
import { TerminalTap } from './blocks/terminal-tap.ts';
import { MIN_STACKED_HEIGHT } from './layout.ts';
import { machineNamed } from './machine-names.ts';
import { stopSharing } from './share-worker.ts';
import type { EmbedOptions } from './options.ts';
import type { Peers } from './peers.svelte.ts';
import type { HostRequests } from './post/host-requests.ts';
import type { News } from './protocol.ts';
import { sharedSource } from './shared-source.ts';
import { EMBED_TEXTS } from '../settings/embed-texts.ts';

/**
 * Settings that only allow the phone layout on touch devices. A frame can be phone-sized on a desktop, where on-screen
 * keys aren't needed.
 */
class FrameSettings extends Settings {
	protected override setLayout(layout: Layout): void {
		super.setLayout(layout === 'phone' && matchMedia('(pointer: coarse)').matches ? 'phone' : 'sheet');
	}
}

/** A session, plus the objects needed to play code blocks in it. */
export interface Lab {
	session: Session;
	tap: TerminalTap;
	closed: AbortController;
	memory: PostMemory;
	/** How far the playing block has got, once it has changed anything. */
	progress?: BlockProgress | undefined;
}

/** The `AppState` of an embed, which is limited to a sandbox or to a range of steps from one lesson. */
export class EmbedState extends AppState {
	/** The embedded lesson, or undefined in a sandbox. */
	readonly lesson = $derived(this.router.route.page === 'lesson' ? this.lessonNav.lesson : undefined);
	/** Index of the first and the last step to show. */
	readonly range = $derived.by(() => {
		const { lesson } = this.lessonNav;
		if (!lesson) return { first: 0, last: 0 };
		const { first, last } = this.options.steps;
		const from = findStep(lesson, first).index;
		return { first: from, last: last === '' ? lesson.steps.length - 1 : Math.max(from, findStep(lesson, last).index) };
	});
	/** The diagrams that the `panels` option names, if this cluster has them. */
	private readonly namedPanels = $derived.by<readonly DiagramName[]>(() => {
		const all = diagramsOf(this.session?.shape);
		return this.options.panels.flatMap((name) => all.filter((diagram) => diagram === name));
	});
	/** The diagrams that get a tab. The currently shown diagram is always included. */
	readonly panels = $derived.by<readonly DiagramName[]>(() => [
		...new Set([...(this.namedPanels.length > 0 ? this.namedPanels : this.diagrams.slice(0, 3)), this.workspace.focus])
	]);

	/** Names of the machines that get a terminal tab. Empty means all machines. */
	readonly offered = $derived.by(() => {
		const machines = this.session?.machines ?? [];
		return this.options.nodes.flatMap((name) => machineNamed(machines, name)?.name ?? []);
	});

	/** Names of the machines on which the diagram menus may run commands. */
	readonly writableMachines = $derived.by(() => {
		if (this.options.readonly || this.options.view === 'diagram') return [];
		return this.offered.length > 0 ? this.offered : (this.session?.machines.map(({ name }) => name) ?? []);
	});

	/** The error message if the requested lesson couldn't be opened. */
	problem: string | undefined;

	/** Sends an event to the host page. */
	emit: (news: News) => void = () => {};

	override readonly offersWatch: boolean;
	override readonly offersFaults: boolean;
	override readonly offersCommands: boolean;
	readonly isPost: boolean = false;
	/** The most recently created session. */
	lab: Lab | undefined;
	/** Only set in a post's panel whose page answers requests. */
	requests: HostRequests | undefined;
	/** Resolves when a post's last reset has started its new machines. */
	resetting: Promise<void> | undefined;

	/** @param peers the other frames that share this frame's cluster */
	constructor(
		readonly options: EmbedOptions,
		readonly peers: Peers | undefined
	) {
		super(VIEWS, { settings: new FrameSettings() });
		this.offersWatch = options.watch;
		this.offersCommands = options.controls.has('commands');
		this.offersFaults = options.controls.has('faults') && !options.readonly;
		const step = options.variant || (options.watch ? watchedStep(options.steps.first) : options.steps.first);
		this.router.route = options.state
			? { page: 'shared', link: options.state }
			: options.lesson
				? { page: 'lesson', lesson: options.lesson, step }
				: { page: options.drill ? 'drill' : 'sandbox' };
	}

	override get stepRange(): { first: number; last: number } {
		return this.range;
	}

	/** True if the cluster is shared and another frame runs it. */
	get isGuest(): boolean {
		return this.peers?.isHost === false;
	}

	/** Opens the lesson or sandbox. Resolves when the machines are running. */
	async open(mount: () => void): Promise<void> {
		await this.begin(mount);
		if (this.options.drill) return;
		const { note } = this.notices;
		if (note && this.options.lesson && this.options.lesson !== this.lesson?.id)
			this.problem = `${note.title} ${note.text}`.trim();
		if (this.lesson?.incident) stopSharing();
		if (this.options.state) this.protectState();
		if (!this.session && !this.lessonNav.watch) await this.openSandbox();
		// The first of the named diagrams is shown at the start, even if the first step names another one.
		const [panel] = this.namedPanels;
		if (panel) this.workspace.diagram.bring(panel);
		// A low sandbox normally starts with the terminal. Show the diagram instead if the author has listed diagrams.
		const isLowSandbox = !this.lesson && !this.isPost && innerHeight < MIN_STACKED_HEIGHT;
		if (isLowSandbox && this.options.panels.length > 0 && this.options.view === 'both') this.workspace.area = 'diagram';
		if (this.options.at) await this.lookAt(this.options.at);
	}

	protected override describeDiagrams(): DiagramSetting {
		const setting = super.describeDiagrams();
		if (this.namedPanels.length === 0) return setting;
		return { ...setting, available: [...this.namedPanels, ...setting.available], isFixed: true };
	}

	private async lookAt(at: string): Promise<void> {
		const { session } = this;
		const { lesson } = this.lessonNav;
		const event = session?.facts.past.find(Number(at));
		const number = (lesson?.steps.findIndex(({ id }) => id === currentStepId(lesson.steps, at)) ?? -1) + 1;
		const entry = session?.facts.timeline.moments.find(({ kind, text }) => kind === 'step' && text === String(number));
		const t = event?.t ?? entry?.t;
		if (t !== undefined) await session?.time.seek(t, event?.seq);
	}

	/**
	 * Switches to a terminal allowed by the `nodes` option, and shows an error if the option names an unknown machine.
	 */
	showAllowedTerminal(): void {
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

	/** Restores the embed to its initial state. */
	async reset(): Promise<void> {
		if (this.lessonNav.watch) this.lessonNav.watch.goTo(this.range.first);
		else if (this.router.route.page === 'lesson') await this.lessonNav.playTo(this.range.first);
		else if (this.options.drill) await this.showDrill();
		else if (this.options.state) await this.reopen();
		else await this.openSandbox();
	}

	/** Sends a post's cluster to its page, which saves it. Other labs have nothing to send. */
	saveInHost(): void {}

	/** Returns from a replayed test to the fire drill's report. */
	showDrill(): Promise<void> {
		this.notices.note = undefined;
		return this.router.follow({ page: 'drill' });
	}

	get title(): string {
		const { t } = this.settings;
		return this.lesson?.title ?? (this.options.drill ? t.top.drill : EMBED_TEXTS[this.settings.language].sandbox);
	}

	/** The URL of the same lesson or drill on the full site, or of the start page for a sandbox. */
	get fullPageUrl(): string {
		const { lesson } = this.lessonNav;
		if (!lesson) return `./${writeRoute({ page: this.options.drill ? 'drill' : 'start' })}`;
		const step = lesson.incident ? String(lesson.seed) : (lesson.steps[this.lessonNav.step]?.id ?? '');
		return `./${writeRoute({ page: 'lesson', lesson: lesson.id, step })}`;
	}

	/**
	 * The click handler for machines in diagrams: a no-op if faults are disabled, or undefined to open the default menu.
	 */
	get onmachine(): ((machine: string) => void) | undefined {
		return this.offersFaults ? undefined : () => {};
	}

	private async reopen(): Promise<void> {
		const { session } = this;
		await this.router.follow({ page: 'shared', link: this.options.state });
		// Fall back to a sandbox if the link couldn't be opened. The router has already shown the error.
		if (this.session === session) await this.openSandbox();
		this.protectState();
	}

	/** Keeps Undo from taking apart the session that the `state` option has opened. */
	private protectState(): void {
		const { session } = this;
		if (session?.initial) session.time.givenInputs = session.initial.recording.inputs.length;
	}

	protected openSandbox(): Promise<void> {
		return this.sandboxes.start(sandboxRecording({ ...this.options.cluster, formed: true, era: DEFAULT_ERA, seed: 1 }));
	}

	override newSession(): Session {
		const tap = new TerminalTap(this.peers ? sharedSource(this.peers, createLiveSource) : createLiveSource());
		this.lab = {
			session: super.newSession(tap.source),
			tap,
			closed: new AbortController(),
			memory: { ids: {}, declined: [] }
		};
		return this.lab.session;
	}

	override closeSession(session: Session): void {
		if (this.lab?.session === session) this.lab.closed.abort();
		super.closeSession(session);
	}
}
