<!--
	@component The navigation bar and the styles for slide mode, which shows one figure at a time under its section's
	title.
-->
<script lang="ts">
	import type { EssayTexts } from '../../languages/en/essay.ts';
	import Icon from '../ui/icons/Icon.svelte';

	let { words }: { words: EssayTexts['deck'] } = $props();
</script>

<nav aria-label={words.label}>
	<button type="button" id="deck-leave" class="button ghost"><kbd class="key">Esc</kbd>{words.leave}</button>
	<button type="button" id="deck-previous" class="button" aria-label={words.previous}>
		<Icon name="chevron-left" />
	</button>
	<output id="deck-place"></output>
	<button type="button" id="deck-next" class="button" aria-label={words.next}><Icon name="chevron-right" /></button>
</nav>

<style>
	nav {
		position: fixed;
		inset: auto 0 0;
		display: none;
		align-items: center;
		height: 3rem;
		padding-inline: 0.5rem 1rem;
		background: var(--panel);
		font-size: 0.9375rem;
	}

	#deck-leave {
		margin-right: auto;
	}

	output {
		min-width: 5rem;
		text-align: center;
	}

	@media screen {
		:global([data-deck]) nav {
			display: flex;
		}

		:global([data-deck] body > :is(header, footer)),
		:global([data-deck] #essay > :not(:has([data-slide]), #missing)),
		:global([data-deck] #essay > section > :not(h2, [data-slide])) {
			display: none;
		}

		:global([data-deck] #essay) {
			width: auto;
			padding-bottom: 3rem;
		}

		:global([data-deck] #essay > section) {
			width: min(800px, 100vw - 2rem);
			margin: 0 auto;
			padding-block: 1rem 0.25rem;
			zoom: var(--deck-zoom, 1);
		}

		:global([data-deck] #essay > section > h2) {
			max-width: none;
			font-size: 1.375rem;
		}

		:global([data-deck] #essay [data-slide]) {
			margin-block: 0.75rem 0;
		}
	}
</style>
