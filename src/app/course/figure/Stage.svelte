<!--
	@component The container of a figure's diagram, at least as tall as the prerendered image. During autoplay, a taller
	diagram is scaled down. Once the reader interacts, the container grows instead.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import { Size } from '../../cluster/diagrams/frame/size.svelte.ts';
	import Still from '../../cluster/diagrams/frame/Still.svelte';
	import { NARROW_BELOW, STILL_WIDTHS, type StillPicture } from '../../cluster/diagrams/frame/still.ts';
	import type { Player } from './player.svelte.ts';
	import RunPicture from './RunPicture.svelte';

	interface Props {
		player: Player;
		still: StillPicture | undefined;
		/** True to scale the diagram up or down to the space that the parent gives it, as on a slide. */
		fills?: boolean;
	}

	let { player, still, fills = false }: Props = $props();
	/** The layout width on a slide, in pixels. A narrow layout can be enlarged more. */
	const SLIDE_WIDTH = 680;
	/** The blank space below a diagram, in pixels. It's cut off before the diagram shrinks. */
	const BLANK = 10;
	const stage = new Size();
	const drawn = new Size();
	/** The diagram's layout width in pixels, before scaling. */
	let width = $derived(
		fills ? SLIDE_WIDTH : Math.max(stage.width, STILL_WIDTHS[stage.width < NARROW_BELOW ? 'narrow' : 'wide'])
	);
	let run = $derived(stage.width > 0 ? player.run : undefined);
	/** The greatest height that the diagram has reached at the current width. */
	let tallest = $state.raw({ width: 0, height: 0 });
	$effect(() => {
		const before = untrack(() => tallest);
		tallest = { width: drawn.width, height: Math.max(drawn.height, before.width === drawn.width ? before.height : 0) };
	});
	let mayGrow = $derived(!fills && (player.hasInteracted || !still));
	let zoom = $derived(stage.width / width);
	let needed = $derived((player.isAtEnd ? drawn.height : tallest.height) - (fills ? 0 : BLANK));
	let scale = $derived(mayGrow || needed <= 0 ? zoom : Math.min(zoom, stage.height / needed));
</script>

<!-- The diagram is inert because it has no menus here. Screen readers use the caption and the text version. -->
<div
	class={['stage', { untouched: !mayGrow, waiting: !still && !run && !fills }]}
	inert
	style:min-height={mayGrow && run ? `${Math.round(tallest.height * zoom)}px` : undefined}
	{@attach stage.observe}
>
	{#if still}<div class={{ covered: run }}><Still picture={still} /></div>{/if}
	{#if run}
		<div
			class="live"
			style:width="{width}px"
			style:margin-left="{-width / 2}px"
			style:transform={Math.abs(scale - 1) > 0.005 ? `scale(${scale})` : undefined}
			{@attach drawn.observe}
		>
			<svelte:boundary onerror={(error) => player.fail(String(error))}>
				<RunPicture
					{run}
					language={player.language}
					{width}
					isAsked={player.state === 'waiting'}
					playing={player.state === 'playing' && player.isInView}
				/>
			</svelte:boundary>
		</div>
		{#if !player.isAtEnd && !player.isStarting}<div
				class="progress"
				style:transform="scaleX({run.progress})"
			></div>{/if}
	{/if}
</div>

<style>
	.stage {
		position: relative;
		overflow: clip;
		background: var(--paper);
	}

	.waiting {
		height: 14rem;
	}

	.covered {
		visibility: hidden;
	}

	.live {
		position: absolute;
		top: 0;
		left: 50%;
		transform-origin: top;
	}

	.progress {
		position: absolute;
		inset: auto 0 0;
		height: 2px;
		background: var(--ink-3);
		transform-origin: left;
	}

	/*
	 * Measured sizes don't apply in print. Print the prerendered image, or the live diagram if the reader has used the
	 * controls.
	 */
	@media print {
		.stage {
			min-height: 0 !important;
		}

		.covered,
		.progress,
		.untouched .live {
			display: none;
		}

		.untouched .covered {
			display: block;
			visibility: visible;
		}

		.live {
			position: static;
			margin-inline: auto !important;
			transform: none !important;
			zoom: 0.75;
		}
	}
</style>
