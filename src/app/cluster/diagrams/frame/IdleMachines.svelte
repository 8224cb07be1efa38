<!-- @component Draws the machines in a row, as large as they fit, below the sentence of an empty diagram. -->
<script lang="ts">
	import { replicasView } from '../../../../core/view/replicas/replicas.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { DiagramProps } from '../diagram.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import Machine from '../glyphs/Machine.svelte';
	import { firstThatFits, textWidth } from '../layout/text.ts';
	import { translate } from '../motion.ts';
	import { shapesOf } from '../shapes.ts';
	import Drawing from './Drawing.svelte';
	import { availableSpace } from './size.svelte.ts';

	type Props = Pick<DiagramProps, 'source' | 'machines'> &
		Pick<DrawingProps<unknown>, 'language' | 'onfocus' | 'onmenu'>;

	/** Sizes in px. `sentence` is reserved above the drawing, and `labels` below each machine. */
	const SIZE = { sentence: 84, labels: 52, pitch: 190, radius: 52, leastRadius: 14 };

	let { source, machines, language, onfocus, onmenu }: Props = $props();
	let marks = $derived.by(() => {
		const current = replicasView(source.cluster, shapesOf(machines)).nodeRows.filter(({ mark }) => !mark.isFormer);
		return [...new Map(current.map(({ mark }) => [mark.machine, mark])).values()];
	});
	const space = availableSpace('focus', 1050, 316);
	let t = $derived(CLUSTER_TEXTS[language].machine);
	let height = $derived(space.height - SIZE.sentence);
	let pitch = $derived(Math.min(SIZE.pitch, space.width / marks.length));
	let r = $derived(Math.min(SIZE.radius, pitch * 0.32, (height - SIZE.labels) / 2 - 12));
	let namePx = $derived(
		[17, 14, 12].find((px) => marks.every(({ machine }) => textWidth(machine, px, 'mono') <= pitch - 8))
	);
	let sentence = $derived(marks.map((mark) => t.label(mark)).join('; '));
</script>

{#if marks.length > 0 && r >= SIZE.leastRadius && namePx}
	<Drawing name={t.all} {sentence} width={space.width} {height} peek={false} {onfocus} {onmenu}>
		{#each marks as mark, i (mark.machine)}
			<g
				transform={translate({
					x: space.width / 2 + (i - (marks.length - 1) / 2) * pitch,
					y: (height - SIZE.labels) / 2 + 4
				})}
				data-mark="node {mark.machine}"
				data-machine={mark.machine}
				data-seq={mark.seq}
				role="graphics-symbol"
				aria-label={t.label(mark)}
			>
				<Machine {mark} {r} ring />
				<text class="name" y={r + 27} style:font-size="{namePx}px">{mark.machine}</text>
				<text y={r + 46}>{firstThatFits([t.head(mark)], pitch - 8, 13)}</text>
			</g>
		{/each}
	</Drawing>
{/if}

<style>
	g {
		outline: none;
		cursor: pointer;
	}

	text {
		fill: var(--ink-2);
		font: 500 13px/1 var(--sans);
		text-anchor: middle;
	}

	.name {
		fill: var(--ink);
		font-family: var(--mono);
		font-weight: 600;
	}
</style>
