import { untrack } from 'svelte';
import { solutionOf } from '../../../../core/lesson/lesson-types.ts';
import { CLUSTER_VIEWS } from '../../../cluster/views/lazy.ts';
import { quotesOf } from '../../../xterm/scrolling/quoted-output.ts';
import { isDesktop } from '../../../settings/layout.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';

/** Matches commands that print only progress, so that their result is best seen in the diagram. */
const PROGRESS_ONLY_COMMAND = /^docker (service (create|scale|update|rollback)|node (update|promote|demote))\b[^;|&]*$/;

/**
 * Switches panes automatically to show what the learner needs next, mainly on small screens. Must be called during
 * component initialisation.
 */
export function followLearner(app: AppState): void {
	followEvents(app);
	followSteps(app);
	followCommands(app);
	followFaults(app);
	followFiles(app);
	closeUnusedEditor(app);
}

/** Lets requests and elections bring their diagrams, once the diagrams have loaded. */
function followEvents(app: AppState): void {
	$effect(() => app.session?.facts.watch((events) => CLUSTER_VIEWS.loaded?.followSubject(app, events)));
}

/** Shows the lesson text when a step begins, and also the diagram if the step requests it. */
function followSteps(app: AppState): void {
	const { workspace, settings, lessonNav } = app;
	const key = $derived(workspace.step()?.key);
	const hasDesktopLayout = $derived(isDesktop(settings.layout));
	let lesson: string | undefined;
	$effect.pre(() => {
		void [key, hasDesktopLayout];
		untrack(() => {
			const step = workspace.step();
			const before = lesson;
			lesson = step && lessonNav.lesson?.id;
			workspace.companion = undefined;
			if (!step) return;
			if (!hasDesktopLayout || lesson !== before) workspace.showLesson();
			if (step.show.includes('diagram')) workspace.showDiagram();
		});
	});
}

/**
 * In a low window, shows the terminal when the learner clicks a command in the lesson. Switches to the diagram if the step uses it and the
 * command prints only progress.
 */
function followCommands(app: AppState): void {
	const { workspace, lessonNav } = app;
	/** The tapped command that is being tracked. `index` is the position that it will have in the session's commands. */
	let tracked: { index: number; step: string | undefined; hasBegun: boolean; wasStuck?: boolean } | undefined;

	$effect(() => {
		const { session } = app;
		const typed = session?.notes.typed;
		if (!typed) return;
		untrack(() => {
			const step = lessonNav.lesson?.steps[lessonNav.step];
			session.terminals.screens.showFrom(typed.machine, step ? quotesOf(step) : []);
			tracked = { index: session.facts.cluster.commands.length, step: workspace.step()?.key, hasBegun: false };
			workspace.companion = 'terminal';
			if (workspace.area === 'diagram') workspace.area = 'lesson';
		});
	});

	$effect(() => {
		const step = workspace.step();
		// Read the commands first, because `tracked` isn't reactive, and the effect must depend on them.
		const commands = app.session?.facts.cluster.commands;
		const command = tracked && commands?.[tracked.index];
		if (!tracked || !command || tracked.step !== step?.key || !step?.show.includes('diagram')) return;
		const { playing, waits } = app.session!.playback.status;
		// A stuck command switches back to the terminal, which explains why the command is waiting.
		const isStuck = command.code === undefined && (!playing || waits?.hangs[command.machine]);
		if (command.code || (isStuck && !tracked.wasStuck)) workspace.companion = 'terminal';
		else if (!tracked.hasBegun && PROGRESS_ONLY_COMMAND.test(command.line)) workspace.companion = 'diagram';
		tracked = command.code === undefined ? { ...tracked, hasBegun: true, wasStuck: Boolean(isStuck) } : undefined;
	});
}

/** Shows the terminal pane, which contains the editor, whenever a file is opened. */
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

/** Hides the editor when the learner moves to a step that changes no files. The editor keeps its tabs. */
function closeUnusedEditor(app: AppState): void {
	const key = $derived(app.workspace.step()?.key);
	$effect(() => {
		if (key === undefined) return;
		untrack(() => {
			const { session, lessonNav } = app;
			if (session?.phase !== 'live' || !session.files.isOpen || lessonNav.lesson?.incident) return;
			const { step } = lessonNav.guide;
			const isNeeded = [...step.blocks, ...solutionOf(step)].some(({ type }) => type === 'change');
			const isInUse = session.files.tabs.some(({ vi, draft, refusal }) => vi ?? (draft !== undefined && refusal));
			if (!isNeeded && !isInUse) session.files.hide();
		});
	});
}

/** Shows the diagram after the learner injects a fault, because faults print nothing in the terminal. */
function followFaults(app: AppState): void {
	const { workspace, lessonNav } = app;
	let seen = Infinity;
	$effect(() => {
		const { session } = app;
		const isLearners = session?.phase === 'live' && !lessonNav.isSkipping;
		const faults = isLearners ? session.facts.present.timeline.faults : Infinity;
		if (isLearners && faults > seen) workspace.companion = 'diagram';
		seen = faults;
	});
}
