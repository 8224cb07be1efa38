<!-- @component Lists the commands that a figure runs, and highlights the values that come from its controls. -->
<script lang="ts">
	import type { FigureTexts } from '../../../languages/en/figure.ts';
	import CodeWords from '../../ui/widgets/CodeWords.svelte';
	import { commandLines } from './command-lines.ts';
	import type { Player } from './player.svelte.ts';

	let { player, words }: { player: Player; words: FigureTexts } = $props();
	let lines = $derived(commandLines(player.figure, player, words));
</script>

{#if lines.length > 0}
	<ol aria-label={words.commands} translate="no">
		{#each lines as { lead, isChosen, isEvent, pieces }, i (i)}
			{#if isEvent}
				{const { text, control } = $derived(pieces[0]!)}
				<li class="event" translate="yes">
					{#if control}<mark>{text}</mark>{:else}{text}{/if}
				</li>
			{:else}
				<li>
					<span class="lead">
						{#if isChosen}<mark>{lead}</mark>{:else}{lead}{/if}
					</span>
					<span class="line">
						{#each pieces as { text, control }, k (k)}{#if control}<mark><CodeWords {text} /></mark>{:else}<CodeWords
									{text}
								/>{/if}{/each}
					</span>
				</li>
			{/if}
		{/each}
	</ol>
{/if}

<style>
	ol {
		padding: 0.4375rem var(--inset);
		border-bottom: 1px solid var(--line);
		color: var(--ink-2);
		font: 400 0.75rem/1.6 var(--mono);
	}

	li {
		display: flex;
		gap: 0.6em;
	}

	.event {
		color: var(--ink);
		font: 400 0.8125rem/1.2rem var(--sans);
	}

	.lead {
		flex: none;
		color: var(--ink-3);
	}

	.line {
		min-width: 0;
	}

	mark {
		border-radius: 2px;
		background: var(--honey-soft);
		box-shadow: 0 0 0 2px var(--honey-soft);
		color: var(--ink);
		font-weight: 600;
	}
</style>
