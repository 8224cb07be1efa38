<!--
	@component Summarises a service on one line, with its colour, its name and one cell per desired replica. A cell is
	filled while its task is running.
-->
<script lang="ts">
	import type { ServiceBand } from '../../../../core/view/replicas/replicas.ts';
	import { settingText } from '../../../../core/view/diagnosis/settings.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import { serviceStyle } from '../glyphs/service-style.ts';

	interface Props {
		band: ServiceBand;
		/** The name to display, without the stack prefix if the service is listed under its stack. */
		name: string;
		texts: ClusterTexts;
		/** ID prefix of the diagram's SVG patterns (see Patterns.svelte). */
		patterns: string;
		/** True to show only the service's name and its number of running tasks. */
		brief: boolean;
		peek: boolean;
	}

	/** A service with more replicas than this gets a progress bar instead of individual cells. */
	const MAX_CELLS = 60;

	let { band, name, texts, patterns, brief, peek }: Props = $props();
	let look = $derived(serviceStyle(band.order));
	let t = $derived(texts.replicas);
	let cell = $derived(band.slots.length > 24 ? 8 : 11);
	let pitch = $derived(cell + 2.5);
	let cellsWidth = $derived(Math.max(1, band.slots.length * pitch));
	/** Percentage of replicas that are running or, during an update, that have been updated. */
	let done = $derived(((band.update ? band.update.updated : band.running) / Math.max(1, band.wanted)) * 100);
	let facts = $derived(peek || brief ? [t.count(band)] : [t.run(band), band.image, t.ports(band), ...t.policies(band)]);
</script>

<div
	class="band page-sized"
	class:peek
	style:--service={look.fill}
	data-mark="service {band.id}"
	data-service={band.name}
>
	<div class="line">
		<!-- The colour swatch is a narrow bar, because a square could be mistaken for another replica. -->
		<svg class="swatch" width="5" height="18" aria-hidden="true">
			<rect class="fill" width="5" height="18" />
			{#if look.pattern && patterns}<rect fill="url(#{patterns}-{look.pattern})" width="5" height="18" />{/if}
		</svg>
		<strong>{name}</strong>
		{#if band.slots.length > MAX_CELLS}
			{#if !peek}
				<svg width="102" height="12" aria-hidden="true">
					<rect class="sheet" x=".7" y=".7" width="100.6" height="10.6" rx="2" />
					<rect class="fill" x=".7" y=".7" width={Math.min(100, done)} height="10.6" rx="2" />
					<rect class="edge" x=".7" y=".7" width="100.6" height="10.6" rx="2" />
				</svg>
			{/if}
		{:else if !brief && !peek}
			<svg width={cellsWidth} height={cell + 2} viewBox="0 0 {cellsWidth} {cell + 2}" aria-hidden="true">
				{#each band.slots as slot, i (slot.key)}
					<rect
						class="slot {slot.running ? 'runs' : 'waits'}"
						data-slot={slot.key}
						x={i * pitch + 0.75}
						y="1"
						width={cell - 1.5}
						height={cell}
						rx="1.5"
					/>
				{/each}
			</svg>
		{/if}
		<span class="what">{facts.filter((fact) => fact !== '').join(texts.comma)}</span>
		{#if !peek}
			{#each band.settings as setting (setting.key)}<mark>{settingText(setting)}</mark>{/each}
			{#if band.isUnnoticed || band.counted}<span>{(band.counted ? t.counted : t.listed)(band)}</span>{/if}
		{/if}
	</div>
</div>

<style>
	.band {
		min-width: 0;
	}

	svg {
		flex: none;
		max-width: 100%;
	}

	.line {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 0.5rem;
		min-height: 1.625rem;
	}

	strong {
		font: 600 0.84375rem/1.25 var(--mono);
		overflow-wrap: anywhere;
	}

	.what {
		overflow-wrap: anywhere;
		color: var(--ink-2);
	}

	mark {
		padding: 0 0.25rem;
		background: var(--honey-soft);
		color: var(--ink);
		font: 600 0.75rem/1.5 var(--mono);
		overflow-wrap: anywhere;
	}

	.fill {
		fill: var(--service);
	}

	.edge {
		fill: none;
		stroke: var(--outline);
		stroke-width: 1.3;
	}

	.sheet {
		fill: var(--panel);
	}

	.slot {
		stroke: var(--outline);
		stroke-width: 1.1;
	}

	.runs {
		fill: var(--service);
	}

	.waits {
		fill: none;
		stroke: var(--ink-2);
		stroke-dasharray: 2 1.6;
	}

	.peek .line {
		gap: 0.375rem;
		min-height: 1.25rem;
	}

	.peek strong,
	.peek .what {
		font-size: 0.6875rem;
	}
</style>
