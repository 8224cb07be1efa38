<!-- @component A prediction or quiz, with the room's first answers in a live class. -->
<script lang="ts">
	import { answerKey } from '../../../classroom/progress/progress.ts';
	import { talliesOf } from '../../../classroom/table/answers.ts';
	import { printedAnswer } from '../../../core/lesson/questions/printed-answer.ts';
	import { shownOrder } from '../../../core/lesson/questions/shown-order.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import Card from './Card.svelte';
	import { useProjection } from './projection.svelte.ts';
	import type { SlideOf } from './slides.ts';

	let { slide, isRevealed }: { slide: SlideOf<'poll'>; isRevealed: boolean } = $props();
	const projection = useProjection();
	let { t } = $derived(projection);
	let { learners } = $derived(projection.feed);
	let { lesson, step, question } = $derived(slide);
	let key = $derived(answerKey(step, question));
	let tally = $derived(talliesOf(lesson, learners ?? []).find((one) => one.key === key));
	let answered = $derived(tally?.answered ?? 0);
</script>

<Card topic="{step.title} · {learners ? t.answered(answered, learners.length) : t.hands}">
	<h1 lang={lesson.language}>{@html question.ask}</h1>
	<ol>
		{#each shownOrder(question, lesson, key) as index, i (index)}
			{@const { html, right } = question.choices[index]!}
			{@const count = tally?.choices[index]!.names.length ?? 0}
			<li class:right={right && isRevealed}>
				<b>{String.fromCharCode(65 + i)}</b>
				<p>
					<span lang={lesson.language}>{@html html}</span>
					{#if right && isRevealed}<strong><Icon name="check" size={24} />{t.right}</strong>{/if}
				</p>
				{#if learners}
					<span class="bar" aria-hidden="true"
						><span style:width="{(100 * count) / Math.max(1, answered)}%"></span></span
					>
					<b class="count">{count}</b>
				{/if}
			</li>
		{/each}
	</ol>
	<p class="because" lang={lesson.language} role="status">
		{#if isRevealed}{@html printedAnswer(question.choices).because}{/if}
	</p>
</Card>

<style>
	h1 {
		--heading: 1.15em;
	}

	li {
		display: flex;
		align-items: center;
		gap: 0.6em;
		margin-top: 0.3em;
		padding: 0.25em 0.6em;
		border: 3px solid var(--line);
		border-radius: 8px;
	}

	li p {
		flex: 1;
	}

	.right {
		border-color: var(--ok);
		background: var(--ok-soft);
	}

	strong {
		display: inline-flex;
		align-items: center;
		gap: 0.2em;
		color: var(--ok-ink);
		font-size: 0.8em;
		white-space: nowrap;
	}

	.bar {
		width: 20%;
		height: 0.8em;
		border: 1px solid var(--outline);
	}

	.bar span {
		display: block;
		height: 100%;
		background: var(--d1);
	}

	.count {
		min-width: 3ch;
		text-align: right;
	}

	.because {
		min-height: 2.7em;
		font-size: max(1rem, 0.8em);
	}
</style>
