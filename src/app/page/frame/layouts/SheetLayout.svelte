<!--
	@component The layout for tablets and zoomed windows. The lesson is a collapsible sheet at the
	top or left.
-->
<script lang="ts">
	import { innerHeight, innerWidth } from 'svelte/reactivity/window';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Workbench from './Workbench.svelte';
	import PaneSwitcher from './PaneSwitcher.svelte';
	import type { LayoutProps } from './layout-props.ts';

	let { session, lesson, views }: LayoutProps = $props();
	const { settings, workspace } = useApp();
	let t = $derived(settings.t.pane);
	/** True if the lesson sheet is collapsed. Reset whenever the step changes. */
	let folded = $derived.by(() => {
		void workspace.step()?.key;
		return false;
	});

	/**
	 * The minimum window height, in pixels, for showing both the diagram and the terminal, by the position of the lesson.
	 */
	const MIN_HEIGHT = { beside: 560, above: 900 };
	let hasBoth = $derived.by(() => {
		const [width, height] = [innerWidth.current ?? 0, innerHeight.current ?? 0];
		return height / settings.scale >= (lesson && height >= width ? MIN_HEIGHT.above : MIN_HEIGHT.beside);
	});
</script>

<div class="sheets">
	{#if lesson && !workspace.enlarged}
		<div class={['sheet', { folded }]}>
			{@render lesson()}
			<button
				class="icon-button fold"
				aria-label={folded ? t.unfold : t.fold}
				aria-expanded={!folded}
				onclick={() => (folded = !folded)}
			>
				<span><Icon name="chevron-down" /></span>
			</button>
		</div>
	{/if}
	{#if hasBoth}<Workbench {session} {views} />{:else}<PaneSwitcher {session} {views} />{/if}
</div>

<style>
	.sheets {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
	}

	.sheet {
		position: relative;
		display: grid;
		flex: none;
		height: 42%;
		min-height: 0;
		border: solid var(--line);
		border-width: 0 0 1px;
		background: var(--panel);
	}

	.sheet.folded {
		height: 3.25rem;
		overflow: hidden;
	}

	.fold {
		position: absolute;
		top: 0;
		right: 0;
		border: solid var(--line);
		border-width: 0 0 1px 1px;
		border-radius: 0 0 0 6px;
		outline-offset: -2px;
	}

	.fold[aria-expanded] {
		background: var(--panel);
		color: var(--ink-2);
	}

	.fold[aria-expanded='true'] span {
		rotate: 180deg;
	}

	/* In a landscape window, such as a laptop's at 150% zoom, put the lesson at the side. */
	@media (orientation: landscape) {
		.sheets {
			flex-direction: row;
		}

		.sheet {
			width: clamp(17.5rem, 42%, 26rem);
			height: auto;
			border-width: 0 1px 0 0;
		}

		.sheet.folded {
			width: var(--hit);
			height: auto;
		}

		.folded > :global(.lesson) {
			visibility: hidden;
		}

		.fold :global(svg) {
			rotate: -90deg;
		}
	}
</style>
