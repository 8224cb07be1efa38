<!-- @component A poll's choices, with a bar for each round that has votes. -->
<script lang="ts">
	import { answerKey } from '../../../classroom/progress/progress.ts';
	import { sumOf } from '../../../classroom/votes.ts';
	import { shownOrder } from '../../../core/lesson/questions/shown-order.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useProjection } from './projection.svelte.ts';
	import type { SlideOf } from './slides.ts';

	interface Props {
		slide: SlideOf<'poll'>;
		isRevealed: boolean;
		/** The indexes of the choices that are marked as right. */
		right: readonly number[];
		/** The number of votes for each choice, in the first and the second round. */
		rounds: readonly (readonly number[])[];
	}

	let { slide, isRevealed, right, rounds }: Props = $props();
	const projection = useProjection();
	let { t } = $derived(projection);
	let { lesson, step, question } = $derived(slide);
	let shown = $derived(rounds.flatMap((counts, i) => (sumOf(counts) > 0 ? { counts, name: t.rounds[i]! } : [])));
</script>

<ol class={{ compact: !isRevealed }}>
	{#each shownOrder(question, lesson, answerKey(step, question)) as index, i (index)}
		{const { html } = $derived(question.choices[index]!)}
		<li class={{ right: right.includes(index) }}>
			<b>{String.fromCharCode(65 + i)}</b>
			<p>
				<span lang={lesson.language}>{@html html}</span>
				{#if right.includes(index)}<strong><Icon name="check" size={24} />{t.right}</strong>{/if}
			</p>
			{#if shown.length > 0}
				<div class="votes">
					{#each shown as { counts, name } (name)}
						<span>{name}</span>
						<span class="bar" aria-hidden="true">
							<span style:width="{(100 * counts[index]!) / sumOf(counts)}%"></span>
						</span>
						<b class="count">{counts[index]}</b>
					{/each}
				</div>
			{/if}
		</li>
	{/each}
</ol>

<style>
	ol {
		display: grid;
		gap: 0.3em;
	}

	.compact {
		display: flex;
		flex-wrap: wrap;
	}

	li {
		display: flex;
		flex: auto;
		align-items: center;
		gap: 0.6em;
		padding: 0.25em 0.6em;
		border: 3px solid var(--line);
		border-radius: 8px;
	}

	li p {
		flex: 1;
	}

	.right {
		border-color: var(--ok);
		background: var(--ok-soft);
	}

	strong {
		display: inline-flex;
		align-items: center;
		gap: 0.2em;
		color: var(--ok-ink);
		font-size: 0.8em;
		white-space: nowrap;
	}

	.votes {
		display: grid;
		grid-template-columns: auto 1fr 3ch;
		align-items: center;
		gap: 0 0.5em;
		width: 40%;
		font-size: max(1rem, 0.7em);
	}

	.bar {
		height: 0.8em;
		border: 1px solid var(--outline);
	}

	.bar span {
		display: block;
		height: 100%;
		background: var(--d1);
	}

	.count {
		text-align: right;
	}
</style>
