<!-- @component The thumbnail of the Replicas diagram, which shows each node with one bar per task. -->
<script lang="ts">
	import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
	import { replicasText } from '../../../../languages/narration/text-alternative.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import Drawing from '../frame/Drawing.svelte';
	import Machine from '../glyphs/Machine.svelte';
	import { nodeStyle } from '../glyphs/node-style.ts';
	import NodeSheet from '../glyphs/NodeSheet.svelte';
	import { serviceStyle } from '../glyphs/service-style.ts';
	import { taskStyle } from '../glyphs/task-style.ts';
	import { BESIDE, smallLayout } from './small-columns.ts';
	import { translate } from '../motion.ts';
	import ReplicasServices from './ReplicasServices.svelte';
	import { measuredSize, availableSpace } from '../frame/size.svelte.ts';

	let { view, language, onfocus }: Pick<DrawingProps<ReplicasViewModel>, 'view' | 'language' | 'onfocus'> = $props();
	const space = availableSpace('peek', 244, 170);
	const bands = measuredSize(0, 22);
	let texts = $derived(CLUSTER_TEXTS[language]);
	let sentence = $derived(replicasText(view, language).sentence);
	let layout = $derived(smallLayout(view, { width: space.width, height: space.height - bands.height }));
</script>

<div class="replicas peek" use:space.observe>
	<div class="bands" use:bands.observe><ReplicasServices {view} {texts} detail="least" /></div>
	<Drawing name={texts.replicas.name} {sentence} width={space.width} height={layout.height} peek {onfocus}>
		{#each view.columns as { key, mark } (key)}
			{@const place = layout.columns.get(key)!}
			<g transform={translate(place)} data-mark="node {key}" data-machine={mark.machine}>
				<NodeSheet width={place.width} height={place.height} rx={5} look={nodeStyle(mark)} />
				<g transform="translate({place.name === 'beside' ? 12 : place.width / 2} 12)"><Machine {mark} r={6} /></g>
				{#if place.name === 'beside'}
					<text class="name" x={BESIDE.icon} y="16">{mark.machine}</text>
				{:else if place.name === 'below'}
					<text class="name" x={place.width / 2} y="31" text-anchor="middle">{mark.machine}</text>
				{/if}
			</g>
			{#each place.bars as { task, label, width, height, ...at } (task.id)}
				{@const look = serviceStyle(task.order)}
				<g
					class={taskStyle(task)}
					transform={translate(at)}
					data-mark="{task.isPlain ? 'container' : 'task'} {task.id}"
					data-task={task.isPlain ? undefined : task.id}
					data-state={task.isPlain ? undefined : task.state}
					style:--service={look.fill}
					style:--soft={look.soft}
				>
					<rect class="body" {width} {height} rx="2" />
					<path class="hue" d="M.6 .6h{Math.min(5, width / 3)}v{height - 1.2}H.6z" />
					{#if label}<text x={BESIDE.hue} y={height / 2 + 3.8}>{label}</text>{/if}
				</g>
			{/each}
		{/each}
	</Drawing>
</div>

<style>
	.bands {
		padding: 0 0.5rem 0.125rem;
	}

	text {
		fill: var(--ink);
		font: 500 11px/1 var(--mono);
	}

	.name {
		font-weight: 600;
	}

	.over text {
		fill: var(--ink-2);
	}

	.body {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.1;
	}

	.hue {
		fill: var(--service);
	}

	.running .body {
		fill: var(--soft);
	}

	.coming .body {
		stroke-dasharray: 2.6 2;
	}

	.coming .hue {
		opacity: 0.45;
	}

	.over .body {
		stroke: var(--line-2);
		stroke-dasharray: 2.6 2;
	}

	.failed .body {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
	}

	.plain .hue,
	.over .hue,
	.failed .hue {
		display: none;
	}
</style>
