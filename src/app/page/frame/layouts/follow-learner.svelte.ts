import { tick, untrack } from 'svelte';
import { solutionOf } from '../../../../core/lesson/lesson-types.ts';
import { quotesOf } from '../../../panes/xterm/talked-about.ts';
import { isDesk } from '../../settings/layout.ts';
import type { AppState } from '../../state/app-state.svelte.ts';

/** Commands that only report their progress. Their result is in the diagram. */
const ONLY_CHANGES = /^docker (service (create|scale|update|rollback)|node (update|promote|demote))\b[^;|&]*$/;

/** Keeps in view what the learner needs next. That matters most on small screens. Call it while the page is being made. */
export function followLearner(app: AppState): void {
	followSteps(app);
	followCommands(app);
	followFaults(app);
	followFiles(app);
	closeUnusedEditor(app);
}

/** Pixels that a phone needs to show the diagram and enough of the text. */
const TALL_PHONE = 740;

/** Whether the step wants the diagram in view from the start. On a low phone, it comes with the first command or fault. */
export function beginsWithDiagram({ workspace, settings, walk }: AppState): boolean {
	if (!workspace.step()?.show.includes('diagram')) return false;
	const hasRoom = settings.layout !== 'phone' || innerHeight >= TALL_PHONE * settings.scale;
	return hasRoom || !walk.guide.step.blocks.some(({ type }) => type === 'command' || type === 'fault');
}

/** A step begins with its text, and with the diagram if it asks for that. */
function followSteps(app: AppState): void {
	const { workspace, settings, walk } = app;
	const key = $derived(workspace.step()?.key);
	const hasDesk = $derived(isDesk(settings.layout));
	let lesson: string | undefined;
	$effect.pre(() => {
		void [key, hasDesk];
		untrack(() => {
			const step = workspace.step();
			const before = lesson;
			lesson = step && walk.lesson?.id;
			workspace.companion = undefined;
			if (!step) return;
			if (!hasDesk || lesson !== before) workspace.showLesson();
			if (beginsWithDiagram(app)) workspace.showDiagram();
		});
	});
}

/** After a tap on a command, one sees what it prints, or the diagram if the step is about that and there's nothing to read. */
function followCommands(app: AppState): void {
	const { workspace, walk } = app;
	/** Which of the session's commands the typed one will be. */
	let awaited: { index: number; step: string | undefined; hasBegun: boolean; wasStuck?: boolean } | undefined;

	$effect(() => {
		const { session } = app;
		const typed = session?.notes.typed;
		if (!typed) return;
		untrack(() => {
			const step = walk.lesson?.steps[walk.step];
			session.terminals.screens.showFrom(typed.machine, step ? quotesOf(step) : []);
			awaited = { index: session.facts.cluster.commands.length, step: workspace.step()?.key, hasBegun: false };
			workspace.companion = 'terminal';
			if (workspace.area === 'diagram') workspace.area = 'lesson';
		});
		// The lesson is lower now; the button that runs the command mustn't be below its edge.
		void tick().then(() => document.querySelector('#lesson .command.typed')?.scrollIntoView({ block: 'nearest' }));
	});

	$effect(() => {
		void app.session?.facts.version;
		const step = workspace.step();
		const command = awaited && app.session?.facts.cluster.commands[awaited.index];
		if (!awaited || !command || awaited.step !== step?.key || !step?.show.includes('diagram')) return;
		const { playing, waits } = app.session.playback.status;
		// The terminal says why it's waiting.
		const isStuck = command.code === undefined && (!playing || waits?.hangs[command.machine]);
		if (command.code || (isStuck && !awaited.wasStuck)) workspace.companion = 'terminal';
		else if (!awaited.hasBegun && ONLY_CHANGES.test(command.line)) workspace.companion = 'diagram';
		awaited = command.code === undefined ? { ...awaited, hasBegun: true, wasStuck: Boolean(isStuck) } : undefined;
	});
}

/** The editor is in the terminal's pane. */
function followFiles(app: AppState): void {
	const { workspace } = app;
	let seen = { session: app.session, requests: 0 };
	$effect(() => {
		const { session } = app;
		const requests = session?.files.requests ?? 0;
		if (session === seen.session && requests > seen.requests) untrack(() => workspace.showTerminal());
		seen = { session, requests };
	});
}

/** Gives the terminal its room back when the learner turns to a step that changes no file. The editor keeps its tabs. */
function closeUnusedEditor(app: AppState): void {
	const key = $derived(app.workspace.step()?.key);
	$effect(() => {
		if (key === undefined) return;
		untrack(() => {
			const { session, walk } = app;
			if (session?.phase !== 'live' || !session.files.isOpen || walk.lesson?.incident) return;
			const { step } = walk.guide;
			const isNeeded = [...step.blocks, ...solutionOf(step)].some(({ type }) => type === 'change');
			const isInUse = session.files.tabs.some(({ vi, draft, refusal }) => vi ?? (draft !== undefined && refusal));
			if (!isNeeded && !isInUse) session.files.hide();
		});
	});
}

/** A fault prints nothing, so the diagram is the only place to see it. */
function followFaults(app: AppState): void {
	const { workspace, walk } = app;
	let seen = Infinity;
	$effect(() => {
		const { session } = app;
		void session?.facts.version;
		const isLearners = session?.phase === 'live' && !walk.isSkipping;
		const faults = isLearners ? session.facts.present.timeline.faults : Infinity;
		if (isLearners && faults > seen) workspace.companion = 'diagram';
		seen = faults;
	});
}
