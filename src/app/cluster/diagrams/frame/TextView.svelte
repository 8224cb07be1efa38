<!-- @component Renders a diagram's text alternative as a summary sentence and HTML tables. -->
<script lang="ts">
	import type { TextAlternative } from '../../../../languages/narration/text-alternative.ts';
	import TextRows from './TextRows.svelte';

	let { content, onfocus }: { content: TextAlternative; onfocus: (seq: number | undefined) => void } = $props();
</script>

<div class="text-view page-sized">
	<p class="sentence">{content.sentence}</p>
	{#each content.tables as table (table.caption)}
		<!-- The wrapper is focusable so that keyboard users can scroll a wide table sideways. -->
		<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
		<div class="table" role="region" aria-label={table.caption} tabindex="0">
			<table>
				<caption>{table.caption}</caption>
				<thead>
					<tr>
						{#each table.head as head (head)}<th scope="col">{head}</th>{/each}
					</tr>
				</thead>
				<tbody><TextRows rows={table.rows} {onfocus} /></tbody>
			</table>
		</div>
	{/each}
</div>

<style>
	.text-view {
		min-height: 100%;
		padding: 0.875rem 1rem 1.25rem;
		background: var(--panel);
	}

	.sentence {
		max-width: 46rem;
		font-size: 0.875rem;
		line-height: 1.55;
	}

	.table {
		margin-top: 1rem;
		overflow-x: auto;
	}

	/* Avoid border-collapse, which makes the browser recompute the borders of all rows whenever one row changes. */
	table {
		width: 100%;
		border-spacing: 0;
	}

	caption {
		padding-bottom: 0.375rem;
		color: var(--ink-2);
		font-size: 0.78125rem;
		font-weight: 600;
		text-align: left;
	}

	table :global(:is(th, td)) {
		padding: 0.375rem 0.75rem 0.375rem 0.5rem;
		border-bottom: 1px solid var(--line);
		text-align: left;
		font-weight: 500;
		vertical-align: top;
	}

	table thead th {
		background: var(--sunk);
		border-bottom-color: var(--line-2);
		font-size: 0.78125rem;
		font-weight: 600;
		white-space: nowrap;
	}

	table tbody :global(th) {
		font-family: var(--mono);
		font-size: 0.78125rem;
		font-weight: 600;
		white-space: nowrap;
	}

	tbody :global(tr:hover) {
		background: var(--hover);
	}
</style>
