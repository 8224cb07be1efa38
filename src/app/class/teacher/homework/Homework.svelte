<!-- @component The homework panel: the current homework with its link, or the ways to set one. -->
<script lang="ts">
	import { tick } from 'svelte';
	import { assignmentOf } from '../../../../classroom/class-plan.ts';
	import { assignmentKey } from '../../../../core/grading/assignment.ts';
	import type { ReadyPlan } from '../../../catalog/ready-plan.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import { showConfirmDialog } from '../../../ui/widgets/confirm-dialog.ts';
	import { LIVE } from '../../live/lazy.ts';
	import { useTexts } from '../../texts.ts';
	import { dueText } from '../../time-text.ts';
	import type { Gradebook } from '../gradebook.svelte.ts';
	import { roster } from '../roster.svelte.ts';
	import HomeworkForm from './HomeworkForm.svelte';
	import HomeworkLink from './HomeworkLink.svelte';
	import Overlap from './Overlap.svelte';
	import { suggestedDue, suggestedTitle } from './suggestions.ts';

	let { book, adopted }: { book: Gradebook; adopted: ReadyPlan | undefined } = $props();
	const settings = useSettings();
	const texts = useTexts();
	let t = $derived(texts().homework);
	let current = $derived(assignmentOf(roster.plan));
	let planned = $derived(adopted?.homework.map(({ lesson }) => lesson) ?? []);
	/** True if the adopted plan has homework that the class hasn't been given yet. */
	let hasOffer = $derived(
		roster.plan.name.trim() !== '' && planned.some((id) => !book.known.some(({ lessons }) => lessons.includes(id)))
	);
	/** The warning about learners in a live class who have work that they haven't handed in, or ''. */
	let unsent = $derived.by(() => {
		const key = current && assignmentKey(current);
		const names = (LIVE.loaded?.teaching.seats ?? []).flatMap(({ work }) =>
			key && work.unsent === key ? work.name : []
		);
		return names.length > 0 ? t.unsent(names) : '';
	});
	let view = $state<'current' | 'change' | 'next' | 'own'>('current');
	let panel: HTMLElement;

	/** Changes the view, and keeps the focus in the panel, because the button that had it is gone. */
	async function show(next: typeof view): Promise<void> {
		view = next;
		await tick();
		panel.focus();
	}

	function setPlanned(): void {
		roster.setHomework({ homework: planned, title: suggestedTitle(book.known, t.numbered), due: suggestedDue() });
		void show('current');
	}

	async function end(): Promise<void> {
		if (!(await showConfirmDialog({ ...t.ending, text: `${unsent} ${t.ending.text}`.trim() }))) return;
		roster.setHomework(undefined);
		await show('current');
	}
</script>

{#snippet summary(title: string, lessons: readonly string[], due: number)}
	{const titles = $derived(book.lessonsWith(lessons).map((lesson) => lesson.title))}
	<div>
		<h3>{title}</h3>
		<p>{titles.join(' · ')}</p>
		<p>{texts().handIn.due(dueText(due, settings.language))}</p>
	</div>
	<Overlap {book} {lessons} assigned={view === 'current' ? current : undefined} />
{/snippet}

<div id="homework" tabindex="-1" bind:this={panel}>
	{#if unsent}<p class="note" role="status">{unsent}</p>{/if}
	{#if current && view === 'current'}
		{@render summary(current.title || t.title, current.lessons, current.due)}
		<HomeworkLink />
		<div class="buttons">
			<button class="button" onclick={() => void show('change')}>{t.change}</button>
			<button class="button" onclick={() => void show('next')}>{t.next}</button>
			<button class="button ghost" onclick={() => void end()}>{t.end}</button>
		</div>
	{:else}
		<p>{current && view !== 'change' ? t.replaces(current.title || t.title) : t.lead}</p>
		{#if hasOffer && view !== 'change' && view !== 'own'}
			{@render summary(t.planned, planned, suggestedDue())}
			<div class="buttons">
				<button class="button primary" onclick={setPlanned}>{t.fromPlan}</button>
				<button class="button" onclick={() => void show('own')}>{t.own}</button>
				{#if current}<button class="button ghost" onclick={() => void show('current')}>{t.cancel}</button>{/if}
			</div>
		{:else}
			<HomeworkForm
				{book}
				edited={view === 'change' ? current : undefined}
				canCancel={view !== 'current'}
				onclose={() => void show('current')}
			/>
		{/if}
	{/if}
</div>

<style>
	#homework {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.75rem;
		outline: none;
		overflow-wrap: anywhere;
	}

	h3 {
		margin: 0 0 0.25rem;
		font-size: 0.9375rem;
		font-weight: 600;
	}

	p {
		color: var(--ink-2);
	}

	.buttons {
		display: flex;
		flex-wrap: wrap;
		gap: 0.5rem;
	}
</style>
