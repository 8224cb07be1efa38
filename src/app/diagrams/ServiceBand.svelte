<!-- @component
A service above the columns: its swatch, a cell for each slot it wants, filled when it runs; during an update the wanted version,
the actual ones, and brackets under those in flight. Takes a `ServiceBand`.
-->
<script lang="ts">
	import type { ServiceBand } from '../../core/view/replicas.ts';
	import type { Words } from '../../languages/en/cluster.ts';
	import { serviceLook } from './glyphs/service-look.ts';

	interface Props {
		band: ServiceBand;
		/** Under its stack's name, it doesn't repeat that. */
		name: string;
		words: Words;
		/** Of the picture's patterns. */
		patterns: string;
		/** One of many: its name and how many of its tasks are running. */
		brief: boolean;
		peek: boolean;
	}

	/** More slots than this are a bar instead of cells; more versions than this are only counted. */
	const MOST_CELLS = 60;
	const MOST_VERSIONS = 24;

	let { band, name, words, patterns, brief, peek }: Props = $props();
	let look = $derived(serviceLook(band.order));
	let t = $derived(words.replicas);
	let cell = $derived(band.slots.length > 24 ? 8 : 11);
	let pitch = $derived(cell + 2.5);
	let cellsWidth = $derived(Math.max(1, band.slots.length * pitch));
	let versioned = $derived(
		band.update !== undefined &&
			band.slots.length <= MOST_VERSIONS &&
			band.slots.some(({ version }) => version !== '') &&
			!peek &&
			!brief
	);
	/** How many of a hundred slots are as they should be. */
	let done = $derived(((band.update ? band.update.updated : band.running) / Math.max(1, band.wanted)) * 100);
	let facts = $derived.by(() => {
		const { update, wanted } = band;
		if (update && versioned) return [t.updating(update)];
		if (peek) return [t.count(band)];
		const progress = update && (brief || band.slots.length > MOST_VERSIONS) ? t.progress(update, wanted) : '';
		if (brief) return [t.count(band), progress];
		return [t.run(band), band.image, t.ports(band), update ? t.updating(update) : '', progress];
	});
	let tagWidth = $derived(
		9 + 7 * Math.max(2, ...band.slots.flatMap(({ version, wantedVersion }) => [version.length, wantedVersion.length]))
	);
</script>

{#snippet tag(version: string)}
	<rect x=".6" y="4.5" width={tagWidth - 1.2} height="16" rx="3" /><text x={tagWidth / 2} y="16.4">{version}</text>
{/snippet}

<div class="band page-sized" class:peek style:--service={look.fill} style:--soft={look.soft} data-service={band.name}>
	<div class="line">
		<svg class="swatch" width="14" height="14" aria-hidden="true">
			<rect class="fill" x=".8" y=".8" width="12.4" height="12.4" rx="2.5" />
			{#if look.pattern && patterns}
				<rect fill="url(#{patterns}-{look.pattern})" x=".8" y=".8" width="12.4" height="12.4" rx="2.5" />
			{/if}
			<rect class="edge" x=".8" y=".8" width="12.4" height="12.4" rx="2.5" />
		</svg>
		<strong>{name}</strong>
		{#if !versioned && band.slots.length > MOST_CELLS}
			{#if !peek}
				<svg width="102" height="12" aria-hidden="true">
					<rect class="sheet" x=".7" y=".7" width="100.6" height="10.6" rx="2" />
					<rect class="fill" x=".7" y=".7" width={Math.min(100, done)} height="10.6" rx="2" />
					<rect class="edge" x=".7" y=".7" width="100.6" height="10.6" rx="2" />
				</svg>
			{/if}
		{:else if !versioned && !brief && !peek}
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
		<span class="what" class:long={band.update && !brief && !peek}
			>{facts.filter((fact) => fact !== '').join(words.comma)}</span
		>
		{#if band.isUnnoticed && !peek}<span>{t.listed(band)}</span>{/if}
	</div>
	{#if versioned && band.update}
		<div class="line">
			<div class="group">
				<span class="head">{t.desired}</span>
				<span class="what">{band.wanted} ×</span>
				<svg class="tag newest" width={tagWidth} height="26" aria-hidden="true"
					>{@render tag(band.slots[0]!.wantedVersion)}</svg
				>
			</div>
			<div class="group">
				<span class="head">{t.actual}</span>
				{#each band.slots as slot (slot.key)}
					<svg
						class="tag"
						class:newest={slot.version === slot.wantedVersion && slot.state === 'running'}
						class:coming={slot.state !== 'running' || slot.version === ''}
						data-slot={slot.key}
						width={tagWidth}
						height="26"
						aria-hidden="true"
					>
						{@render tag(slot.version || '–')}
						{#if slot.underWay}<path class="bracket" d="M.7 22.5v2.5h{tagWidth - 1.4}v-2.5" />{/if}
					</svg>
				{/each}
			</div>
			<span class="what progress">{t.progress(band.update, band.wanted)}</span>
		</div>
	{/if}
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

	.long {
		flex: 1 1 12rem;
		line-height: 1.35;
	}

	.progress {
		color: var(--ink);
		font-weight: 600;
	}

	.head {
		margin-right: 0.25rem;
		font-size: 0.78125rem;
		font-weight: 600;
	}

	/* A row of versions stays with its word. */
	.group {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 0.1875rem;
		margin-right: 0.75rem;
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

	.tag rect {
		fill: var(--soft);
		stroke: var(--ink);
		stroke-width: 1.1;
	}

	.tag text {
		fill: var(--ink);
		font: 600 11px/1 var(--mono);
		text-anchor: middle;
	}

	.tag.newest rect {
		fill: var(--solid);
		stroke: var(--solid);
	}

	.tag.newest text {
		fill: var(--on-solid);
	}

	.tag.coming rect {
		fill: none;
		stroke-dasharray: 3 2.2;
	}

	.bracket {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.3;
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
