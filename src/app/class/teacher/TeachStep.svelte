<!-- @component Lets the teacher select a step, and shows a link to that step and its teaching notes. -->
<script lang="ts">
	import { headOf, type CourseEntry } from '../../catalog/site-index.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import ClassLink from '../links/ClassLink.svelte';
	import { LIVE } from '../live/lazy.ts';
	import { roster } from './roster.svelte.ts';
	import { stepAddress } from '../../routing/site-address.ts';
	import TeacherNotes from './TeacherNotes.svelte';
	import { useTexts } from '../texts.ts';

	let { course }: { course: readonly CourseEntry[] } = $props();
	const app = useApp();
	const { settings } = app;
	const texts = useTexts();
	let t = $derived(texts().lead);
	let words = $derived(settings.t.stepLink);
	let lesson = $derived(course.find(({ id }) => id === roster.taught.lesson) ?? course[0]);
	let steps = $derived((lesson && headOf(lesson, settings.lessonLanguage).steps) ?? []);
	let step = $derived(steps.find(({ id }) => id === roster.taught.step) ?? steps[0]);
	/** The step ("lesson/step") whose notes the user has chosen to reveal. Learners must confirm this for each step. */
	let revealedStep = $state('');
	const isLearner =
		app.course.learner || Object.values(app.saving.allProgress.all()).some(({ done }) => done.length > 0);
	let live = $derived(LIVE.loaded);

	async function show(lesson: string, step: string): Promise<void> {
		if (await app.lessons.maySee(lesson, step)) revealedStep = `${lesson}/${step}`;
	}
</script>

{#if lesson && step}
	<div class="choices">
		<label>
			<span>{t.lesson}</span>
			<select
				value={lesson.id}
				onchange={({ currentTarget }) => (roster.taught = { lesson: currentTarget.value, step: '' })}
			>
				{#each course as entry (entry.id)}<option value={entry.id}>
						{headOf(entry, settings.lessonLanguage).title}
					</option>{/each}
			</select>
		</label>
		<label>
			<span>{t.step}</span>
			<select
				value={step.id}
				onchange={({ currentTarget }) => (roster.taught = { lesson: lesson.id, step: currentTarget.value })}
			>
				{#each steps as { id, title }, i (id)}<option value={id}>{i + 1}. {title}</option>{/each}
			</select>
		</label>
	</div>
	<h3>{words.bring}</h3>
	{#if live?.teaching.secret}<live.Bring lesson={lesson.id} step={step.id} />{/if}
	<p>{words.bringLead}</p>
	<ClassLink link={stepAddress(lesson.id, step.id)} label={words.bring} />
	<h3>{t.notes}</h3>
	{#if settings.isPresenting}
		<p>{t.hidden}</p>
	{:else}
		<p>{t.counts(app.course.learner?.name ?? '')}</p>
		{#if isLearner && revealedStep !== `${lesson.id}/${step.id}`}
			<div><button class="button" onclick={() => void show(lesson.id, step.id)}>{t.show}</button></div>
		{:else}
			<TeacherNotes lesson={lesson.id} step={step.id} />
		{/if}
	{/if}
{/if}

<style>
	.choices {
		display: flex;
		flex-wrap: wrap;
		gap: 0.75rem 1rem;
	}

	label {
		display: grid;
		gap: 0.25rem;
		min-width: 0;
	}

	span {
		font-weight: 600;
	}

	h3 {
		margin: 0.5rem 0 0;
		font-size: 0.875rem;
		font-weight: 650;
	}

	p {
		color: var(--ink-2);
	}
</style>
