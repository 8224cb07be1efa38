<!--
	@component The text alternative for a figure's diagram, including its commands' output. It can be expanded without
	JavaScript.
-->
<script lang="ts">
	import type { FigureTexts } from '../../../languages/en/figure.ts';
	import { STILL_WIDTHS } from '../../cluster/diagrams/frame/still.ts';
	import type { Player } from './player.svelte.ts';
	import RunPicture from './RunPicture.svelte';

	let { player, words, still }: { player: Player; words: FigureTexts; still: string | undefined } = $props();
	let open = $state(false);
	// Keep the static text during autoplay, so that it doesn't change while it's being read.
	let run = $derived(still === undefined || player.hasInteracted || player.isAtEnd ? player.run : undefined);
</script>

<details bind:open>
	<summary>{words.asText}</summary>
	{#if run && open}
		<div>
			<RunPicture {run} language={player.language} width={STILL_WIDTHS.wide} asText />
			{#if run.transcript.length > 0}
				<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
				<pre role="group" aria-label={words.commands} tabindex="0" translate="no">{run.transcript
						.map(({ node, text, output }) => `${node}$ ${text}\n${output}`.trimEnd())
						.join('\n')}</pre>
			{/if}
		</div>
	{:else}
		<div data-still="text">{@html still ?? ''}</div>
	{/if}
</details>

<style>
	summary {
		width: fit-content;
		margin-left: var(--inset);
		color: var(--ink-2);
		line-height: var(--hit);
		cursor: pointer;
	}

	summary:hover {
		color: var(--ink);
	}

	div {
		margin-block: 0.25rem;
		border-top: 1px solid var(--line);
	}

	pre {
		max-height: 20rem;
		margin: 0 var(--inset) 0.5rem;
		overflow: auto;
		font-size: 0.75rem;
		font-weight: 400;
	}
</style>
