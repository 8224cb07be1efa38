<!--
	@component Stacks the diagram, the explanation line, the time bar and the terminal. The terminal has a fixed
	height, and the diagram takes the rest. On a desktop, the editor stands beside the diagram, and borrows height from
	the terminal until the learner returns there.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { deferredFlag } from '../../../ui/dom/next-task.svelte.ts';
	import { defaultTerminalHeight, isDesktop, MIN_DIAGRAM_HEIGHT } from '../../../settings/layout.ts';
	import { INCIDENT } from '../../../course/lesson/lazy.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import EditorBeside from '../../../panes/terminal/EditorBeside.svelte';
	import { fitsEditor } from '../../../panes/terminal/fits-editor.ts';
	import TerminalPane from '../../../panes/terminal/TerminalPane.svelte';
	import Separator from '../../../ui/widgets/Separator.svelte';
	import DiagramPlaceholder from './DiagramPlaceholder.svelte';
	import type { LayoutProps } from './layout-props.ts';

	interface Props extends Omit<LayoutProps, 'lesson'> {
		/** The panes to render for a real swarm, which has no time bar. */
		real?: { diagram: Snippet; explanation: Snippet; terminal: Snippet };
	}

	let { session, views, real }: Props = $props();
	const { settings, workspace } = useApp();
	const timeBar = deferredFlag(() => views !== undefined);
	let hasTimeline = $derived(!real && workspace.isOpen('timeline'));
	let isDebrief = $derived(!!session.initial?.lesson?.incident && !session.isCauseHidden);
	// A debrief takes so much of the width that the full time bar would leave none for its timeline.
	let compact = $derived(settings.layout === 'sheet' || isDebrief);

	/** The heights, in pixels, of the diagram's toolbar, the explanation line (with borders) and the top bar. */
	const BAR = 40;
	const LINE = 42;
	const TOP_BAR = 48;
	let box = $state.raw<DOMRectReadOnly>();
	let linesBox = $state.raw<DOMRectReadOnly>();
	let height = $derived(box?.height ?? innerHeight - TOP_BAR);
	/** The height available to the diagram and the terminal together, in pixels. */
	let shared = $derived(height - (linesBox ? linesBox.height + 1 : LINE * settings.scale));
	let highest = $derived(shared - (BAR + MIN_DIAGRAM_HEIGHT) * settings.scale);
	/** True if the editor's place is beside the diagram. Otherwise, it's in the terminal pane. */
	let placesEditor = $derived(!real && isDesktop(settings.layout) && (!box || fitsEditor(box.width / settings.scale)));
	/** The height, in pixels, that the editor takes from the diagram if it's in the terminal pane. */
	const EDITOR = 108;
	/** The height, in pixels, of an editor with 22 lines, its bar, its hint and two lines of notes. */
	const EDITING = 516;
	/** The height, in pixels, that a long page in the Browser leaves to the diagram and its toolbar. */
	const ABOVE_BROWSER = 230;
	let lowest = $derived(120 * settings.scale);
	let isEditing = $derived(placesEditor && session.files.isOpen && session.terminals.isBehindEditor);
	/** The terminal pane's height in pixels. Only the learner changes it, by dragging or by what they open. */
	let terminalHeight = $derived.by(() => {
		const usual = defaultTerminalHeight(height, settings.scale);
		// An incident's debrief lists its clues below the diagram, and doesn't need the terminal.
		const holdsEditor = session.files.isOpen && !placesEditor;
		let automatic = holdsEditor ? usual + EDITOR * settings.scale : isDebrief ? usual / 2 : usual;
		if (isEditing) automatic = Math.min(automatic, Math.max(lowest, shared - EDITING * settings.scale));
		else if (session.terminals.pane === 'web')
			automatic = Math.max(automatic, Math.min(session.web.paneHeight, shared - ABOVE_BROWSER * settings.scale));
		return Math.min(settings.terminalHeight ?? automatic, highest);
	});
</script>

<div class={['bench', { 'terminal-only': workspace.enlarged === 'terminal' }]} bind:contentRect={box}>
	{#if placesEditor && box && session.files.isOpen && workspace.enlarged !== 'diagram'}
		<div class="editor"><EditorBeside {session} room={box.width} /></div>
	{/if}
	{#if workspace.enlarged !== 'terminal'}
		<div class="stage">
			{#if real}
				{@render real.diagram()}
			{:else if views}
				<views.Diagrams {session} Clues={INCIDENT.loaded?.Clues} isStage />
			{:else}
				<DiagramPlaceholder />
			{/if}
		</div>
	{/if}
	<div class="lines" bind:contentRect={linesBox}>
		<div class="ruled">
			{#if real}
				{@render real.explanation()}
			{:else if views}
				<views.StageLine {session} />
			{:else}
				<div class="awaited"></div>
			{/if}
		</div>
		{#if hasTimeline}
			<div class="ruled">
				{#if views && timeBar.isDue}
					<views.Controls {session} {compact} hasSkip={false} />
				{:else}
					<div class={['awaited time', { compact, 'as-text': settings.asText && !compact }]} id="time"></div>
				{/if}
			</div>
		{/if}
	</div>
	{#if workspace.enlarged !== 'diagram'}
		<div class={['divider', { ruled: workspace.enlarged }]}>
			{#if !workspace.enlarged}
				<Separator
					orientation="horizontal"
					value={terminalHeight}
					min={lowest}
					max={highest}
					after
					label={settings.t.pane.terminalHeight}
					onchange={(pixels) => settings.setTerminalHeight(pixels)}
					onreset={() => settings.setTerminalHeight(undefined)}
				/>
			{/if}
		</div>
		<div class="terminal" style:--height={workspace.enlarged ? undefined : `${terminalHeight}px`}>
			{#if real}{@render real.terminal()}{:else}<TerminalPane {session} isEditorOutside={placesEditor} />{/if}
		</div>
	{/if}
</div>

<style>
	.bench {
		display: grid;
		flex: 1;
		grid-template:
			'editor stage' minmax(0, 1fr)
			'lines lines' auto
			'divider divider' auto
			'terminal terminal' auto
			/ auto minmax(0, 1fr);
		min-width: 0;
		min-height: 0;
	}

	/* Without the diagram, the editor moves beside the terminal. A tablet's on-screen keyboard displaces the diagram, too. */
	.terminal-only,
	:global([data-keyboard]) .bench:has(> .terminal) {
		grid-template:
			'lines lines' auto
			'divider divider' auto
			'editor terminal' minmax(0, 1fr)
			/ auto minmax(0, 1fr);
	}

	.editor {
		--tab-height: 2.5rem;
		display: flex;
		grid-area: editor;
		min-height: 0;
	}

	.terminal-only .editor {
		--tab-height: 2.125rem;
	}

	.stage {
		display: flex;
		flex-direction: column;
		grid-area: stage;
		min-height: 0;
	}

	.divider {
		grid-area: divider;
	}

	.lines {
		grid-area: lines;
		background: var(--panel);
		container-type: inline-size;
	}

	.ruled {
		border-top: 1px solid var(--line);
	}

	.awaited {
		height: max(2.5rem, var(--hit));
	}

	.time {
		height: 4.5rem;
	}

	.as-text {
		height: 9rem;
	}

	.compact {
		height: 3.25rem;
	}

	.terminal {
		display: grid;
		grid-area: terminal;
		grid-template: 100% / 100%;
		height: var(--height, auto);
		min-width: 0;
		min-height: 0;
	}

	:global([data-keyboard]) .bench:has(> .terminal) > .stage {
		display: none;
	}

	:global([data-keyboard]) .terminal {
		height: auto;
	}
</style>
