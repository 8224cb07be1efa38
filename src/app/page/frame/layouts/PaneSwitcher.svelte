<!-- @component Switches between the terminal and the diagram in windows that are too short for both. -->
<script lang="ts">
	import { useApp } from '../../../state/app-state.svelte.ts';
	import TerminalPane from '../../../panes/terminal/TerminalPane.svelte';
	import Segmented from '../../../ui/widgets/Segmented.svelte';
	import type { LayoutProps } from './layout-props.ts';
	import SmallTimeBar from './SmallTimeBar.svelte';
	import WholeDiagram from './WholeDiagram.svelte';

	let { session, views }: Omit<LayoutProps, 'lesson'> = $props();
	const { settings, workspace } = useApp();
	let t = $derived(settings.t.pane);
	let shown = $derived(
		workspace.enlarged ?? (workspace.area === 'lesson' ? (workspace.companion ?? 'terminal') : workspace.area)
	);

	function choose(name: 'terminal' | 'diagram'): void {
		// Select the lesson too, so that it stays visible if the window becomes narrow.
		workspace.showLesson();
		workspace.companion = name;
	}
</script>

<div class="one-of-two">
	{#if shown === 'terminal'}<TerminalPane {session} />{:else}<WholeDiagram {session} {views} />{/if}
	<div class="foot">
		<div class="switch">
			<Segmented
				label={t.views}
				options={(['terminal', 'diagram'] as const).map((value) => ({ value, text: t[value] }))}
				value={shown}
				onchange={choose}
			/>
		</div>
		<SmallTimeBar {session} {views} />
	</div>
</div>

<style>
	.one-of-two {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
	}

	.one-of-two > :global(.pane) {
		flex: 1;
	}

	.foot {
		display: grid;
		flex: none;
		grid-template-columns: auto minmax(0, 1fr);
	}

	.switch {
		display: grid;
		align-items: center;
		padding-left: 0.5rem;
		border-top: 1px solid var(--line);
		background: var(--panel);
	}

	:global([data-keyboard]) .foot {
		display: none;
	}
</style>
