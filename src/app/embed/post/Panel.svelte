<!-- @component The content of a post's panel: the diagram, its explanation and the terminals. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import DiagramTabs from '../../cluster/views/DiagramTabs.svelte';
	import { viewsFor } from '../../cluster/views/lazy.ts';
	import NarrowLayout from '../../page/frame/layouts/NarrowLayout.svelte';
	import TerminalPane from '../../panes/terminal/TerminalPane.svelte';
	import WithSession from '../../simulation/session/WithSession.svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import { PANEL_TEXTS } from '../blocks/texts.ts';
	import type { EmbedState } from '../embed-state.svelte.ts';
	import ResetButton from '../ResetButton.svelte';
	import ShareButton from '../ShareButton.svelte';
	import { arrangePanel } from './arrange-panel.ts';

	let { app, notes }: { app: EmbedState; notes: Snippet } = $props();
	let { session, settings, workspace, options } = $derived(app);
	let t = $derived(PANEL_TEXTS[settings.language]);
	let views = $derived(viewsFor(session, settings.language));
	let width = $state(innerWidth);
	let height = $state(innerHeight);
	let layout = $derived(arrangePanel(width, height));
	/** A panel that's at least this many pixels high is at the window's side, because a sheet is lower. */
	const SIDE_HEIGHT = 500;
	let isLow = $derived(layout === 'narrow' && height < SIDE_HEIGHT);
	/** True if the reader has given a low panel to the terminal alone. */
	let isTerminalWhole = $state(false);

	function toggleTerminal(): void {
		isTerminalWhole = !isTerminalWhole;
		workspace.showTerminal();
	}

	/** A diagram's tab brings the diagram back, and a tap on the terminal makes room for typing. */
	function followTap({ target }: MouseEvent): void {
		if ((target as Element).closest('.head [role=tab]')) isTerminalWhole = false;
		else if (settings.touch && (target as Element).closest('.xterm')) isTerminalWhole = true;
	}

	const collapse = (): void => app.emit({ type: 'fold' });

	/**
	 * Collapses the panel on Escape, unless the key is needed by a terminal, field, menu, the network cutting tool or the
	 * history view.
	 */
	function collapseOnEscape({ key, target, isComposing }: KeyboardEvent): void {
		if (key !== 'Escape' || isComposing || session?.facts.pastView || session?.selection.still) return;
		if ((target as Element).closest('.xterm, .cm-editor, input, select')) return;
		if (!document.querySelector('dialog[open], [role=menu], [role=dialog], :is(.picture, .stage) > .over')) collapse();
	}
</script>

<svelte:window
	onclickcapture={followTap}
	onkeydowncapture={collapseOnEscape}
	bind:innerWidth={width}
	bind:innerHeight={height}
/>

<main class={{ low: isLow }} data-layout={layout}>
	<h1 class="visually-hidden">{app.title}</h1>
	<div class="head">
		<DiagramTabs names={app.panels} />
		<div class="buttons">
			{#if isLow}
				<button
					class="icon-button"
					aria-label={settings.t.pane.terminal}
					title={settings.t.pane.terminal}
					aria-pressed={isTerminalWhole}
					onclick={toggleTerminal}
				>
					<Icon name="terminal" />
				</button>
			{/if}
			{#if options.controls.has('share')}<ShareButton />{/if}
			{#if options.controls.has('reset')}<ResetButton label={t.restart} question={t.restartTitle} />{/if}
			<button class="button ghost small hide" title={t.hideWhat} onclick={collapse}>
				{t.hide}<Icon name={height >= SIDE_HEIGHT ? 'chevron-right' : 'chevron-down'} size={14} />
			</button>
		</div>
	</div>
	<div class="notices">{@render notes()}</div>
	<WithSession {session}>
		{#snippet children(session)}
			{#snippet terminal()}
				<TerminalPane {session} isEmbedded offered={app.offered} hasFiles={!options.readonly} />
			{/snippet}
			{#if layout === 'narrow'}
				<NarrowLayout
					{session}
					{views}
					{terminal}
					areas={isLow && isTerminalWhole ? ['terminal'] : ['diagram', 'terminal']}
					panels={[]}
					onmachine={app.onmachine}
					hasTimeBar={false}
					canRewind={false}
				/>
			{:else}
				{#if views}
					<div class="picture">
						<views.Diagrams {session} hasBar={false} onmachine={app.onmachine} />
						<views.Explanation {session} hasTime={false} canRewind={false} isNarrow />
					</div>
				{/if}
				<div class="terminals">{@render terminal()}</div>
			{/if}
		{/snippet}
	</WithSession>
</main>

<style>
	main {
		--narrow-stage: min(48%, 25rem);
		display: grid;
		flex: 1;
		grid-template: 'head' auto 'notices' auto 'cluster' minmax(0, 1fr) / minmax(0, 1fr);
		min-height: 0;
	}

	[data-layout='beside'] {
		grid-template:
			'terminals head' auto 'terminals notices' auto 'terminals picture' minmax(0, 1fr)
			/ minmax(0, 1fr) clamp(48%, 23.75rem, 56%);
	}

	.head {
		display: flex;
		flex: none;
		height: max(2.125rem, var(--hit));
		border-bottom: 1px solid var(--line);
		container-type: inline-size;
		grid-area: head;
	}

	.buttons {
		display: flex;
		flex: none;
		align-items: center;
		margin-left: auto;
		padding-right: 0.25rem;
		white-space: nowrap;
	}

	.buttons > :global(.button) {
		gap: 0.125rem;
		padding-inline: 0.5rem;
		outline-offset: -2px;
	}

	.buttons > :global(.button:not(.hide) svg) {
		display: none;
	}

	.notices {
		grid-area: notices;
		max-height: 80vh;
		overflow: auto;
		overflow-wrap: anywhere;
	}

	.picture {
		display: flex;
		flex-direction: column;
		grid-area: picture;
		min-height: 0;
	}

	.terminals {
		display: grid;
		grid-area: terminals;
		grid-template: minmax(0, 1fr) / minmax(0, 1fr);
		border-right: 1px solid var(--line-2);
	}

	main :global(.pane .input) {
		padding-block: 0.25rem;
	}

	/* Below a sheet's diagram, the output needs the command field's room. */
	.low :global(.stage + .lower .input) {
		display: none;
	}
</style>
