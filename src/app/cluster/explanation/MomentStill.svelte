<!--
	@component Makes a moment's message or object stand out in the main diagram. It switches to the moment's diagram, and
	draws labelled arrows and a tag over it. Screen readers get the same from the moment's sentence.
-->
<script lang="ts">
	import { onDestroy } from 'svelte';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import { useApp } from '../../page/state/app-state.svelte.ts';
	import type { Still } from '../../simulation/session/stills.ts';
	import { markHops, measureMarks } from './still-marks.ts';
	import { stillLayout, type StillLayout } from './still-layout.ts';

	/** `drawing` is the positioned element that contains the main diagram. */
	let { still, drawing }: { still: Still; drawing: HTMLElement } = $props();
	const { settings, workspace } = useApp();
	let moment = $derived(still.story.moments[still.index]!);

	$effect.pre(() => {
		workspace.ofMoment = moment.diagram;
	});
	onDestroy(() => (workspace.ofMoment = undefined));

	let layout = $state.raw<StillLayout>();
	$effect(() => {
		const [shown, area, texts] = [moment, drawing, CLUSTER_TEXTS[settings.language].moments];
		const { scale } = settings;
		const isDrawn = workspace.focus === shown.diagram && !settings.asText;
		let frame = 0;
		function draw(): void {
			frame = 0;
			markHops(area, shown.hop);
			layout = isDrawn ? stillLayout(shown, measureMarks(area, shown, scale), texts) : undefined;
		}
		const schedule = (): void => void (frame ||= requestAnimationFrame(draw));
		// A diagram loads, measures itself and moves its marks over several frames, so follow its changes.
		const changes = new MutationObserver(schedule);
		const attributeFilter = ['transform', 'width', 'height', 'style'];
		changes.observe(area.firstElementChild!, { childList: true, subtree: true, attributeFilter });
		const sizes = new ResizeObserver(schedule);
		sizes.observe(area);
		area.addEventListener('scroll', schedule, true);
		return () => {
			cancelAnimationFrame(frame);
			changes.disconnect();
			sizes.disconnect();
			area.removeEventListener('scroll', schedule, true);
			markHops(area, undefined);
		};
	});
</script>

{#if layout}
	<svg class="moment" viewBox="0 0 {layout.width} {layout.height}" aria-hidden="true">
		{#each layout.arrows as { d, head, tone }, i (i)}
			<g class={tone} data-arrow>
				<path class="halo" {d} />
				<path class="shaft" {d} />
				<path
					class={tone === 'lost' ? 'cross' : 'head'}
					d={tone === 'lost' ? 'M-6-6 6 6M-6 6 6-6' : 'M3 0-10-7v14z'}
					transform="translate({head.x} {head.y}) rotate({head.angle})"
				/>
			</g>
		{/each}
		{#each layout.labels as { text, tone, x, y, width, height }, i (i)}
			<g class="label {tone}" transform="translate({x} {y})">
				<rect {width} {height} rx="5" />
				<text x={width / 2} y={height / 2 + 4.5}>{text}</text>
			</g>
		{/each}
	</svg>
{/if}

<style>
	.moment {
		position: absolute;
		inset: 0;
		width: 100%;
		height: 100%;
		color: var(--focus);
		pointer-events: none;
	}

	.yes {
		color: var(--ok-ink);
	}

	.no,
	.lost {
		color: var(--bad-ink);
	}

	.halo,
	.shaft,
	.cross {
		fill: none;
		stroke: currentcolor;
		stroke-width: 3;
		stroke-linecap: round;
	}

	.halo {
		stroke: var(--paper);
		stroke-width: 8;
	}

	.lost .shaft {
		stroke-dasharray: 2 7;
	}

	.head {
		fill: currentcolor;
	}

	rect {
		fill: var(--panel);
		stroke: currentcolor;
		stroke-width: 1.5;
	}

	text {
		fill: currentcolor;
		font: 600 13px var(--sans);
		text-anchor: middle;
	}

	.tag {
		color: var(--on-honey);
	}

	.tag rect {
		fill: var(--honey);
		stroke: var(--outline);
		stroke-width: 1;
	}

	/* Hide the diagrams' own rings on new tasks and arrow of a forwarded command, which would compete with the moment. */
	:global(.place:has(> svg.moment) :is(rect.new, rect.new-outline, g.forward)) {
		display: none;
	}

	/* Ingress draws a request's whole path. Show it only as far as the request has come. */
	:global(svg[data-unanswered] :is(.back, .traffic)),
	:global(g[data-progress='ahead']:has(> .there)),
	:global([data-progress='ahead'] > .chosen) {
		visibility: hidden;
	}

	:global(g[data-progress='now'] > path.there) {
		stroke-width: 5;
	}
</style>
