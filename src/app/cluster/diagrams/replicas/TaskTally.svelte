<!--
	@component The grid's legend, which lists each task state with a count. Clicking a state focuses the next task in
	that state.
-->
<script lang="ts">
	import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import TaskCell from '../glyphs/TaskCell.svelte';
	import { tallyTasks } from './task-tally.ts';

	interface Props {
		shown: ReplicasViewModel;
		texts: ClusterTexts;
		/** ID prefix of the diagram's SVG patterns (see Patterns.svelte). */
		patterns: string;
		/** Called with the key of the legend entry that the user clicked. */
		onfind: (key: string) => void;
	}

	const CELL_LAYOUT = { kind: 'cell', width: 12, height: 12, gap: 0 } as const;
	let { shown, texts, patterns, onfind }: Props = $props();
	let tallies = $derived(tallyTasks(shown));
	let t = $derived(texts.replicas);
</script>

{#if tallies.length > 0}
	<ul aria-label={t.legend}>
		{#each tallies as { key, task, count } (key)}
			<li>
				<button title={t.findNext} data-tally={key} onclick={() => onfind(key)}>
					<svg width="14" height="14" viewBox="-1 -1 14 14" aria-hidden="true"
						><TaskCell {task} layout={CELL_LAYOUT} {patterns} /></svg
					>
					<span>{count}</span>
					{t.tally(task)}
				</button>
			</li>
		{/each}
		{#if shown.earlier > 0}<li class="older">{t.olderAsText(shown.earlier)}</li>{/if}
	</ul>
{/if}

<style>
	ul {
		display: flex;
		flex-wrap: wrap;
		gap: 0 0.25rem;
		margin: 0 -0.375rem;
	}

	button {
		display: inline-flex;
		align-items: center;
		gap: 0.375rem;
		min-height: 1.625rem;
		padding: 0 0.375rem;
		border-radius: 4px;
		color: var(--ink-2);
		font-size: 0.78125rem;
	}

	.older {
		align-self: center;
		padding: 0 0.375rem;
		color: var(--ink-2);
		font-size: 0.78125rem;
	}

	button:hover {
		background: var(--hover);
		color: var(--ink);
	}

	span {
		color: var(--ink);
		font-weight: 600;
	}

	@media (pointer: coarse) {
		button {
			min-height: 2.75rem;
		}
	}
</style>
