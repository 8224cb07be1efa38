<!-- @component What the request in view shows: the surprising sentence, then each hop with its rule, and steps from hop to hop. -->
<script lang="ts">
	import type { Flight } from '../../core/view/ingress.ts';
	import type { Words } from '../../languages/en/cluster.ts';
	import Icon from '../icons/Icon.svelte';

	interface Props {
		flight: Flight;
		hops: number;
		/** There's only room for the last of those hops. */
		isBrief: boolean;
		words: Words;
		onhops: (hops: number) => void;
	}

	let { flight, hops, isBrief, words, onhops }: Props = $props();
	let t = $derived(words.ingress);
	let shown = $derived(flight.hops.slice(isBrief ? Math.max(0, hops - 1) : 0, hops));
	let space = $derived(words.comma === ', ' ? ' ' : '');
</script>

<div class="caption page-sized">
	<span class="number" class:failed={flight.stage === 'failed'} aria-hidden="true">{flight.n}</span>
	<p>
		<strong>{t.headline(flight)}</strong>{#each shown as hop (hop)}{' '}<b>{hop}</b>&nbsp;{t.hopText(
				flight,
				hop
			)}{space}{/each}
	</p>
	{#if flight.hops.length > 0}
		<div class="steps">
			<button class="icon-button back" aria-label={t.stepBack} disabled={hops <= 1} onclick={() => onhops(hops - 1)}
				><Icon name="step-forward" /></button
			>
			{#each ['a', 'b', 'c', 'd'] as const as hop (hop)}
				{@const place = flight.hops.indexOf(hop) + 1}
				<button
					class="hop"
					class:here={place === hops && place > 0}
					aria-label="{hop}, {t.hop[hop]}"
					aria-current={place === hops && place > 0 ? 'step' : undefined}
					disabled={place === 0}
					onclick={() => onhops(place)}><span>{hop}</span></button
				>
			{/each}
			<button
				class="icon-button"
				aria-label={t.stepForward}
				disabled={hops >= flight.hops.length}
				onclick={() => onhops(hops + 1)}><Icon name="step-forward" /></button
			>
		</div>
	{/if}
</div>

<style>
	.caption {
		display: flex;
		align-items: center;
		gap: 0.75rem;
		min-height: 3rem;
		padding: 0.3125rem 0.5rem 0.3125rem 1rem;
		border-top: 1px solid var(--line);
		background: var(--panel);
	}

	p {
		flex: 1;
		color: var(--ink-2);
		font-size: 0.8125rem;
		line-height: 1.125rem;
	}

	strong,
	b {
		color: var(--ink);
		font-weight: 600;
	}

	.number {
		min-width: 1.375rem;
		padding: 0 0.25rem;
		border-radius: 0.6875rem;
		background: var(--req);
		color: var(--on-req);
		font: 600 0.75rem/1.375rem var(--sans);
		text-align: center;
	}

	.failed {
		background: var(--bad-ink);
		color: var(--panel);
	}

	.steps {
		display: flex;
		align-items: center;
	}

	.back :global(svg) {
		transform: scaleX(-1);
	}

	.hop {
		display: grid;
		place-items: center;
		width: 1.5rem;
		height: var(--hit);
	}

	.hop span {
		display: grid;
		place-items: center;
		width: 1.25rem;
		height: 1.25rem;
		border: 1.5px solid var(--req);
		border-radius: 50%;
		background: var(--panel);
		font-size: 0.71875rem;
		font-weight: 600;
		line-height: 1;
	}

	.hop:hover:enabled span {
		background: var(--hover);
	}

	.hop.here span,
	.hop.here:hover span {
		background: var(--req);
		color: var(--on-req);
	}

	.hop:disabled span {
		border: 1px dashed var(--line-2);
		color: var(--ink-3);
	}

	@media (max-width: 639.98px) {
		.caption {
			flex-wrap: wrap;
			gap: 0 0.75rem;
		}

		p {
			flex-basis: calc(100% - 3rem);
		}

		.steps {
			margin-left: auto;
		}
	}
</style>
