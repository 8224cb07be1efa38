<!--
	@component Shows a figure's goal, and its current and previous results. During playback, a clock replaces the current
	result.
-->
<script lang="ts">
	import type { FigureTexts } from '../../../languages/en/figure.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import Coded from '../../ui/widgets/Coded.svelte';
	import { describe } from './choices.ts';
	import type { Player } from './player.svelte.ts';

	let { player, words }: { player: Player; words: FigureTexts } = $props();
	let { figure, result, previous, run } = $derived(player);
	let isShown = $derived(player.isAtEnd && result !== undefined);
	let isReached = $derived((isShown || !player.hasInteracted) && result?.isReached === true);
	let clock = $derived.by(() => {
		if (!run || player.isStarting) return words.starting;
		return player.state === 'paused'
			? words.paused(run.seconds)
			: words.clock(run.seconds, Number(run.speed.toPrecision(2)));
	});
	let spoken = $derived.by(() => {
		if (player.state === 'failed') return words.failed;
		return isShown ? `${result!.result} ${isReached ? `${words.reached} ${figure.goal!.say}` : ''}` : '';
	});
</script>

<div class={['results', { untouched: !player.hasInteracted }]}>
	<div class="present">
		{#if player.state === 'failed'}
			<p class="failure">{words.failed} <small lang="en">{player.failure}</small></p>
		{:else}
			<p class={['result', { held: !isShown, reached: isReached }]}>
				<Coded text={result?.result ?? ''} />
			</p>
			{#if !isShown}<p class="clock">{clock}</p>{/if}
		{/if}
	</div>
	{#if previous?.result}
		<p class="previous">
			<small>{words.previous(describe(figure, previous, words))}</small>
			<Coded text={previous.result} />
		</p>
	{/if}
	{#if figure.goal}
		<p class={['goal', { reached: isReached }]}>
			<Icon name={isReached ? 'check' : 'flag'} size={14} />
			<span><b>{isReached ? words.reached : words.goal}</b> <Coded text={figure.goal.say} /></span>
		</p>
	{/if}
	<p class="visually-hidden" role="status">{player.hasInteracted ? spoken : ''}</p>
</div>

<style>
	.results {
		display: flex;
		flex-wrap: wrap;
		gap: 0.375rem 1rem;
		padding: 0.625rem var(--inset) 0.125rem;
		border-top: 1px solid var(--line);
		overflow-wrap: anywhere;
	}

	.present,
	.previous {
		flex: 1 1 16rem;
	}

	.present {
		display: grid;
		min-height: 1.5em;
		font-size: 0.9375rem;
	}

	.present > p {
		grid-area: 1 / 1;
	}

	.result,
	b {
		font-weight: 650;
	}

	.held {
		visibility: hidden;
	}

	/* During autoplay, hide the result only visually, so that it remains available to screen readers and for printing. */
	.untouched .held {
		visibility: visible;
		opacity: 0;
	}

	.clock,
	.previous,
	.goal {
		color: var(--ink-2);
	}

	.previous {
		padding-left: 0.75rem;
		border-left: 2px solid var(--line);
	}

	small {
		display: block;
		color: var(--ink-3);
		font-size: 0.75rem;
	}

	.goal {
		display: flex;
		flex-basis: 100%;
		gap: 0.375rem;
	}

	.goal > :global(svg) {
		margin-top: 0.1875rem;
	}

	.reached {
		color: var(--ok-ink);
	}

	.failure {
		color: var(--bad-ink);
	}

	@media print {
		.untouched .held {
			opacity: 1;
		}

		.untouched .clock {
			display: none;
		}

		.results {
			padding-bottom: 0.625rem;
		}
	}
</style>
