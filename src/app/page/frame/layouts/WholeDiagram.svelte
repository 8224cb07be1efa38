<!-- @component The diagram and its explanation, filling a small screen or half of one. -->
<script lang="ts">
	import { useApp } from '../../state/app-state.svelte.ts';
	import AwaitedDiagram from './AwaitedDiagram.svelte';
	import type { LayoutProps } from './panes.ts';

	let { session, views }: Omit<LayoutProps, 'lesson'> = $props();
	const { workspace } = useApp();
</script>

{#if views}
	<views.Diagrams {session} />
	<div><views.Explanation {session} hasTime={workspace.isOpen('timeline')} /></div>
{:else}
	<AwaitedDiagram />
{/if}

<style>
	div {
		flex: none;
		border-top: 1px solid var(--line);
	}
</style>
