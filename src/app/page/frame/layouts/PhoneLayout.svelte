<!-- @component The layout for phones, with tabs for the lesson, the terminal and the diagram. -->
<script lang="ts">
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { Area } from '../../../work/saving/ui-state.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import TerminalPane from '../../../panes/terminal/TerminalPane.svelte';
	import LessonWithPeek from './LessonWithPeek.svelte';
	import type { LayoutProps } from './layout-props.ts';
	import SmallTimeBar from './SmallTimeBar.svelte';
	import WholeDiagram from './WholeDiagram.svelte';

	let { session, lesson, views }: LayoutProps = $props();
	const { settings, workspace } = useApp();
	let t = $derived(settings.t.pane);
	let areas = $derived<Area[]>(lesson ? ['lesson', 'terminal', 'diagram'] : ['terminal', 'diagram']);
	let shown = $derived(areas.includes(workspace.area) ? workspace.area : 'terminal');
</script>

<div class="phone">
	{#if lesson && shown === 'lesson'}
		<LessonWithPeek {session} {lesson} {views} />
	{:else if shown === 'terminal'}
		<TerminalPane {session} />
	{:else}
		<WholeDiagram {session} {views} />
	{/if}
	<SmallTimeBar {session} {views} />
	<nav class="bottom" aria-label={t.views}>
		{#each areas as name (name)}
			<button aria-current={shown === name ? 'page' : undefined} onclick={() => (workspace.area = name)}>
				<Icon name={name === 'diagram' ? 'replicas' : name} size={17} />{t[name]}
			</button>
		{/each}
	</nav>
</div>

<style>
	.phone {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
	}

	.phone > :global(.pane) {
		flex: 1;
	}

	.bottom {
		display: flex;
		flex: none;
		height: calc(3rem + env(safe-area-inset-bottom));
		padding-bottom: env(safe-area-inset-bottom);
		border-top: 1px solid var(--line);
		background: var(--panel);
	}

	button {
		position: relative;
		display: flex;
		flex: 1;
		align-items: center;
		justify-content: center;
		gap: 0.375rem;
		color: var(--ink-2);
	}

	button:focus-visible {
		outline-offset: -3px;
	}

	[aria-current] {
		color: var(--ink);
		font-weight: 600;
	}

	[aria-current]::before {
		content: '';
		position: absolute;
		inset: -1px 12% auto;
		height: 4px;
		border: 0.75px solid var(--outline);
		background: var(--honey);
	}

	/* Hide the tabs while the on-screen keyboard is open, to leave space for the terminal. */
	:global([data-keyboard]) .bottom {
		display: none;
	}
</style>
