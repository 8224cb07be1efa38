<!-- @component Renders the rows of a table in a diagram's text alternative, a few rows per frame. -->
<script lang="ts">
	import type { TextAlternative } from '../../../../languages/narration/text-alternative.ts';
	import { inBatches } from './in-batches.svelte.ts';

	interface Props {
		rows: TextAlternative['tables'][number]['rows'];
		onfocus: (seq: number | undefined) => void;
	}

	let { rows, onfocus }: Props = $props();
	const ROWS_PER_FRAME = 20;
	const drawn = inBatches(() => new Map(rows.map((row) => [row.key, row])), ROWS_PER_FRAME);
</script>

{#each drawn.current.values() as row (row.key)}
	<tr data-row={row.key} onpointerenter={() => onfocus(row.seq)} onpointerleave={() => onfocus(undefined)}>
		<th scope="row">{row.cells[0]}</th>
		{#each row.cells.slice(1) as cell, i (i)}<td>{cell}</td>{/each}
	</tr>
{/each}
