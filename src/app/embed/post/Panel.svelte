<!-- @component The content of a post's panel: the diagram, its explanation and the terminals. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import DiagramTabs from '../../cluster/views/DiagramTabs.svelte';
	import { viewsFor } from '../../cluster/views/lazy.ts';
	import TerminalPane from '../../panes/terminal/TerminalPane.svelte';
	import WithSession from '../../simulation/session/WithSession.svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import { PANEL_TEXTS } from '../blocks/texts.ts';
	import type { EmbedState } from '../embed-state.svelte.ts';
	import AreaTabs from '../AreaTabs.svelte';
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
	let hasDiagram = $derived(layout !== 'tabs' || workspace.area === 'diagram');
	/** The maximum fraction of the height that the diagram takes in the stacked layout. */
	const DIAGRAM_SHARE = 0.42;
	let room = $derived(layout === 'stacked' ? Math.round(height * DIAGRAM_SHARE) : undefined);

	const collapse = (): void => app.emit({ type: 'fold' });

	/**
	 * Collapses the panel on Escape, unless the key is needed by a terminal, field, menu, the network cutting tool or the
	 * history view.
	 */
	function collapseOnEscape({ key, target, isComposing }: KeyboardEvent): void {
		if (key !== 'Escape' || isComposing || session?.facts.pastView || session?.selection.still) return;
		if ((target as Element).closest('.xterm, .cm-editor, input, select')) return;
		if (!document.querySelector('dialog[open], [role=menu], [role=dialog], .picture > .over')) collapse();
	}
</script>

<svelte:window onkeydowncapture={collapseOnEscape} bind:innerWidth={width} bind:innerHeight={height} />

<main data-layout={layout}>
	<h1 class="visually-hidden">{app.title}</h1>
	<div class="bar head">
		{#if layout === 'tabs'}
			<AreaTabs
				parts={['terminal', 'diagram']}
				shown={hasDiagram ? 'diagram' : 'terminal'}
				onchoose={(part) => (workspace.area = part)}
			/>
		{:else}<DiagramTabs names={app.panels} />{/if}
		<div class="buttons">
			{#if options.controls.has('share')}<ShareButton />{/if}
			{#if options.controls.has('reset')}<ResetButton label={t.restart} question={t.restartTitle} />{/if}
			<button class="button ghost small hide" title={t.hideWhat} onclick={collapse}
				>{t.hide}<Icon name={layout === 'stacked' ? 'chevron-right' : 'chevron-down'} size={14} /></button
			>
		</div>
	</div>
	<div class="notices">{@render notes()}</div>
	<WithSession {session}
		>{#snippet children(session)}
			{#if views && hasDiagram}
				<div class="picture">
					{#if layout === 'tabs'}<div class="bar"><DiagramTabs names={app.panels} /></div>{/if}
					<views.Diagrams {session} {room} hasBar={false} onmachine={app.onmachine} />
					<views.Explanation {session} hasTime={false} canRewind={false}>
						{#if layout === 'tabs' && session.facts.pastView}
							<button class="button small" onclick={() => void session.time.toNow()}
								>{settings.t.timeMachine.toNow}</button
							>
						{/if}
					</views.Explanation>
				</div>
			{/if}
			<!-- Keep the terminal laid out behind the diagram, because running programs depend on its size. -->
			<div class="terminals" class:behind={layout === 'tabs' && hasDiagram}>
				<TerminalPane {session} isEmbedded offered={app.offered} hasFiles={!options.readonly} />
			</div>
		{/snippet}</WithSession
	>
</main>

<style>
	main {
		display: grid;
		flex: 1;
		grid-template: 'head' auto 'notices' auto 'picture' auto 'terminals' minmax(0, 1fr) / minmax(0, 1fr);
		min-height: 0;
	}

	[data-layout='beside'] {
		grid-template:
			'terminals head' auto 'terminals notices' auto 'terminals picture' minmax(0, 1fr)
			/ minmax(0, 1fr) max(23.75rem, 48%);
	}

	.bar {
		display: flex;
		flex: none;
		height: max(2.125rem, var(--hit));
		border-bottom: 1px solid var(--line);
		container-type: inline-size;
	}

	.head {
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

	[data-layout='tabs'] .picture {
		grid-area: terminals;
	}

	.picture > :global(.explanation) {
		height: 2.875rem;
		padding-left: 0.75rem;
		border-top: 1px solid var(--line);
	}

	/* An empty explanation keeps its height, so that the terminal doesn't jump. */
	.picture > :global(.explanation:not(:has(.told > *))) {
		border-color: transparent;
		background: var(--paper);
	}

	.terminals {
		display: grid;
		grid-area: terminals;
		grid-template: minmax(0, 1fr) / minmax(0, 1fr);
	}

	[data-layout='beside'] .terminals {
		border-right: 1px solid var(--line-2);
	}

	/* Move the active tab's indicator to the bottom, so that it doesn't touch the indicator of the tabs above. */
	[data-layout='tabs'] .terminals :global(.tabs .tab::before) {
		inset: auto 0 0;
	}

	.behind {
		visibility: hidden;
	}

	.terminals :global(.pane .input) {
		padding-block: 0.25rem;
	}

	.terminals :global(.input .line) {
		grid-template-columns: minmax(0, 1fr) 3.25rem;
	}

	/* Hide the machine name to leave space for typing. The tab already shows it. */
	.terminals :global(.input .line .machine) {
		display: none;
	}

	/* On phones, hide the row above the input until it's focused, to leave space for output. */
	.terminals :global(.input:not(:focus-within) .above) {
		display: none;
	}
</style>
