<!--
	@component Lists standalone Swarm's discovery backends. For each backend, it shows the keys with their remaining
	TTLs, the agents that write to it, and the managers that read it.
-->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import type { DiscoveryEntry, DiscoveryViewModel } from '../../../../core/view/classic/discovery.ts';
	import { discoveryText } from '../../../../languages/narration/classic-text.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { Language } from '../../../../core/locale/languages.ts';
	import type { DiagramSize } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import { roving } from '../frame/roving.ts';
	import { availableSpace } from '../frame/size.svelte.ts';
	import SmallList from '../frame/SmallList.svelte';

	interface Props {
		view: DiscoveryViewModel;
		size: DiagramSize;
		language: Language;
		onfocus: (seq: number | undefined) => void;
	}

	let { view, size, language, onfocus }: Props = $props();
	let all = $derived(CLUSTER_TEXTS[language].classic);
	let texts = $derived(all.discovery);
	let peek = $derived(size === 'peek');
	let sentence = $derived(discoveryText(view, language).sentence);
	// svelte-ignore state_referenced_locally
	const space = availableSpace(size, 0, 0);
	/** A single short list grows on the stage. */
	let isLarge = $derived(
		space.isStage && space.width >= 800 && view.places.length === 1 && view.places[0]!.entries.length <= 4
	);
	const nameOf = (entry: DiscoveryEntry): string => entry.key || entry.value;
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
	<div
		class="discovery page-sized {size}"
		role="group"
		aria-label={all.name.discovery}
		{@attach fromAction(roving, () => ({ onfocus, onmenu: () => {}, stop: true }))}
	>
		<p class="visually-hidden">{sentence}</p>
		{#each view.places as place (place.key)}
			{const isStatic = $derived(place.kind === 'file' || place.kind === 'nodes')}
			<section
				style:zoom={isLarge ? 1.4 : undefined}
				aria-label="{texts.place[place.kind]}{all.comma}{texts.where(place)}"
				data-place={place.key}
			>
				<h2 data-on={place.where}>{texts.place[place.kind]} <span>{texts.where(place)}</span></h2>
				<!-- A static list's URL would only repeat its entries. -->
				{#each place.kind === 'nodes' ? [] : place.names as name (name)}
					<p class="name">
						{#if !isStatic}{texts.token}{/if} <code>{name}</code>
					</p>
				{/each}
				<ul class="entries">
					{#each place.entries as entry (`${entry.key} ${entry.value}`)}
						{const writer = $derived(place.writers.find(({ address }) => !entry.isLock && address === entry.value))}
						{const by = $derived(writer && texts.registeredBy(writer.machine))}
						<li
							data-mark="key {place.key} {nameOf(entry)}"
							data-key={nameOf(entry)}
							data-on={writer?.machine}
							data-seq={entry.seq}
							tabindex="-1"
							role="group"
							aria-label={[nameOf(entry), entry.value, entry.isLock && texts.lock, by, texts.left(entry)]
								.filter(Boolean)
								.join(all.comma)}
						>
							<!-- With a single token, the line above already shows the first part of each key. -->
							<code class="entry">{place.names.length === 1 ? entry.value : nameOf(entry)}</code>
							{#if !nameOf(entry).endsWith(entry.value)}<code class="value">{entry.value}</code>{/if}
							{#if entry.isLock}<span class="tag">{texts.lock}</span>{/if}
							{#if by}<span class="value">{by}</span>{/if}
							{#if entry.share !== undefined}
								<span class="life">
									<span class="bar" aria-hidden="true">
										<span style:width="{Math.round(entry.share * 100)}%"></span>
									</span>
									<span class="left">{texts.left(entry)}</span>
								</span>
							{/if}
						</li>
					{:else}
						{#if !isStatic}<li class="none">{texts.noEntries}</li>{/if}
					{/each}
				</ul>
				{#if place.refused}<p class="refused" data-on={place.refused.machine}>
						<span aria-hidden="true">✕</span>
						{texts.refused(place.refused)}
					</p>{/if}
				<div class="readers">
					{#each place.readers as reader (reader.manager)}
						<p data-mark="reader {reader.manager}" data-on={reader.machine} tabindex="-1" role="group">
							{texts.reader(reader.machine)}{texts.how(reader)}
						</p>
					{:else}<p class="none">{texts.nobodyReads}</p>{/each}
				</div>
			</section>
		{/each}
	</div>
{/if}

<style>
	.discovery {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(min(18rem, 100%), 1fr));
		gap: 0.5rem;
		padding: 0.5rem 0.75rem;
	}

	section {
		display: flex;
		flex-direction: column;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
	}

	h2 {
		padding: 0.25rem 0.75rem;
		border-bottom: 1px solid var(--line);
		font-size: 0.8125rem;
		font-weight: 600;
	}

	h2 span {
		margin-left: 0.375rem;
		color: var(--ink-2);
		font-weight: 500;
	}

	ul {
		list-style: none;
	}

	.entries li {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 0.625rem;
		min-height: 1.5rem;
		padding: 0.125rem 0.75rem;
	}

	.entries li + li {
		border-top: 1px solid var(--line);
	}

	code {
		font-size: 0.78125rem;
		overflow-wrap: anywhere;
	}

	.entry {
		flex: 1 1 auto;
		font-weight: 600;
	}

	.value {
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	.tag {
		padding: 0 0.375rem;
		border: 1px solid var(--outline);
		border-radius: 3px;
		background: var(--honey-soft);
		font-size: 0.71875rem;
	}

	.life {
		display: flex;
		flex: 0 0 7rem;
		align-items: center;
		justify-content: flex-end;
		gap: 0.5rem;
	}

	.bar {
		flex: 1;
		height: 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 3px;
	}

	.bar span {
		display: block;
		height: 100%;
		border-radius: 2px 0 0 2px;
		background: var(--ink-2);
	}

	.left {
		min-width: 3rem;
		color: var(--ink-2);
		font-variant-numeric: tabular-nums;
		text-align: right;
	}

	p {
		padding: 0.125rem 0.75rem;
		font-size: 0.75rem;
		line-height: 1.45;
	}

	.name {
		color: var(--ink-2);
	}

	.name code {
		font-size: 0.71875rem;
	}

	.refused {
		background: var(--bad-soft);
		color: var(--bad-ink);
		font-weight: 600;
	}

	.readers {
		margin-top: auto;
		border-top: 1px solid var(--line);
		border-radius: 0 0 5px 5px;
		background: var(--sunk);
	}

	.none {
		color: var(--ink-2);
	}

	[data-mark]:focus-visible {
		outline: 2px solid var(--focus);
		outline-offset: -2px;
	}

	strong {
		font-weight: 600;
	}

	.summary {
		width: 100%;
		color: var(--ink-2);
	}
</style>
