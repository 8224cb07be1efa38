<!--
	@component A message or a request that travels along its paths in slow motion, and draws them as it goes. It's filled on
	its way there, and hollow on its way back. It takes its colour from its parent.
-->
<script lang="ts">
	import { easeSinInOut, sum } from 'd3';
	import { onMount } from 'svelte';
	import { translate, type Point } from '../motion.ts';
	import { tween } from '../tween.ts';

	interface Props {
		paths: readonly string[];
		/** For each path, whether an answer comes back along it. */
		returns?: readonly boolean[];
		ms: number;
		sign: string;
	}

	let { paths, returns = [], ms, sign }: Props = $props();
	const elements: (SVGPathElement | null)[] = $state([]);
	/** How much of each path has been drawn, from 0 to 1. */
	let shares = $state.raw<number[]>([]);
	let at = $state.raw<Point & { isBack: boolean }>();

	function moveTo(share: number): void {
		const there = paths.flatMap((_, index) => {
			const element = elements[index];
			return element ? { element, index, length: element.getTotalLength(), isBack: false } : [];
		});
		const back = there.filter(({ index }) => returns[index]).map((leg) => ({ ...leg, isBack: true }));
		const legs = [...there, ...back.reverse()];
		let left = share * sum(legs, ({ length }) => length);
		const drawn: number[] = [];
		for (const { element, index, length, isBack } of legs) {
			const part = Math.min(left, length);
			if (!isBack) drawn[index] = length > 0 ? part / length : 1;
			const { x, y } = element.getPointAtLength(isBack ? length - part : part);
			at = { x, y, isBack };
			if ((left -= length) <= 0) break;
		}
		shares = drawn;
	}

	onMount(() => tween({ ms, ease: easeSinInOut, step: moveTo }));
</script>

{#each paths as d, i (i)}
	<path bind:this={elements[i]} {d} pathLength="1" stroke-dasharray="{shares[i] ?? 0} 2" />
{/each}
{#if at}
	<g class={{ back: at.isBack }} transform={translate(at)} data-traveller={sign}>
		<circle r="10" />
		<text y="4.2">{sign}</text>
	</g>
{/if}

<style>
	path {
		fill: none;
		stroke: currentcolor;
		stroke-width: 2.6;
		stroke-linejoin: round;
	}

	circle {
		fill: currentcolor;
		stroke: currentcolor;
		stroke-width: 2;
	}

	text {
		fill: var(--panel);
		font-size: 12px;
		font-weight: 700;
		text-anchor: middle;
	}

	.back circle {
		fill: var(--panel);
	}

	.back text {
		fill: currentcolor;
	}
</style>
