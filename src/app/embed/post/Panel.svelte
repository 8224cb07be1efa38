<!-- @component A post's cluster, beside the text or in a sheet below it: the diagram, its sentence and the terminals. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import DiagramTabs from '../../cluster/views/DiagramTabs.svelte';
	import { viewsFor } from '../../cluster/views/lazy.ts';
	import TerminalPane from '../../panes/terminal/TerminalPane.svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import { PANEL_WORDS } from '../blocks/words.ts';
	import type { EmbedState } from '../embed-state.svelte.ts';
	import Parts from '../Parts.svelte';
	import ResetButton from '../ResetButton.svelte';
	import ShareButton from '../ShareButton.svelte';
	import { arrangePanel } from './arrange-panel.ts';

	let { app, notes }: { app: EmbedState; notes: Snippet } = $props();
	let { session, settings, workspace, options } = $derived(app);
	let t = $derived(PANEL_WORDS[settings.language]);
	let views = $derived(viewsFor(session, settings.language));
	let width = $state(innerWidth);
	let height = $state(innerHeight);
	let layout = $derived(arrangePanel(width, height));
	let hasDiagram = $derived(layout !== 'tabs' || workspace.area === 'diagram');
	/** The most that the diagram takes of the height, when it's above the terminal. */
	const DIAGRAM_SHARE = 0.42;
	let room = $derived(layout === 'stacked' ? Math.round(height * DIAGRAM_SHARE) : undefined);

	const fold = (): void => app.tell({ type: 'fold' });

	/** Escape first belongs to programs, fields, menus and the tool that cuts the network, and leads back from the past. */
	function foldOnEscape({ key, target, isComposing }: KeyboardEvent): void {
		if (key !== 'Escape' || isComposing || session?.facts.pastView) return;
		if ((target as Element).closest('.xterm, .cm-editor, input, select')) return;
		if (!document.querySelector('dialog[open], [role=menu], [role=dialog], .picture > .over')) fold();
	}
</script>

<svelte:window onkeydowncapture={foldOnEscape} bind:innerWidth={width} bind:innerHeight={height} />

<main data-layout={layout}>
	<h1 class="visually-hidden">{app.title}</h1>
	<div class="bar head">
		{#if layout === 'tabs'}
			<Parts
				parts={['terminal', 'diagram']}
				shown={hasDiagram ? 'diagram' : 'terminal'}
				onchoose={(part) => (workspace.area = part)}
			/>
		{:else}<DiagramTabs names={app.panels} />{/if}
		<div class="buttons">
			{#if options.controls.has('share')}<ShareButton />{/if}
			{#if options.controls.has('reset')}<ResetButton label={t.restart} question={t.restartTitle} />{/if}
			<button class="button ghost small hide" title={t.hideWhat} onclick={fold}
				>{t.hide}<Icon name={layout === 'stacked' ? 'chevron-right' : 'chevron-down'} size={14} /></button
			>
		</div>
	</div>
	<div class="notices">{@render notes()}</div>
	{#key session}
		{#if session && views && hasDiagram}
			<div class="picture">
				{#if layout === 'tabs'}<div class="bar"><DiagramTabs names={app.panels} /></div>{/if}
				<views.Diagrams {session} {room} hasBar={false} onmachine={app.onmachine} />
				<views.Explanation {session} hasTime={false} hasChain={false}>
					{#if layout === 'tabs' && session.facts.pastView}
						<button class="button small" onclick={() => void session.time.toNow()}
							>{settings.t.timeMachine.toNow}</button
						>
					{/if}
				</views.Explanation>
			</div>
		{/if}
		{#if session}
			<!-- Behind the diagram, the terminal keeps its size, which running programs rely on. -->
			<div class="terminals" class:behind={layout === 'tabs' && hasDiagram}>
				<TerminalPane {session} isEmbedded offered={app.offered} hasFiles={!options.readonly} />
			</div>
		{/if}
	{/key}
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

	/* Without a sentence, the line keeps its room, so that the terminal doesn't jump. */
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

	/* The mark of the machine's tab would touch that of the tab above it. */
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

	/* The tab names the machine, and a long name would leave no room for typing. */
	.terminals :global(.input .line .machine) {
		display: none;
	}

	/* On a phone, the output needs the room until the reader begins to type. */
	.terminals :global(.input:not(:focus-within) .above) {
		display: none;
	}
</style>
