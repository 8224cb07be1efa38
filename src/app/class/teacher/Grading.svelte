<!-- @component Replays the hand-ins, and shows which homework is being graded and how far that has got. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { assignmentKey, type Assignment } from '../../../core/grading/assignment.ts';
	import type { Lesson } from '../../../core/lesson/lesson-types.ts';
	import { lessons as entries } from '../../catalog/site-index.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { isWorthRetrying } from '../grading/replay-pool.svelte.ts';
	import { LIVE } from '../live/lazy.ts';
	import { useTexts } from '../texts.ts';
	import { dueText } from '../time-text.ts';
	import { replayed, type Gradebook } from './gradebook.svelte.ts';
	import { NO_HOMEWORK, roster } from './roster.svelte.ts';

	let { book }: { book: Gradebook } = $props();
	const settings = useSettings();
	const texts = useTexts();
	let t = $derived(texts());
	let { assignment, known, latest, inFiles, isGrading, lessons, replays, standings } = $derived(book);
	let missing = $derived(assignment?.lessons.filter((id) => !lessons.some((lesson) => lesson.id === id)) ?? []);
	let isReplaying = $derived(roster.replays.progress !== undefined);
	let ungraded = $derived(standings.filter(({ mark }) => mark.points === undefined).length);
	let canRetry = $derived(
		replays.some(({ report, lesson }) => {
			const result = replayed(report)[lesson];
			return result && isWorthRetrying(result);
		})
	);
	const loadLesson = (id: string): Promise<Lesson> =>
		entries.find((entry) => entry.id === id)!.load(settings.lessonLanguage);
	$effect(() => {
		const wanted = replays;
		untrack(() => roster.replays.schedule(wanted, loadLesson));
	});
	$effect(() => {
		if (LIVE.loaded) LIVE.loaded.teaching.shown = book.key;
	});
	let lost = $derived(
		new Set(standings.flatMap(({ mark }) => mark.findings.flatMap((one) => (one.kind === 'lost' ? one.path : []))))
	);

	/** Returns the homework's title. If another has the same one, it adds the class's name at the time. */
	function labelOf(one: Assignment): string {
		const title = one.title || t.homework.title;
		return known.some((other) => other !== one && other.title === one.title)
			? `${title} (${(one.id ?? one).class})`
			: title;
	}
</script>

{#if known.length > (roster.plan.due ? 1 : 0) && book.table.rows.length > 0}
	<label class="choice">
		<span>{t.homework.marksFor}</span>
		<select bind:value={roster.viewed}>
			{#each known as one (assignmentKey(one))}
				<option value={one === latest ? '' : assignmentKey(one)}>{labelOf(one)}</option>
			{/each}
			{#if !roster.plan.due}<option value={NO_HOMEWORK}>{t.homework.none}</option>{/if}
		</select>
	</label>
{/if}

{#if assignment && (roster.reports.length > 0 || replays.length > 0 || lost.size > 0)}
	<section class="assignment" aria-labelledby="graded">
		<h2 id="graded">{assignment.title || t.homework.title}</h2>
		<p>
			{(Date.now() > assignment.due ? t.homework.wasDue : t.handIn.due)(dueText(assignment.due, settings.language))}
			{assignment === inFiles ? t.marks.byFiles : ''}
		</p>
		{#if missing.length > 0}<p class="note bad">{t.marks.missing(missing)}</p>{/if}
		{#each lost as path (path)}<p class="note bad">{t.marks.findings.lost(path)}</p>{/each}
		{#if latest && inFiles && !roster.viewed}
			{const other = $derived(roster.isByFiles ? latest : inFiles)}
			<button class="button" onclick={() => roster.gradeByFiles(!roster.isByFiles)}>
				{t.marks.gradeOther(other.title || other.class)}
			</button>
		{/if}
		{#if roster.replays.progress}
			{const { done, of } = $derived(roster.replays.progress)}
			<label><progress value={done} max={of}></progress>{t.marks.replaying(done, of)}</label>
		{/if}
		<p class={{ 'visually-hidden': isGrading || ungraded === 0 }} role="status">
			{isGrading ? '' : ungraded > 0 ? t.marks.ungraded(ungraded) : t.marks.ready}
		</p>
		{#if isReplaying || canRetry}
			<button
				class="button"
				onclick={() => (isReplaying ? roster.replays.stop() : roster.replays.retry(replays, loadLesson))}
			>
				{isReplaying ? t.marks.stop : t.marks.again}
			</button>
		{/if}
	</section>
{/if}

<style>
	h2 {
		font-size: 1.0625rem;
		font-weight: 650;
	}

	.choice {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem;
		margin-bottom: 0.75rem;
		font-weight: 600;
	}

	.assignment {
		display: grid;
		justify-items: start;
		gap: 0.375rem;
		margin-bottom: 1rem;
		overflow-wrap: anywhere;
	}

	.assignment p,
	.assignment label {
		color: var(--ink-2);
	}

	.assignment label {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 0.75rem;
	}

	progress {
		width: 16rem;
		accent-color: var(--solid);
	}
</style>
