<!--
	@component Lists the files that were excluded from the class table, with the reasons, and the rows that the teacher
	removed.
-->
<script lang="ts">
	import type { Assignment } from '../../../core/grading/assignment.ts';
	import { isForAssignment } from '../../../core/grading/marks.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { setRemoved } from '../../../classroom/table/decisions.ts';
	import { roster } from '../teacher/roster.svelte.ts';
	import { isCounted, labelOf, type Row } from '../../../classroom/table/rows.ts';
	import { timeText } from '../time-text.ts';
	import { useTexts } from '../texts.ts';

	interface Props {
		rows: readonly Row[];
		removed: readonly Row[];
		/** The class's homework other than the one in the table. Its files count there. */
		others: readonly Assignment[];
	}

	let { rows, removed, others }: Props = $props();
	const isForOther = (file: Row['report']): boolean => others.some((one) => isForAssignment(one, file));
	const settings = useSettings();
	const texts = useTexts();
	let t = $derived(texts());
	let files = $derived([
		...roster.refused.map(({ source, why }) => ({ source, why: t.aside[why] })),
		...rows
			.filter(({ report }) => report.unknown > 0)
			.map(({ name, report }) => ({ source: name || t.pasted, why: t.aside.lessons(report.unknown) })),
		...rows.flatMap((row) =>
			row.others
				.filter((file) => !file.seat && file.state !== 'missing' && !isCounted(row, file) && !isForOther(file))
				.map(({ source }) => {
					const { name, report } = row;
					const time = timeText(report.savedAt, settings.language, t);
					return { source: source || t.pasted, why: t.aside.another(name, time) };
				})
		)
	]);
</script>

{#if files.length + removed.length > 0}
	<details open={roster.refused.length + removed.length > 0}>
		<summary>{t.aside.title(files.length + removed.length)}</summary>
		<ul>
			{#each removed as row (row.key)}
				<li>
					<strong>{labelOf(row)}</strong>
					{t.marks.edit.removed}
					<button class="button small" onclick={() => roster.decide(setRemoved(row, false))}>
						{t.marks.edit.restore}
					</button>
				</li>
			{/each}
			{#each files as { source, why }, i (i)}<li><strong>{source}</strong> {why}</li>{/each}
		</ul>
	</details>
{/if}

<style>
	details {
		margin-bottom: 1rem;
		padding: 0.5rem 1rem;
		border-radius: 6px;
		background: var(--sunk);
	}

	summary {
		font-weight: 600;
		cursor: pointer;
	}

	ul {
		display: grid;
		gap: 0.25rem;
		max-height: 12rem;
		padding: 0.5rem 0;
		overflow: auto;
		overflow-wrap: anywhere;
		color: var(--ink-2);
	}

	strong {
		color: var(--ink);
		font-weight: 600;
	}
</style>
