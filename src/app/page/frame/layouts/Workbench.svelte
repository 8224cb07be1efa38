<!--
	@component Stacks the diagram, the explanation line, the time bar and the terminal. The terminal has a fixed
	height, and the diagram takes the rest.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { deferredFlag } from '../../../ui/dom/next-task.svelte.ts';
	import { defaultTerminalHeight, MIN_DIAGRAM_HEIGHT } from '../../../settings/layout.ts';
	import { INCIDENT } from '../../../course/lesson/lazy.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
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
	let compact = $derived(settings.layout === 'sheet');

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
	/** The height, in pixels, that the editor takes from the diagram. */
	const EDITOR = 108;
	/** The terminal pane's height in pixels. Only the learner changes it, by dragging or by what they open. */
	let terminalHeight = $derived.by(() => {
		const usual = defaultTerminalHeight(height, settings.scale);
		// An incident's debrief lists its clues below the diagram, and doesn't need the terminal.
		const isDebrief = session.initial?.lesson?.incident && !session.isCauseHidden;
		const automatic = session.files.isOpen ? usual + EDITOR * settings.scale : isDebrief ? usual / 2 : usual;
		return Math.min(settings.terminalHeight ?? automatic, highest);
	});
</script>

<div class="bench" bind:contentRect={box}>
	{#if workspace.enlarged !== 'terminal'}
		{#if real}
			{@render real.diagram()}
		{:else if views}
			<views.Diagrams {session} Clues={INCIDENT.loaded?.Clues} isStage />
		{:else}
			<DiagramPlaceholder />
		{/if}
	{/if}
	<div class="lines" bind:contentRect={linesBox}>
		<div class="ruled">
			{#if real}
				{@render real.explanation()}
			{:else if views}
				<views.Explanation {session} hasTime={hasTimeline}><views.TimeTools {session} /></views.Explanation>
			{:else}
				<div class="awaited"></div>
			{/if}
		</div>
		{#if hasTimeline}
			<div class="ruled">
				{#if views && timeBar.isDue}
					<views.Controls {session} {compact} hasSkip={false} />
				{:else}
					<div class="awaited time" class:compact class:as-text={settings.asText && !compact} id="time"></div>
				{/if}
			</div>
		{/if}
	</div>
	{#if workspace.enlarged !== 'diagram'}
		{#if workspace.enlarged === 'terminal'}
			<div class="ruled"></div>
		{:else}
			<Separator
				orientation="horizontal"
				value={terminalHeight}
				min={120 * settings.scale}
				max={highest}
				after
				label={settings.t.pane.terminalHeight}
				onchange={(pixels) => settings.setTerminalHeight(pixels)}
				onreset={() => settings.setTerminalHeight(undefined)}
			/>
		{/if}
		<div class="terminal" style:--flex={workspace.enlarged ? undefined : `0 0 ${terminalHeight}px`}>
			{#if real}{@render real.terminal()}{:else}<TerminalPane {session} />{/if}
		</div>
	{/if}
</div>

<style>
	.bench {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
	}

	.lines {
		flex: none;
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
		flex: var(--flex, 1);
		grid-template: 100% / 100%;
		min-height: 0;
	}

	/* On a tablet, the diagram makes way for the on-screen keyboard. */
	:global([data-keyboard]) .bench:has(> .terminal) > :global(.diagrams) {
		display: none;
	}

	:global([data-keyboard]) .terminal {
		flex: 1;
	}
</style>
