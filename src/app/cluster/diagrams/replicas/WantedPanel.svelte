<!--
	@component Draws the desired state as a sheet of paper, so that it doesn't look like a machine. The tasks that are
	waiting on it are drawn separately.
-->
<script lang="ts">
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Labels from '../glyphs/Labels.svelte';
	import Machine from '../glyphs/Machine.svelte';
	import { serviceStyle } from '../glyphs/service-style.ts';
	import TaskBox from '../glyphs/TaskBox.svelte';
	import { translate } from '../motion.ts';
	import { FOLD, type PlacedPanel } from './panel-layout.ts';

	interface Props {
		panel: PlacedPanel;
		texts: ClusterTexts;
		/** ID prefix of the diagram's SVG patterns (see Patterns.svelte). */
		patterns: string;
	}

	let { panel, texts, patterns }: Props = $props();
	let { width, height } = $derived(panel);
</script>

<g class={panel.state.replace(' ', '-')} transform={translate(panel)}>
	<path
		class="sheet"
		d="M0 0H{width}V{height - FOLD}L{width - FOLD} {height}H0zM{width} {height - FOLD}h{-FOLD}v{FOLD}"
	/>
</g>
<g aria-hidden="true">
	<Labels labels={panel.labels} />
	{#each panel.managers as manager (manager.mark.nodeId)}
		<g transform={translate(manager)}><Machine mark={manager.mark} r={manager.mark.leader ? 4.2 : 5.5} /></g>
	{/each}
</g>
{#each panel.services as { band, emphasis, swatch, labels, cells, x, y, width, height } (band.id)}
	{const { fill, pattern } = $derived(serviceStyle(band.order))}
	<g
		class="service {emphasis}"
		data-mark="service {band.id}"
		data-service={band.name}
		data-menu="service"
		data-seq={band.seq}
		role="graphics-symbol"
		aria-label={[
			band.name,
			texts.replicas.run(band),
			...band.rules.map(texts.replicas.rule),
			...(band.update ? [texts.replicas.updating(band.update)] : [])
		].join(texts.comma)}
	>
		<rect class="hit" x={x - 3} y={y - 1} width={width + 6} height={height + 2} rx="4" />
		<rect {x} y={y + 2} width="5" height={swatch} style:fill />
		{#if pattern}<rect {x} y={y + 2} width="5" height={swatch} fill="url(#{patterns}-{pattern})" />{/if}
		<Labels {labels} />
		{#each cells as cell, i (i)}
			<g transform={translate(cell)} data-slot={cell.slot}>
				<TaskBox width={cell.width} height={cell.height} look={cell.look} order={band.order} {patterns} />
			</g>
		{/each}
		<rect class="ring" x={x - 3} y={y - 1} width={width + 6} height={height + 2} rx="4" />
	</g>
{/each}

<style>
	.sheet {
		fill: color-mix(in srgb, var(--honey-soft) 45%, var(--panel));
		stroke: var(--honey-ink);
		stroke-linejoin: round;
	}

	.leaderless .sheet {
		fill: var(--sunk);
		stroke: var(--bad-ink);
	}

	.no-swarm .sheet {
		fill: var(--paper);
		stroke: var(--line-2);
		stroke-dasharray: 4 4;
	}

	.service {
		outline: none;
		cursor: pointer;
	}

	.dim {
		opacity: 0.45;
	}

	.hit {
		fill: transparent;
	}

	.service:hover .hit {
		fill: var(--hover);
	}

	.subject .hit {
		stroke: var(--honey);
		stroke-width: 2.5;
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	.service:focus-visible > .ring {
		display: inline;
	}
</style>
