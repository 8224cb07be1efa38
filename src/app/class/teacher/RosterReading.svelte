<!-- @component Shows how a roster was read, and lets the teacher correct its heading and its columns. -->
<script lang="ts">
	import type { Listed } from '../../../classroom/table/entries.ts';
	import type { Layout, NameList } from '../../../classroom/table/name-list.ts';
	import { useTexts } from '../texts.ts';

	interface Props {
		list: NameList;
		listed: readonly Listed[];
		onchoose: (layout: Partial<Layout>) => void;
	}

	let { list, listed, onchoose }: Props = $props();
	const texts = useTexts();
	let t = $derived(texts().names);
	const SHOWN = 3;
	const MAX_LENGTH = 60;
	let { first, rows, columns } = $derived(list);
	/** Each column's heading, or else its first value. */
	let labels = $derived(
		Array.from({ length: Math.max(first.length, ...rows.map(({ length }) => length)) }, (_, i) =>
			shortened((list.hasHeading && first[i]) || rows.find((row) => row[i])?.[i] || String(i + 1))
		)
	);

	function shortened(text: string): string {
		return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
	}

	function toggle(column: number): void {
		onchoose({ columns: columns.includes(column) ? columns.filter((one) => one !== column) : [...columns, column] });
	}
</script>

<table id="roster-read">
	<caption>{listed.length > SHOWN ? t.firstRead(SHOWN) : t.read}</caption>
	<thead><tr><th scope="col">{texts().table.learner}</th><th scope="col">{texts().marks.csv.number}</th></tr></thead>
	<tbody>
		{#each listed.slice(0, SHOWN) as { name, number }, i (i)}<tr><td>{name}</td><td>{number ?? '–'}</td></tr>{/each}
	</tbody>
</table>
<label>
	<input type="checkbox" checked={list.hasHeading} onchange={() => onchoose({ hasHeading: !list.hasHeading })} />
	{t.isHeading(shortened(first.filter(Boolean).join(', ')))}
</label>
{#if labels.length > 1}
	<div role="group" aria-labelledby="name-columns">
		<strong id="name-columns">{t.columns}</strong>
		{#each labels as label, i (i)}
			<label><input type="checkbox" checked={columns.includes(i)} onchange={() => toggle(i)} />{label}</label>
		{/each}
	</div>
	<label class="number">
		<strong>{t.numberColumn}</strong>
		<select value={list.number} onchange={({ currentTarget }) => onchoose({ number: Number(currentTarget.value) })}>
			<option value={-1}>{t.noColumn}</option>
			{#each labels as label, i (i)}<option value={i}>{label}</option>{/each}
		</select>
	</label>
{/if}

<style>
	table {
		width: min(26rem, 100%);
		border-collapse: collapse;
		overflow-wrap: anywhere;
	}

	caption,
	th {
		text-align: start;
	}

	caption,
	strong {
		font-weight: 600;
	}

	th {
		color: var(--ink-2);
		font-weight: 400;
	}

	th,
	td {
		padding-block: 0.25rem;
		padding-inline: 0 1rem;
		border-bottom: 1px solid var(--line);
	}

	div,
	label {
		display: flex;
		align-items: center;
		gap: 0 0.375rem;
	}

	div,
	.number {
		flex-wrap: wrap;
		column-gap: 1rem;
	}

	label {
		min-height: var(--hit);
		overflow-wrap: anywhere;
		accent-color: var(--solid);
	}

	input {
		flex: none;
	}

	select {
		max-width: 100%;
		min-height: var(--hit);
		padding-inline: 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		font: inherit;
	}
</style>
