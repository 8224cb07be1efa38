<!-- @component
A service above the columns: its swatch, a cell for each slot it wants, filled when it runs; during an update the wanted versions,
the actual ones, and brackets under those in flight. Takes a `ServiceBand`.
-->
<script lang="ts">
	import type { ServiceBand } from '../../core/view/replicas.ts';
	import type { Words } from '../../languages/en/cluster.ts';
	import { serviceLook } from './glyphs/service-look.ts';

	interface Props {
		band: ServiceBand;
		words: Words;
		/** Of the picture's patterns. */
		patterns: string;
		/** More than one service: each shows its letter. */
		lettered: boolean;
		small?: boolean;
		/** One of many: its name and how many of its tasks are running. */
		brief?: boolean;
		peek?: boolean;
	}

	/** More slots than this are a bar instead of cells; more versions than this are only counted. */
	const MOST_CELLS = 60;
	const MOST_VERSIONS = 24;

	let { band, words, patterns, lettered, small = false, brief = false, peek = false }: Props = $props();
	let look = $derived(serviceLook(band.order));
	let t = $derived(words.replicas);
	let cell = $derived(peek ? 7 : band.slots.length > 24 ? 8 : 11);
	let pitch = $derived(cell + (peek ? 2 : 2.5));
	let versioned = $derived(
		band.update !== undefined &&
			band.slots.length <= MOST_VERSIONS &&
			band.slots.some(({ version }) => version !== '') &&
			!peek &&
			!brief
	);
	/** How many of a hundred slots are as they should be. */
	let done = $derived(((band.update ? band.update.updated : band.running) / Math.max(1, band.wanted)) * 100);
	/** Runs of cells whose version is being changed, as [first, last]. */
	let brackets = $derived.by(() => {
		const runs: [number, number][] = [];
		band.slots.forEach(({ underWay }, i) => {
			if (!underWay) return;
			if (runs.at(-1)?.[1] === i - 1) runs.at(-1)![1] = i;
			else runs.push([i, i]);
		});
		return runs;
	});
	const TAG = 33;
</script>

<div class="band page-sized" class:peek style:--service={look.fill} style:--soft={look.soft} data-service={band.name}>
	<div class="line">
		<svg class="swatch" width={lettered ? 28 : 16} height="16" aria-hidden="true">
			{#if lettered}
				<rect class="sheet" x=".7" y=".7" width="26.6" height="14.6" rx="3" />
				<path class="fill" d="M4 .7H9v14.6H4a3 3 0 0 1-3.3-3V3.7A3 3 0 0 1 4 .7z" />
				{#if look.pattern}<path
						fill="url(#{patterns}-{look.pattern})"
						d="M4 .7H9v14.6H4a3 3 0 0 1-3.3-3V3.7A3 3 0 0 1 4 .7z"
					/>{/if}
				<rect class="edge" x=".7" y=".7" width="26.6" height="14.6" rx="3" />
				<text x="18" y="12">{look.letter}</text>
			{:else}
				<rect class="fill" x=".8" y=".8" width="14.4" height="14.4" rx="2.5" />
				{#if look.pattern}<rect
						fill="url(#{patterns}-{look.pattern})"
						x=".8"
						y=".8"
						width="14.4"
						height="14.4"
						rx="2.5"
					/>{/if}
				<rect class="edge" x=".8" y=".8" width="14.4" height="14.4" rx="2.5" />
			{/if}
		</svg>
		<strong>{band.name}</strong>
		{#if !versioned && band.slots.length > MOST_CELLS}
			{#if !peek}
				<svg width="102" height="12" aria-hidden="true">
					<rect class="sheet" x=".7" y=".7" width="100.6" height="10.6" rx="2" />
					<rect class="fill" x=".7" y=".7" width={Math.min(100, done)} height="10.6" rx="2" />
					<rect class="edge" x=".7" y=".7" width="100.6" height="10.6" rx="2" />
				</svg>
			{/if}
		{:else if !versioned && !brief}
			<svg width={Math.max(1, band.slots.length * pitch)} height={cell + 2} aria-hidden="true">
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
		{#if versioned && band.update}
			<span class="what">{t.updating(band.update)}</span>
		{:else}
			<span class="what"
				>{t.run(
					band
				)}{#if !peek && !brief}{words.comma}{band.image}{#if band.ports.length > 0 && !small}{words.comma}{t.ports(
							band
						)}{/if}{#if band.update}{words.comma}{t.updating(
							band.update
						)}{/if}{/if}{#if band.update && !peek && (brief || band.slots.length > MOST_VERSIONS)}{words.comma}{t.progress(
						band.update,
						band.wanted
					)}{/if}</span
			>
		{/if}
		{#if band.isUnnoticed && !peek}<span>{t.listed(band)}</span>{/if}
	</div>
	{#if versioned && band.update}
		<div class="line">
			<div class="group">
				<span class="head">{t.desired}</span>
				<svg width={band.slots.length * TAG} height="19" aria-hidden="true">
					{#each band.slots as slot, i (slot.key)}
						<g class="tag newest" transform="translate({i * TAG} 1)"
							><rect width="28" height="17" rx="3" /><text x="14" y="12.5">{slot.wantedVersion}</text></g
						>
					{/each}
				</svg>
			</div>
			<div class="group">
				<span class="head">{t.actual}</span>
				<svg width={band.slots.length * TAG} height="28" aria-hidden="true" class="versions">
					{#each band.slots as slot, i (slot.key)}
						<g
							class="tag"
							class:newest={slot.version === slot.wantedVersion && slot.state === 'running'}
							class:coming={slot.state !== 'running' || slot.version === ''}
							data-slot={slot.key}
							transform="translate({i * TAG} 5)"
							><rect x=".6" width="26.8" height="17" rx="3" /><text x="14" y="12.5">{slot.version || '–'}</text></g
						>
					{/each}
					{#each brackets as [from, to] (from)}
						<path class="bracket" d="M{from * TAG - 1} 24v3.2h{(to - from) * TAG + 30}V24" />
					{/each}
				</svg>
			</div>
			<span class="what progress">{t.progress(band.update, band.wanted)}</span>
		</div>
	{/if}
</div>

<style>
	.line {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 0.625rem;
		min-height: 1.75rem;
	}

	strong {
		font: 600 0.84375rem/1 var(--mono);
	}

	.what {
		color: var(--ink-2);
	}

	.progress {
		color: var(--ink);
		font-weight: 600;
	}

	.head {
		font-size: 0.78125rem;
		font-weight: 600;
	}

	/* A row of versions stays with its word. */
	.group {
		display: flex;
		align-items: center;
		gap: 0.625rem;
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

	.swatch text {
		fill: var(--ink);
		font: 600 11px/1 var(--mono);
		text-anchor: middle;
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
