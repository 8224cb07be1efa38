<!-- @component Draws a machine's row in the Replicas diagram, with its volumes. Its tasks are drawn separately. -->
<script lang="ts">
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Cylinder from '../glyphs/Cylinder.svelte';
	import Labels from '../glyphs/Labels.svelte';
	import { serviceStyle } from '../glyphs/service-style.ts';
	import { translate } from '../motion.ts';
	import Row from '../rows/Row.svelte';
	import type { RowHead } from '../rows/row-head.ts';
	import { LARGE_METER } from './meters.ts';
	import type { PlacedRow } from './row-layout.ts';
	import { CYLINDER } from './seats.ts';

	interface Props {
		row: PlacedRow;
		head: RowHead;
		texts: ClusterTexts;
		moves: boolean;
		reduced: boolean;
		/** ID prefix of the diagram's SVG patterns (see Patterns.svelte). */
		patterns: string;
	}

	/** The look of reservations on a machine that isn't running. */
	const IDLE = { fill: 'var(--ink-2)', soft: 'var(--sunk)', pattern: undefined };

	let { row, head, texts, moves, reduced, patterns }: Props = $props();
	let { scene, meter, sign } = $derived(row);
	let { mark } = $derived(scene.node);
	let label = $derived(
		[texts.machine.label(mark), ...scene.node.labels, ...(scene.message?.wordings.slice(0, 1) ?? [])].join(texts.comma)
	);
</script>

<g>
	<Row {row} {head} subtitles={scene.subtitles} {label} emphasis={scene.emphasis} {moves} {reduced}>
		{#if meter}
			{const isLarge = $derived(meter.height >= LARGE_METER)}
			<g transform={translate(meter)} data-meter>
				<rect class="trough" width={meter.width} height={meter.height} />
				{#each meter.parts as { x, width, order }, i (i)}
					{const { fill, soft, pattern } = $derived(mark.condition === 'up' ? serviceStyle(order) : IDLE)}
					{#if isLarge}
						<rect {x} {width} height={meter.height} style:fill={soft} style:stroke={fill} />
					{:else}
						<rect class="part" {x} {width} height={meter.height} style:fill />
						{#if pattern}<rect {x} {width} height={meter.height} fill="url(#{patterns}-{pattern})" />{/if}
					{/if}
				{/each}
				<rect class="edge" width={meter.width} height={meter.height} />
				{#if meter.lacking}<rect
						class={['lacking', { large: isLarge }]}
						x={meter.lacking.x}
						y="-2"
						width={meter.lacking.width}
						height={meter.height + 4}
					/>{/if}
				<Labels labels={meter.labels} />
			</g>
		{/if}
		{#if sign}<path
				class={sign.kind}
				transform={translate(sign)}
				d={sign.kind === 'yes' ? 'M-4 0l3 3.5 5.5-7' : 'M-3.5-3.5l7 7m0-7-7 7'}
			/>{/if}
		<Labels labels={row.labels} />
	</Row>
	{#each row.volumes as { key, volume, labels, ...box } (key)}
		<g
			class="volume {scene.emphasis}"
			transform={translate(box)}
			data-mark="volume {volume.machine} {volume.name}"
			data-menu="volume"
			data-seq={volume.seq}
			data-loss={volume.loss?.is}
			role="graphics-symbol"
			aria-label={texts.volumes.label(volume)}
		>
			<rect class="hit" width={box.width} height={box.height} rx="4" />
			<g
				transform="translate({Math.min(CYLINDER, box.width) / 2} {box.height / 2}) scale({Math.min(
					1,
					box.height / 16
				)})"
			>
				<Cylinder {volume} />
				{#if volume.loss}
					<path class="warning" d="M2.5-2.5 8 7.5H-3z" />
					<path class="exclamation" d="M2.5 1v2.5m0 2.2v.1" />
				{/if}
			</g>
			<Labels {labels} />
			<rect class="ring" x="-1" y="-1" width={box.width + 2} height={box.height + 2} rx="5" />
		</g>
	{/each}
</g>

<style>
	.volume {
		outline: none;
		cursor: pointer;
	}

	.dim {
		opacity: 0.45;
	}

	.edge,
	.lacking,
	.ring,
	path {
		fill: none;
	}

	.trough {
		fill: var(--sunk);
	}

	.part {
		stroke: var(--panel);
	}

	.edge {
		stroke: var(--ink-2);
	}

	.lacking {
		stroke: var(--bad-ink);
		stroke-width: 1.4;
		stroke-dasharray: 3 2;
	}

	.large {
		fill: var(--bad-soft);
		fill-opacity: 0.75;
	}

	path {
		stroke: var(--bad-ink);
		stroke-width: 2;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.yes {
		stroke: var(--ok-ink);
	}

	.hit {
		fill: transparent;
	}

	[data-loss] .hit {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
		stroke-dasharray: 3 2;
	}

	.warning {
		fill: var(--bad-ink);
		stroke-width: 1;
	}

	.exclamation {
		stroke: var(--panel);
		stroke-width: 1.4;
	}

	.volume:hover .hit {
		fill: var(--hover);
	}

	.ring {
		display: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	.volume:focus-visible > .ring {
		display: inline;
	}
</style>
