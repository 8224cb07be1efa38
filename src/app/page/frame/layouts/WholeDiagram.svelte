<!-- @component The diagram and its explanation, filling a small screen or half of one. -->
<script lang="ts">
	import { INCIDENT } from '../../../course/lesson/lazy.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import DiagramPlaceholder from './DiagramPlaceholder.svelte';
	import type { LayoutProps } from './layout-props.ts';

	let { session, views }: Omit<LayoutProps, 'lesson'> = $props();
	const { workspace } = useApp();
</script>

{#if views}
	<views.Diagrams {session} Clues={INCIDENT.loaded?.Clues} />
	<div><views.Explanation {session} hasTime={workspace.isOpen('timeline')} /></div>
{:else}
	<DiagramPlaceholder />
{/if}

<style>
	div {
		flex: none;
		border-top: 1px solid var(--line);
	}
</style>
