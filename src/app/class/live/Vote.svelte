<!-- @component The projector's open poll on a learner's page. Its choices have the same letters as on the wall. -->
<script lang="ts">
	import { voteKey, type Poll } from '../../../classroom/live-protocol.ts';
	import { answerKey } from '../../../classroom/progress/progress.ts';
	import { questionsIn, type Lesson } from '../../../core/lesson/lesson-types.ts';
	import { shownOrder } from '../../../core/lesson/questions/shown-order.ts';
	import type { LiveTexts } from '../../../languages/en/class/live.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { LiveLearner } from './live-learner.svelte.ts';
	import PollQuestion from './PollQuestion.svelte';

	let { learner, poll, t }: { learner: LiveLearner; poll: Poll; t: LiveTexts['vote'] } = $props();
	const { course, settings } = useApp();
	let id = $derived(poll.lesson);
	let lesson = $state.raw<Lesson>();
	let step = $derived(lesson?.id === id ? lesson.steps.find((one) => one.id === poll.step) : undefined);
	let question = $derived(step && questionsIn(step).find((one) => one.id === poll.question));
	let chosen = $derived(learner.votes[voteKey(poll)]);

	$effect(() => {
		// Each new status tries again, in case the lesson couldn't be loaded while the class was down.
		void learner.news;
		if (lesson?.id !== id || lesson.language !== settings.lessonLanguage)
			void course.loadAsWritten(id, settings.lessonLanguage).then(
				(loaded) => (lesson = loaded),
				() => {}
			);
	});
</script>

{#if lesson && step && question}
	<div id="vote" class="note current" role="group" aria-labelledby="vote-question">
		<Icon name="question" size={18} />
		<p id="vote-question">
			<strong>{poll.round === 1 ? t.first : t.second}</strong>
			<span lang={lesson.language}><PollQuestion {step} {question} /></span>
		</p>
		<div class="choices">
			{#each shownOrder(question, lesson, answerKey(step, question)) as index, i (index)}
				<button
					class={['button small', { primary: chosen === index }]}
					aria-pressed={chosen === index}
					onclick={() => learner.vote(poll, index)}
				>
					{#if chosen === index}<Icon name="check" size={14} />{:else}<b>{String.fromCharCode(65 + i)}</b>{/if}
					<span lang={lesson.language}>{@html question.choices[index]!.html}</span>
				</button>
			{/each}
		</div>
	</div>
{/if}

<style>
	.choices {
		display: flex;
		flex-basis: 100%;
		flex-wrap: wrap;
		gap: 0.375rem;
	}

	button {
		height: auto;
		min-height: var(--hit);
		text-align: left;
		white-space: normal;
	}

	/* A link in a question would lead away from the vote. */
	#vote :global(:is(a, p button, span button)) {
		pointer-events: none;
	}
</style>
