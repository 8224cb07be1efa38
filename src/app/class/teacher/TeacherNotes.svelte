<!--
	@component The teaching notes for a step: its goals, a solution, the answers to its predictions, and common mistakes.
-->
<script lang="ts">
	import { printedAnswer } from '../../../core/lesson/questions/printed-answer.ts';
	import { checksOf, formatAction, predictionsOf, solutionOf, type Action } from '../../../core/lesson/lesson-types.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { useTexts } from '../texts.ts';

	let { lesson: id, step: stepId }: { lesson: string; step: string } = $props();
	const { settings, course, saving } = useApp();
	const texts = useTexts();
	let t = $derived(texts().lead);
	let loading = $derived.by(() => {
		const entry = course.lessons.find((one) => one.id === id);
		return entry?.load(settings.lessonLanguage) ?? Promise.reject(new Error(`no lesson ${id}`));
	});

	$effect(() => {
		const seen = stepId;
		let isShown = true;
		loading.then(
			({ id, steps }) => {
				const step = steps.find((one) => one.id === seen);
				if (!isShown || !step || solutionOf(step).length === 0) return;
				saving.allProgress.markSolutionSeen(id, seen, steps[0]!.id);
				saving.readProgress();
			},
			// Ignore load errors here, because the template displays them.
			() => {}
		);
		return () => (isShown = false);
	});

	const linesOf = (actions: readonly Action[]): string[] =>
		actions.filter(({ type }) => type !== 'wait').map(formatAction);
</script>

{#await loading then lesson}
	{const step = $derived(lesson.steps.find((one) => one.id === stepId))}
	{#if step}
		{const goals = $derived(checksOf(step))}
		{const predictions = $derived(predictionsOf(step))}
		{const solution = $derived(linesOf(solutionOf(step)))}
		<div class="notes" lang={lesson.language}>
			{#if goals.length + predictions.length + solution.length === 0}<p>{t.none}</p>{/if}
			{#if goals.length > 0}
				<h4>{t.goals}</h4>
				<ul>
					{#each goals as { goal }, i (i)}<li>{@html goal}</li>{/each}
				</ul>
			{/if}
			{#if solution.length > 0}
				<h4>{t.solution}</h4>
				<pre>{solution.join('\n')}</pre>
			{/if}
			{#if predictions.length > 0}
				<h4>{t.predictions}</h4>
				{#each predictions as { id: question, ask, choices } (question)}
					{const { html, because } = $derived(printedAnswer(choices))}
					<div>{@html ask}</div>
					<ul>
						<li>
							{@html html}{#if because}<span>{@html because}</span>{/if}
						</li>
					</ul>
				{/each}
			{/if}
			{#if step.wrongs.length > 0}
				<h4>{t.mistakes}</h4>
				{#each step.wrongs as { attempt, says }, i (i)}
					<pre>{linesOf(attempt.actions).join('\n')}</pre>
					<p>{t.says(says)}</p>
				{/each}
			{/if}
		</div>
	{/if}
{:catch}
	<p>{t.failed}</p>
{/await}

<style>
	.notes {
		display: grid;
		gap: 0.5rem;
		max-width: 48rem;
	}

	h4 {
		margin: 0.25rem 0 0;
		font-size: 0.8125rem;
		font-weight: 600;
	}

	ul {
		display: grid;
		gap: 0.25rem;
		padding-left: 1.125rem;
		list-style: disc;
	}

	pre {
		padding: 0.625rem 0.75rem;
		border-radius: 6px;
		background: var(--sunk);
		font-size: 0.78125rem;
		white-space: pre-wrap;
		overflow-wrap: anywhere;
	}

	span {
		display: block;
	}

	span,
	p {
		color: var(--ink-2);
	}
</style>
