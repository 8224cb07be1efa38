<!-- @component The layout of the projector's window. The terminal gets the whole width, so that tables fit in large type. -->
<script lang="ts">
	import TerminalPane from '../../../panes/terminal/TerminalPane.svelte';
	import { INCIDENT } from '../../../course/lesson/lazy.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import DiagramPlaceholder from './DiagramPlaceholder.svelte';
	import type { LayoutProps } from './layout-props.ts';

	let { session, lesson, views }: LayoutProps = $props();
	const { workspace } = useApp();
	let hasTimeline = $derived(workspace.isOpen('timeline'));
</script>

<div class="panes">
	{#if workspace.enlarged !== 'terminal'}
		<div class="upper">
			{#if lesson && !workspace.enlarged}<div class="text">{@render lesson()}</div>{/if}
			<div class="picture">
				{#if views}<views.Diagrams {session} Clues={INCIDENT.loaded?.Clues} isStage />{:else}<DiagramPlaceholder />{/if}
			</div>
		</div>
	{/if}
	{#if views}
		<div class="lines">
			<views.StageLine {session} />
			{#if hasTimeline}<views.Controls {session} compact hasSkip={false} />{/if}
		</div>
	{/if}
	{#if workspace.enlarged !== 'diagram'}<div class="terminal"><TerminalPane {session} /></div>{/if}
</div>

<style>
	.panes,
	.picture {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
	}

	.upper {
		display: flex;
		flex: 11 1 0;
		min-height: 0;
	}

	.text {
		display: grid;
		flex: 0 0 38%;
		grid-template: 100% / 100%;
		min-width: 0;
		border-right: 1px solid var(--line);
	}

	.lines {
		flex: none;
		border-block: 1px solid var(--line);
		background: var(--panel);
		container-type: inline-size;
	}

	.terminal {
		display: grid;
		flex: 9.5 1 0;
		grid-template: 100% / 100%;
		/* Seven rows, even with the timeline open. */
		min-height: min(15rem, 50%);
	}

	.text :global(#lesson article) {
		zoom: 1.12;
	}

	/* The projector's bar replaces the lesson's navigation, which could also play a solution. */
	.text :global(#lesson :is(nav.progress, footer)) {
		display: none;
	}
</style>
