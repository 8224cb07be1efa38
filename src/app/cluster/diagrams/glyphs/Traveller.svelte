<!--
	@component A message or a request that travels along its paths in slow motion, and draws them as it goes. It's filled on
	its way there, and hollow on its way back. It takes its colour from its parent.
-->
<script lang="ts">
	import { easeSinInOut, sum } from 'd3';
	import { translate, type Point } from '../motion.ts';

	interface Props {
		paths: readonly string[];
		/** For each path, whether an answer comes back along it. */
		returns?: readonly boolean[];
		/** The number of paths that it has already passed, and which its parent draws. */
		made?: number;
		/** The share of its time that has passed, from 0 to 1. */
		share: number;
		/** A visitor's request has no sign, and is smaller. */
		sign: string;
	}

	let { paths, returns = [], made = 0, share, sign }: Props = $props();
	const elements: (SVGPathElement | null)[] = $state([]);
	/** How much of each path has been drawn, in px. */
	let lengths = $state.raw<number[]>([]);
	let at = $state.raw<Point & { isBack: boolean }>();

	$effect(() => {
		const there = paths.flatMap((_, index) => {
			const element = elements[index];
			return element ? { element, index, length: element.getTotalLength(), isBack: false } : [];
		});
		const back = there.filter(({ index }) => returns[index]).map((leg) => ({ ...leg, isBack: true }));
		const legs = [...there.slice(made), ...back.reverse()];
		const [out, home] = [false, true].map((way) =>
			sum(legs, ({ length, isBack }) => (isBack === way ? length : 0))
		) as [number, number];
		// Each direction is eased by itself, so that the traveller slows down where it turns.
		const even = share * (out + home);
		let left = even < out ? out * easeSinInOut(even / out) : out + home * easeSinInOut((even - out) / (home || 1));
		const drawn: number[] = [];
		for (const { element, index, length, isBack } of legs) {
			const part = Math.min(left, length);
			if (!isBack) drawn[index] = part;
			const { x, y } = element.getPointAtLength(isBack ? length - part : part);
			at = { x, y, isBack };
			if ((left -= length) <= 0) break;
		}
		lengths = drawn;
	});
</script>

{#each paths as d, i (i)}
	<path bind:this={elements[i]} {d} stroke-dasharray="{lengths[i] ?? 0} 9999" />
{/each}
{#if at}
	<g class={{ back: at.isBack }} transform={translate(at)} data-traveller={sign}>
		<circle r={sign ? 10 : 5} />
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
