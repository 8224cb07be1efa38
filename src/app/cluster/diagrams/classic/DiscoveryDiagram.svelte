<!--
	@component Draws how standalone Swarm finds its nodes. Hosts register their addresses in a discovery backend, where
	they may expire, and managers read them from there.
-->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import type { DiscoveryViewModel } from '../../../../core/view/classic/discovery.ts';
	import { discoveryText } from '../../../../languages/narration/classic-text.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import Drawing from '../frame/Drawing.svelte';
	import Empty from '../frame/Empty.svelte';
	import { enlarger } from '../frame/enlarge.ts';
	import { MotionState } from '../frame/motion-state.svelte.ts';
	import { availableSpace } from '../frame/size.svelte.ts';
	import SmallList from '../frame/SmallList.svelte';
	import Labels from '../glyphs/Labels.svelte';
	import Machine from '../glyphs/Machine.svelte';
	import NodeSheet from '../glyphs/NodeSheet.svelte';
	import { appear, draw, TIMES, translate } from '../motion.ts';
	import { discoveryLayout, MANAGER_RADIUS } from './discovery-layout.ts';

	type Props = Omit<DrawingProps<DiscoveryViewModel>, 'now' | 'playing'>;

	let { view, speed, size, language, onfocus, onmenu }: Props = $props();
	let all = $derived(CLUSTER_TEXTS[language].classic);
	let texts = $derived(all.discovery);
	let peek = $derived(size === 'peek');
	let sentence = $derived(discoveryText(view, language).sentence);
	const motion = new MotionState();
	let moves = $derived(motion.moves(speed));
	// svelte-ignore state_referenced_locally
	const space = availableSpace(size, 1040, 400);
	const enlarge = enlarger();
	let layout = $derived(
		enlarge(space, { minWidth: 760 }, (width) => discoveryLayout(view, Math.max(340, width), texts))
	);
</script>

{#if view.places.length === 0}
	<Empty title={texts.empty.title} command={texts.empty.command} text={texts.empty.text} {peek} />
{:else if peek}
	<SmallList items={view.places} itemHeight={38} label={sentence}>
		{#snippet item(place)}<strong>{texts.place[place.kind]}</strong><span class="summary">
				{texts.summary(place)}
			</span>{/snippet}
	</SmallList>
{:else}
	{const { width, height, zoom } = $derived(layout)}
	<div class="discovery {size}" {@attach space.observe} {@attach motion.observe}>
		<Drawing name={all.name.discovery} {sentence} {width} {height} {zoom} {peek} {onfocus} {onmenu}>
			<g aria-hidden="true"><Labels labels={layout.headings} /></g>
			{#each layout.hosts as { host, labels, ...box } (host.machine)}
				{const { machine, condition, state } = $derived(host)}
				{const usual = $derived(state === 'missing' ? 'apart' : 'usual')}
				<g
					data-mark="host {machine}"
					data-machine={machine}
					data-host={state}
					role="graphics-symbol"
					aria-label="{machine}{all.comma}{texts.host[state]}"
				>
					<NodeSheet {...box} look={condition === 'up' ? usual : condition === 'off' ? 'off' : 'stopped'} />
					<g transform={translate({ x: box.x + 15, y: box.y + 13 })}>
						<Machine mark={{ shape: 'worker', leader: false, condition }} r={7} />
					</g>
					<Labels {labels} />
				</g>
			{/each}
			{#each layout.places as { place, labels, entries, readers, refusedAt: _, ...box } (place.key)}
				<g data-place={place.key}>
					<rect class="place" {...box} rx="6" />
					<Labels {labels} />
					{#each entries as { entry, labels, ...row } (`${entry.key} ${entry.value}`)}
						{const name = $derived(entry.key || entry.value)}
						{const by = $derived(entry.writer && texts.registeredBy(entry.writer))}
						<g
							data-mark="key {place.key} {name}"
							data-key={name}
							data-on={entry.writer || entry.host || undefined}
							data-seq={entry.seq}
							role="graphics-symbol"
							aria-label={[name, entry.value, entry.isLock && texts.lock, by, texts.left(entry)]
								.filter(Boolean)
								.join(all.comma)}
							{@attach fromAction(appear, () => ({ moves, delay: TIMES.hop / 2 }))}
						>
							<NodeSheet {...row} rx={4} look="usual" />
							{#if entry.share !== undefined}
								<path class="life" d="M{row.x + 6} {row.y + row.height - 4}h{entry.share * (row.width - 12)}" />
							{/if}
							<Labels {labels} />
						</g>
					{/each}
					{#each readers as { reader, at, labels } (reader.manager)}
						<g
							data-mark="reader {reader.manager}"
							data-machine={reader.machine}
							role="graphics-symbol"
							aria-label="{texts.reader(reader.machine)}{texts.how(reader)}"
						>
							<g transform={translate(at)}>
								<Machine mark={{ shape: 'manager', leader: false, condition: 'up' }} r={MANAGER_RADIUS} ring />
							</g>
							<Labels {labels} />
						</g>
					{/each}
				</g>
			{/each}
			{#each layout.arrows as { key, kind, path, end } (key)}
				{const isSolid = $derived(kind === 'registers' || kind === 'reads')}
				<g class={['arrow', kind]} data-arrow={kind} aria-hidden="true">
					<path
						d={path}
						pathLength={isSolid ? 1 : undefined}
						{@attach fromAction(draw, () => ({ moves: moves && isSolid }))}
					/>
					{#if kind !== 'named'}
						<path class="end" d={isSolid ? 'M-6-4 0 0-6 4' : 'M-4-4l8 8M4-4l-8 8'} transform={translate(end)} />
					{/if}
				</g>
			{/each}
		</Drawing>
	</div>
{/if}

<style>
	[data-mark] {
		outline: none;
	}

	[data-mark]:focus-visible :global(.machine .ring) {
		display: inline;
	}

	.place {
		fill: var(--sunk);
		stroke: var(--ink);
		stroke-width: 1.4;
	}

	.life {
		stroke: var(--ink-2);
		stroke-width: 2.5;
	}

	.arrow {
		fill: none;
		stroke: var(--req);
		stroke-width: 2;
		stroke-linecap: round;
		stroke-linejoin: round;
		pointer-events: none;
	}

	.named {
		stroke: var(--ink-3);
		stroke-width: 1.5;
		stroke-dasharray: 1 4;
	}

	.refused {
		stroke: var(--bad);
		stroke-dasharray: 5 4;
	}

	.end {
		stroke-dasharray: none;
	}

	strong {
		font-weight: 600;
	}

	.summary {
		width: 100%;
		color: var(--ink-2);
	}
</style>
