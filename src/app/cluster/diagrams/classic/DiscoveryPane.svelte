<!--
	@component Lists standalone Swarm's discovery backends. For each backend, it shows the keys with their remaining
	TTLs, the agents that write to it, and the managers that read it.
-->
<script lang="ts">
	import type { DiscoveryEntry, DiscoveryViewModel } from '../../../../core/view/classic/discovery.ts';
	import { discoveryText } from '../../../../languages/narration/classic-text.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { Language } from '../../../../core/locale/languages.ts';
	import type { DiagramSize } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import { roving } from '../frame/roving.ts';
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
	const nameOf = (entry: DiscoveryEntry): string => entry.key || entry.value;
</script>

{#if view.places.length === 0}
	<Empty title={texts.empty.title} command={texts.empty.command} text={texts.empty.text} {peek} />
{:else if peek}
	<SmallList items={view.places} itemHeight={38} label={sentence}>
		{#snippet item(place)}<strong>{texts.place[place.kind]}</strong><span class="summary">{texts.summary(place)}</span
			>{/snippet}
	</SmallList>
{:else}
	<div
		class="discovery page-sized {size}"
		role="group"
		aria-label={all.name.discovery}
		use:roving={{ onfocus, onmenu: () => {}, stop: true }}
	>
		<p class="sentence">{sentence}</p>
		{#each view.places as place (place.key)}
			<section aria-label="{texts.place[place.kind]}{all.comma}{texts.where(place)}" data-place={place.key}>
				<h2>{texts.place[place.kind]} <span>{texts.where(place)}</span></h2>
				<ul class="entries">
					{#each place.entries as entry (`${entry.key} ${entry.value}`)}
						<li
							class:lock={entry.isLock}
							data-mark="key {nameOf(entry)}"
							data-key={nameOf(entry)}
							data-seq={entry.seq}
							tabindex="-1"
							role="group"
							aria-label="{nameOf(entry)}{all.comma}{entry.value}{all.comma}{entry.isLock
								? texts.lock + all.comma
								: ''}{texts.left(entry)}"
						>
							<code class="entry">{nameOf(entry)}</code>
							{#if !nameOf(entry).endsWith(entry.value)}<code class="value">{entry.value}</code>{/if}
							{#if entry.isLock}<span class="tag">{texts.lock}</span>{/if}
							<span class="life">
								{#if entry.share !== undefined}<span class="bar" aria-hidden="true"
										><span style:width="{Math.round(entry.share * 100)}%"></span></span
									>{/if}
								<span class="left">{texts.left(entry)}</span>
							</span>
						</li>
					{:else}
						<li class="none">{texts.noEntries}</li>
					{/each}
				</ul>
				<div class="people">
					<div>
						<h3>{texts.writers.caption}</h3>
						{#each place.writers as writer (`${writer.machine} ${writer.address}`)}
							<p data-mark="agent {writer.machine} {writer.address}" tabindex="-1" role="group">
								<code>swarm join</code>
								{writer.machine} → <code>{writer.address}</code>
							</p>
						{:else}<p class="none">–</p>{/each}
					</div>
					<div>
						<h3>{texts.readers.caption}</h3>
						{#each place.readers as reader (reader.manager)}
							<p data-mark="reader {reader.manager}" tabindex="-1" role="group">
								<code>{reader.manager}</code>
								{texts.how(reader)}
							</p>
						{:else}<p class="none">{texts.nobodyReads}</p>{/each}
					</div>
				</div>
			</section>
		{/each}
	</div>
{/if}

<style>
	.discovery {
		display: grid;
		gap: 0.5rem;
		padding: 0.5rem 1rem 0.75rem;
		container-type: inline-size;
	}

	.sentence {
		line-height: 1.5;
	}

	section {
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
		gap: 0.125rem 0.875rem;
		min-height: 1.75rem;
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
		flex: 1 1 15rem;
		font-weight: 600;
	}

	.value {
		flex: 0 1 auto;
		color: var(--ink-2);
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

	.people {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(15rem, 1fr));
		gap: 0.5rem 1rem;
		padding: 0.5rem 0.75rem 0.625rem;
		border-top: 1px solid var(--line-2);
		background: var(--sunk);
		border-radius: 0 0 5px 5px;
	}

	h3,
	.people p {
		margin: 0;
	}

	h3 {
		color: var(--ink-2);
		font-size: 0.71875rem;
		font-weight: 600;
	}

	.people p {
		font-size: 0.78125rem;
		line-height: 1.45;
	}

	.none {
		color: var(--ink-2);
	}

	[data-mark]:focus-visible {
		outline: 2px solid var(--focus);
		outline-offset: -2px;
	}

	/* In a wide panel, show the writers and readers beside the entries. */
	@container (min-width: 54rem) {
		section {
			display: grid;
			grid-template: auto 1fr / minmax(0, 1fr) 24rem;
		}

		.people {
			grid-area: 1 / 2 / 3;
			align-content: start;
			gap: 0.25rem;
			padding-block: 0.375rem;
			border-top: 0;
			border-left: 1px solid var(--line-2);
			border-radius: 0 5px 5px 0;
		}

		.people div {
			display: grid;
			grid-template-columns: 4.75rem 1fr;
			align-items: baseline;
		}

		.people p {
			grid-column: 2;
		}
	}

	strong {
		font-weight: 600;
	}

	.summary {
		width: 100%;
		color: var(--ink-2);
	}
</style>
