<!-- @component The terminal pane: machine tabs, one or more terminals, and the editor. -->
<script lang="ts">
	import { EDITOR_PANE } from '../../editor/lazy.ts';
	import { SUGGESTIONS } from '../../tools/sandbox/lazy.ts';
	import { dropEarlyPage, earlyMachine } from '../../xterm/early/take-over.ts';
	import { PANE_NAMES, type PaneName } from '../../simulation/session/pane-names.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Copied from './Copied.svelte';
	import { fitsEditor } from './fits-editor.ts';
	import EditorBeside from './EditorBeside.svelte';
	import FirstPrompt from './FirstPrompt.svelte';
	import { acceptDroppedFiles } from './add-files.ts';
	import { machinesFor } from './named-machines.ts';
	import { PANES } from './panes.ts';
	import { CATCHING_UP, SMALL_SCREEN } from './lazy.ts';
	import PastNote from './notes/PastNote.svelte';
	import Starting from './Starting.svelte';
	import TerminalColumn from './TerminalColumn.svelte';
	import TerminalMenu from './TerminalMenu.svelte';
	import TerminalTabs from './TerminalTabs.svelte';
	import { panesUsedBy, type SideTab } from './used-panes.ts';

	interface Props {
		session: Session;
		/** True in an embed, which has no terminal menu and doesn't accept dropped files. */
		isEmbedded?: boolean;
		/** The machines that get a tab, in addition to the active machine. Empty means all machines. */
		offered?: readonly string[];
		/** Other panes that get a tab, such as the browser. */
		panes?: readonly PaneName[];
		/** True if files can be edited and imported. */
		hasFiles?: boolean;
		/** True if the parent shows the editor. The tab that opens it is still in this pane. */
		isEditorOutside?: boolean;
	}

	let {
		session,
		isEmbedded = false,
		offered = [],
		panes = PANE_NAMES,
		hasFiles = true,
		isEditorOutside = false
	}: Props = $props();
	const app = useApp();
	const { settings, lessonNav, router } = app;
	let t = $derived(settings.t);
	let touch = $derived(settings.touch);
	let terminals = $derived(session.terminals);

	$effect(() => {
		if (session.stopped || session !== lessonNav.session) dropEarlyPage();
	});
	/**
	 * Set while a new sandbox shows the placeholder prompt. Embeds don't use the placeholder, because they may be
	 * read-only.
	 */
	let prompted = $state.raw<Session['initial']>();
	$effect(() => {
		const { initial } = session;
		const isNewSandbox = initial && !initial.lesson && initial.recording.inputs.length === 0;
		if (session.phase === 'starting' && !touch && !isEmbedded && isNewSandbox) prompted = initial;
	});

	/** The saved terminal text, retained until the live terminals accept input. */
	let preview = $state.raw<Session['preview']>();
	$effect(() => {
		if (session.phase === 'starting') preview = session.preview;
	});
	let CatchingUp = $derived(preview && !session.stopped ? CATCHING_UP.current?.default : undefined);

	let box = $state.raw<DOMRectReadOnly | undefined>();
	let editor = $derived.by((): 'closed' | 'beside' | 'instead' | undefined => {
		if (!hasFiles) return undefined;
		if (!session.files.isOpen || !box) return 'closed';
		if (isEditorOutside || (!touch && fitsEditor(box.width / settings.scale))) return 'beside';
		return terminals.isBehindEditor ? 'instead' : 'closed';
	});
	/** The tabs that the learner has taken out of the menu. They stay in view afterwards. */
	let opened = $state.raw<readonly SideTab[]>([]);
	let waiting = $derived.by((): SideTab[] => {
		if (!app.workspace.isQuiet) return [];
		const uses = panesUsedBy(session.initial?.lesson);
		const closed: SideTab[] = panes.filter((name) => name !== terminals.pane);
		if (editor === 'closed') closed.push('files');
		return closed.filter((tab) => !uses[tab] && !opened.includes(tab));
	});

	let named = $derived.by(() => {
		if (!app.workspace.isQuiet) return undefined;
		const machines = session.shape?.machines.map(({ name }) => name) ?? [];
		return machinesFor(lessonNav.guide.step, lessonNav.guide.open, machines);
	});

	function openTab(tab: SideTab): void {
		opened = [...opened, tab];
		if (tab === 'files') session.files.show();
		else terminals.showPane(tab);
	}

	let sharesWidth = $derived(editor === 'beside' && !isEditorOutside);
	/** The machines whose terminals are visible. If space is short, only the active terminal is shown. */
	let columns = $derived(
		touch || settings.layout === 'sheet' || sharesWidth
			? terminals.columns.machines.filter((name) => name === terminals.shown)
			: terminals.columns.machines
	);
	/** The machine with the placeholder prompt. Its real terminal opens underneath while the worker loads. */
	let early = $derived(session.phase === 'starting' && session.initial?.lesson && !session.stopped && earlyMachine());
	let label = $derived(
		editor === 'instead' ? t.editor.tab : terminals.pane ? t.panes[terminals.pane] : t.terminal.label(terminals.shown)
	);
	let hasTerminals = $derived(session.phase === 'live' && !terminals.pane && editor !== 'instead');

	let isSandbox = $derived(router.route.page === 'sandbox' && hasFiles && !isEmbedded);
	let Suggestions = $derived(isSandbox && hasTerminals && !session.puzzle ? SUGGESTIONS.current?.default : undefined);

	let small = $derived(settings.hasTouch ? SMALL_SCREEN.current : undefined);
	function leadToInput({ target }: MouseEvent): void {
		if ((target as Element).closest('button, a')) return;
		// Take back the height that the editor has borrowed.
		if (terminals.pane && editor === 'beside') terminals.showPane(terminals.pane);
		if (terminals.field) terminals.field.focus();
		// Treat a click on the terminal's margin as a click on the terminal.
		else if (hasTerminals && (target as Element).matches('.place, .terminal, .beyond'))
			terminals.screens.focus((target as Element).closest<HTMLElement>('[data-terminal]')!.dataset['terminal']!);
	}

	let pane: HTMLElement;
	$effect(() => (isEmbedded || !hasFiles ? undefined : acceptDroppedFiles(pane, session, app)));
</script>

<section class={['pane', { touch }]} id="terminal" bind:this={pane} bind:contentRect={box} aria-label={t.pane.terminal}>
	{#if sharesWidth}<EditorBeside {session} room={box!.width} />{/if}
	<div class={['side', { half: sharesWidth }]}>
		<div class="bar">
			<TerminalTabs
				{session}
				{offered}
				{columns}
				panes={panes.filter((name) => !waiting.includes(name))}
				editor={waiting.includes('files') ? undefined : editor}
				{named}
			/>
			{#if !isEmbedded}<TerminalMenu {session} takesFiles={hasFiles} {waiting} onopen={openTab} />{/if}
		</div>
		{#if session.facts.pastView && terminals.pane && editor !== 'instead'}<PastNote {session} />{/if}
		<!-- svelte-ignore a11y_click_events_have_key_events, a11y_interactive_supports_focus -->
		<div class="screen" role="tabpanel" aria-label={label} onclick={leadToInput}>
			{#if session.phase === 'starting' && !early}
				{#if !CatchingUp}<Starting {session} />{/if}
			{:else if editor === 'instead'}
				{const Editor = $derived(EDITOR_PANE.current?.default)}
				<div class="instead">
					{#if Editor}<Editor {session} isAlone />{/if}
				</div>
			{:else if terminals.pane}
				{const Pane = $derived(PANES[terminals.pane].current?.default)}
				{#if Pane}<Pane {session} />{/if}
			{:else}
				{#each early ? [early] : columns as machine (machine)}
					<TerminalColumn {session} {machine} hasHead={columns.length > 1}>
						{#if Suggestions && machine === terminals.shown}<Suggestions {session} />{/if}
					</TerminalColumn>
				{/each}
			{/if}
			{#if CatchingUp && preview}
				<CatchingUp {session} {preview} machines={columns} {hasTerminals} onend={() => (preview = undefined)} />
			{/if}
			{#if prompted && prompted === session.initial && !session.stopped}
				{const [first] = $derived(prompted.recording.cluster.machines)}
				<FirstPrompt machine={first!.name} onend={() => (prompted = undefined)} />
			{/if}
		</div>
		<Copied {terminals} />
		{#if small && (hasTerminals || CatchingUp)}
			{#if touch}<small.PhoneInput {session} />
			{:else}<small.TerminalKeys onkey={(sent) => terminals.screens.type(terminals.shown, sent)} />{/if}
		{/if}
	</div>
</section>

<style>
	.pane {
		--tab-height: 2.125rem;
		--tab-padding: 0.875rem;
		position: relative;
		display: flex;
		min-width: 0;
		min-height: 0;
		background: var(--term-bg);
	}

	.touch {
		--tab-height: 2.75rem;
		--tab-padding: 0.5625rem;
	}

	.side {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-width: 0;
	}

	.half {
		--tab-padding: 0.5625rem;
	}

	.bar {
		display: flex;
		flex: none;
		height: var(--tab-height);
		padding-right: 0.25rem;
		background: var(--sunk);
	}

	.touch .bar {
		padding: 0;
	}

	/* Above the on-screen keyboard, the output needs the tabs' height. The prompt names the machine. */
	:global([data-keyboard]) .touch:has(:global(.input textarea:focus)) .bar {
		display: none;
	}

	.bar :global(.frame) {
		flex: none;
		align-items: center;
	}

	.bar :global(.icon-button) {
		flex: none;
		align-self: center;
	}

	.screen {
		position: relative;
		display: flex;
		flex: 1;
		min-height: 0;
		overflow: hidden;
	}

	.instead {
		display: grid;
		grid-template: minmax(0, 1fr) / minmax(0, 1fr);
		flex: 1;
		min-width: 0;
	}
</style>
