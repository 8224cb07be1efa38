<!-- @component A timeline of the heartbeats that the leader has received, with one row per node. -->
<script lang="ts">
	import type { ClusterView } from '../../../core/view/cluster.ts';
	import { heartbeatLanes } from '../../../core/view/raft/heartbeats.ts';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import type { Language } from '../../../core/locale/languages.ts';

	interface Props {
		cluster: ClusterView;
		now: number;
		width: number;
		language: Language;
		asText: boolean;
	}

	let { cluster, now, width, language, asText }: Props = $props();
	const SECONDS = 40;
	const ROW = 20;
	const MARGIN = 14;
	let texts = $derived(CLUSTER_TEXTS[language].replicas.heartbeats);
	let lanes = $derived(heartbeatLanes(cluster, now));
	let left = $derived(MARGIN + 10 + 7.3 * Math.max(0, ...lanes.map(({ machine }) => machine.length)));
	/** The x coordinate of the current time. It leaves space on the right for the "Down" label. */
	let right = $derived(width - MARGIN - 44);
	let sentence = $derived(
		lanes
			.map(({ machine, received, missed }) =>
				texts.lane(machine, Math.round((now - received.at(-1)!) / 1000), missed.length)
			)
			.join(CLUSTER_TEXTS[language].space)
	);
	let height = $derived((lanes.length + 1) * ROW + 6);
	const xOf = (t: number): number => Math.round(right - ((now - t) / 1000 / SECONDS) * (right - left));
	const inView = (times: number[]): number[] => times.map(xOf).filter((x) => x >= left + 8);
</script>

{#if asText}
	<p>{sentence}</p>
{:else}
	<svg {width} {height} viewBox="0 0 {width} {height}" role="img" aria-label={sentence}>
		<text x={MARGIN} y="12">{texts.title(SECONDS)}</text>
		{#each lanes as { machine, received, missed, downAt }, i (machine)}
			<g transform="translate(0 {(i + 1.5) * ROW})">
				<text class="name" x={MARGIN} y="4">{machine}</text>
				<path class="line" d="M{left} 0H{downAt === undefined ? right : Math.max(left, xOf(downAt))}" />
				<path
					d={inView(received)
						.map((x) => `M${x - 8} 0h3l3-8 4 13 2-5h3`)
						.join('')}
				/>
				<path
					class="missed"
					d={inView(missed)
						.map((x) => `M${x - 4}-4l8 8m0-8l-8 8`)
						.join('')}
				/>
				{#if downAt !== undefined}<text class="down" x={Math.max(left, xOf(downAt) + 10)} y="4">Down</text>{/if}
			</g>
		{/each}
	</svg>
{/if}

<style>
	svg {
		display: block;
	}

	p {
		padding: 0.5rem 1rem 0;
	}

	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
	}

	.name {
		fill: var(--ink);
		font: 600 12px/1 var(--mono);
	}

	.down {
		fill: var(--bad-ink);
		font-weight: 600;
	}

	path {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.5;
		stroke-linejoin: round;
	}

	.line {
		stroke: var(--line-2);
	}

	.missed {
		stroke: var(--bad-ink);
		stroke-width: 2;
	}
</style>
