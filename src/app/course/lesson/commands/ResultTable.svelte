<!-- @component A table from a command's output. It scrolls sideways, and the names stay in view. -->
<script lang="ts">
	import { keyColumns, nameColumn, type Table } from '../../../xterm/scrolling/tables.ts';

	interface Props {
		table: Table;
		rows: readonly string[][];
		/** The code that the lesson quotes, which may name columns. */
		quotes: readonly string[];
	}

	let { table, rows, quotes }: Props = $props();
	/** Longer names would leave no room for the other columns. */
	const MAX_PINNED = 24;
	let pinned = $derived.by(() => {
		const index = table.indexOf(nameColumn(table));
		return rows.every((cells) => cells[index]!.length <= MAX_PINNED) ? index : -1;
	});
	let first = $derived(table.indexOf(keyColumns(table, quotes, pinned >= 0)[0]!));

	/** Scrolls the first important column next to the names, as soon as the table is laid out. */
	function showKeyColumns(scroller: HTMLElement): () => void {
		const observer = new ResizeObserver(() => {
			const headings = scroller.querySelectorAll('th');
			const before = [...headings].filter((_, i) => i < first && i !== pinned);
			scroller.scrollLeft = before.reduce((sum, { offsetWidth }) => sum + offsetWidth, 0);
		});
		observer.observe(scroller);
		return () => observer.disconnect();
	}
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div tabindex="0" {@attach showKeyColumns}>
	<table>
		<thead>
			<tr>
				{#each table as { name }, i (i)}<th class={{ pinned: i === pinned }}>{name}</th>{/each}
			</tr>
		</thead>
		<tbody>
			{#each rows as cells, row (row)}
				<tr>
					{#each cells as cell, i (i)}<td class={{ pinned: i === pinned }}>{cell}</td>{/each}
				</tr>
			{/each}
		</tbody>
	</table>
</div>

<style>
	/* The shadow at the right edge is covered once the table is scrolled to its end. */
	div {
		background:
			linear-gradient(var(--term-bg), var(--term-bg)) right / 1rem 100% no-repeat local,
			linear-gradient(to left, var(--line-2), transparent) right / 0.625rem 100% no-repeat;
		overflow-x: auto;
		scrollbar-width: thin;
	}

	table {
		border-spacing: 0;
	}

	th,
	td {
		padding: 0 1.5ch 0 0;
	}

	th {
		color: var(--ink-2);
		font-weight: 400;
		line-height: 1.2;
		text-align: left;
		vertical-align: bottom;
	}

	td {
		white-space: pre;
	}

	.pinned {
		position: sticky;
		left: 0;
		background: var(--term-bg);
	}
</style>
