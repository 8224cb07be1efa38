<!-- @component The text version of the margin beside the rows: a prediction's choices and reasons, or a goal's shapes. -->
<script lang="ts">
	import type { ClusterTexts } from '../../../languages/en/cluster.ts';
	import type { SessionPlay } from './session-play.svelte.ts';

	let { play, texts }: { play: SessionPlay; texts: ClusterTexts } = $props();
	let { margin, asked } = $derived(play);
	let t = $derived(texts.play);
</script>

{#if margin?.heading}
	<section class="page-sized" aria-label={margin.heading}>
		<h3>{margin.heading}</h3>
		<ul>
			{#if asked && asked.guess === undefined}
				{#each asked.question.choices as { html }, index (index)}
					<li><button class="button small" onclick={() => play.choose(index)}><span>{@html html}</span></button></li>
				{/each}
			{/if}
			{#each margin.pointers as [machine, pointer] (machine)}
				{#if pointer.is === 'words'}<li>{t.reason(machine, pointer)}</li>{/if}
			{/each}
			{#each margin.shapes as shape, i (i)}<li>{t.goal(shape)}</li>{/each}
		</ul>
	</section>
{/if}

<style>
	section {
		padding: 0.875rem 1rem 0;
		background: var(--panel);
		font-size: 0.875rem;
	}

	h3 {
		color: var(--ink-2);
		font-size: 0.78125rem;
		font-weight: 600;
	}

	ul {
		display: grid;
		gap: 0.25rem;
		margin: 0.375rem 0 0;
		padding: 0;
		list-style: none;
	}
</style>
