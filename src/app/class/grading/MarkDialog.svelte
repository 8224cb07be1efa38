<!--
	@component A dialog with one learner's mark: the reasons for the verdict, the points per lesson, and buttons to
	replay the attempts.
-->
<script lang="ts">
	import type { Assignment } from '../../../core/grading/assignment.ts';
	import type { Attempt } from '../../../core/grading/attempt.ts';
	import { LESSON_POINTS } from '../../../core/grading/marks.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { unpackAttempts } from '../../../classroom/progress/attempts.ts';
	import { changeTexts, reasonTexts } from '../../../classroom/table/finding-text.ts';
	import MarkEditor from './MarkEditor.svelte';
	import { labelOf, sourceFor, type Row } from '../../../classroom/table/rows.ts';
	import { sourceOf, type ClassLesson, type Marked } from '../../../classroom/table/standing.ts';
	import { timeText } from '../time-text.ts';
	import { watchAttempt } from './watch-attempt.ts';
	import { useTexts } from '../texts.ts';

	interface Props {
		marked: Marked;
		lessons: readonly ClassLesson[];
		/** All rows of the class table. */
		rows: readonly Row[];
		assignment: Assignment | undefined;
		onclose: () => void;
	}

	let { marked, lessons, rows, assignment, onclose }: Props = $props();
	const app = useApp();
	const texts = useTexts();
	let t = $derived(texts().marks);
	let { report, row, mark, better } = $derived(marked);
	let attempts = $derived(lessons.map(({ id }) => unpackAttempts(sourceFor(row, id).attempts?.[id]) ?? []));
	let betterAttempts = $derived(lessons.map(({ id }, i) => unpackAttempts(better[i]?.attempts?.[id]) ?? []));
	let hasFailed = $state(false);
	let dialog: HTMLDialogElement;

	$effect(() => dialog.showModal());

	function open(lesson: string, attempt: Attempt): void {
		watchAttempt(app, lesson, attempt, row.name, t.watch).catch((error: unknown) => {
			console.error(error);
			hasFailed = true;
		});
	}
</script>

{#snippet watch(lesson: string, title: string, attempt: Attempt, text: string)}
	<button class="button small" aria-label="{text}: {title}" onclick={() => open(lesson, attempt)}>
		<Icon name="play" size={14} />{text}
	</button>
{/snippet}

<dialog bind:this={dialog} aria-labelledby="mark-title" {onclose}>
	<h2 id="mark-title" tabindex="-1" autofocus>{labelOf(row) || texts().pasted}</h2>
	<p>
		{report.savedAt === 0
			? report.source
			: report.seat && !report.assignment && !marked.hasStarted
				? sourceOf(report, texts())
				: t.source(sourceOf(report, texts()), timeText(report.savedAt, app.settings.language, texts()))}
	</p>
	<div class="verdict">
		<strong>{t.verdicts[mark.verdict]}</strong>
		{#if assignment && mark.points !== undefined}<strong>{t.total(mark.points, mark.outOf)}</strong>{/if}
	</div>
	<ul class="findings">
		{#if mark.findings.length === 0}<li>{t.allConfirmed}</li>{/if}
		{#each reasonTexts(marked, lessons, t) as text, i (i)}<li>{text}</li>{/each}
		{#each changeTexts(marked, t) as text, i (i)}<li><strong>{text}</strong></li>{/each}
	</ul>
	{#if assignment && report.attempts}
		<ul class="lessons">
			{#each lessons as { id, title }, i (id)}
				{const { done, assisted, steps, points } = $derived(mark.lessons[i]!)}
				{const own = $derived(attempts[i]!)}
				{const other = $derived(betterAttempts[i]!)}
				<li>
					<h3>{title}</h3>
					<p>
						{points === undefined
							? t.verdicts.ungraded
							: `${t.total(points, LESSON_POINTS)} · ${t.steps(done.length, steps, assisted.length)}`}
					</p>
					{#each own as attempt, n (n)}
						{@render watch(id, title, attempt, own.length > 1 ? t.watch.nth(n + 1) : t.watch.one)}
					{/each}
					{#each other as attempt, n (n)}
						{@render watch(id, title, attempt, t.watch.other(other.length > 1 ? n + 1 : 0))}
					{/each}
				</li>
			{/each}
		</ul>
	{/if}
	{#if hasFailed}<p role="alert">{t.watch.failed}</p>{/if}
	<details>
		<summary>{t.edit.title}</summary>
		<MarkEditor {marked} {rows} {assignment} ondone={() => dialog.close()} />
	</details>
	<button class="button" onclick={() => dialog.close()}>{texts().code.close}</button>
</dialog>

<style>
	dialog {
		width: 34rem;
		overflow-wrap: anywhere;
	}

	h2:focus-visible {
		outline: none;
	}

	p {
		color: var(--ink-2);
	}

	.verdict {
		display: flex;
		align-items: center;
		justify-content: space-between;
		gap: 1rem;
		margin: 1rem 0 0.5rem;
	}

	strong,
	h3 {
		margin: 0;
		font-size: 0.875rem;
		font-weight: 600;
	}

	.findings {
		display: grid;
		gap: 0.375rem;
		margin-bottom: 1rem;
		padding-left: 1.125rem;
		list-style: disc;
	}

	.lessons li {
		padding: 0.75rem 0;
		border-top: 1px solid var(--line);
	}

	details {
		margin-bottom: 0.75rem;
		border-top: 1px solid var(--line);
	}

	summary {
		padding: 0.75rem 0 0.25rem;
		font-weight: 600;
		cursor: pointer;
	}

	.lessons button {
		margin: 0.375rem 0.5rem 0 0;
	}
</style>
