<!--
	@component Asks the learner to predict a result with one click, and later shows the answer, their guess and the
	reason in its place. Predictions aren't scored.
-->
<script lang="ts">
	import { tiePunctuation } from '../../../../common/tie-punctuation.ts';
	import { tick, untrack } from 'svelte';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { isResultRevealed, savePrediction, verdictOf } from '../../../state/step-activity.ts';
	import Options from './Options.svelte';
	import DoneLine from '../done/DoneLine.svelte';
	import { whenRead } from '../done/when-read.ts';
	import { speech } from '../../../ui/dom/speech.svelte.ts';
	import { showAnswer } from '../scrolling.ts';
	import type { BlockProps } from '../blocks.ts';
	import { answerKey } from '../../../../classroom/progress/progress.ts';
	import { judge } from '../../../../core/lesson/questions/judge.ts';
	import { shownOrder } from '../../../../core/lesson/questions/shown-order.ts';
	import { sideIndexOf } from '../../../../core/view/sides.ts';
	import { letterOf } from '../../../../core/view/text/networks.ts';
	import { useLessonText } from '../lesson-text.ts';

	let { session, step, block, onopen }: BlockProps<'predict'> = $props();
	const ownText = useLessonText();
	const { settings, lessonNav } = useApp();
	let { ask, point } = $derived(block);
	/** The sides of a split have the same letters as in the diagrams. */
	let choices = $derived(
		block.choices.map((choice, i) => {
			const own = point?.at === 'side' ? point.targets[i]! : [];
			if (own.length === 0) return choice;
			const side = sideIndexOf(
				own,
				point!.targets,
				session.machines.map(({ name }) => name)
			);
			return { ...choice, html: settings.t.predict.side(letterOf(side)) + choice.html };
		})
	);
	let key = $derived(answerKey(step, block));
	let order = $derived(shownOrder(block, session.initial?.lesson, key));
	let answer = $derived(session.notes.answers[key]);
	let isRevealed = $derived(answer === undefined && isResultRevealed(session, step, block));
	/** The actual outcome, or undefined until it's known. */
	let verdict = $derived(verdictOf(session, step, block));

	let t = $derived(settings.t.predict);
	let said = $derived(answer ? choices[answer.choice] : undefined);
	let judgement = $derived(verdict && judge({ ...block, choices }, answer?.choice ?? -1, verdict));
	let outcome = $derived(judgement?.outcome);
	let kind = $derived(said && judgement?.kind);
	/** The choices that all count, because the learner couldn't know which of them the simulation would draw. */
	let tied = $derived(block.point && verdict && verdict.came.length > 1 ? verdict.came : []);
	let title = $derived(said ? t.kept : t.question);
	let box: HTMLElement;

	/** Saves the answer. Moves focus to the answer's summary, because the focused button is removed. */
	async function saveAnswer(choice: number): Promise<void> {
		savePrediction(session, step, block, choice);
		await tick();
		box.querySelector<HTMLElement>('.kept')?.focus({ preventScroll: true });
	}

	let isRead = $state(false);
	let isShrunk = $derived(onopen !== undefined && (verdict !== undefined || session.phase !== 'live'));
	/** The last card that had run when the result arrived. New text doesn't scroll the result away until another has. */
	let judgedAfter = $state<number>();

	// True while an answered prediction awaits its outcome. By then, the question may have scrolled out of view.
	let isAwaited = false;
	$effect(() => {
		const isJudged = verdict !== undefined;
		if (isJudged && isAwaited)
			untrack(() => {
				judgedAfter = Math.max(lessonNav.guide.lastAction, ...lessonNav.guide.runs.keys());
				// The question has shrunk before if its command was undone.
				onopen?.();
				showAnswer(box);
				speech.react([...box.querySelectorAll('.asked, dt, dd, .remark')].map((one) => one.textContent).join('\n'));
			});
		isAwaited = !isJudged && answer !== undefined && session.phase === 'live';
	});
</script>

<div
	bind:this={box}
	data-done={verdict && (isRead || isShrunk) ? '' : undefined}
	data-fresh={judgedAfter !== undefined && lessonNav.guide.lastAction <= judgedAfter ? '' : undefined}
>
	{#if !answer && !isRevealed}
		<section class="ask" aria-label={t.before} data-question>
			<p class="head"><Icon name="flag" />{t.before}</p>
			<h2 {...ownText()}>{@html tiePunctuation(ask)}</h2>
			<Options text={ownText()} label={t.before} {choices} {order} pick={(choice) => void saveAnswer(choice)} />
			<p class="pass">
				{block.point ? t.orPoint : t.notScored}<button class="button ghost small" onclick={() => void saveAnswer(-1)}>
					{t.skip}
				</button>
			</p>
		</section>
	{:else}
		{#if isShrunk}<DoneLine icon="flag" html={ask} onopen={onopen!} />{/if}
		<section
			class={['kept', { right: kind === 'right' }]}
			hidden={isShrunk}
			tabindex="-1"
			aria-label={title}
			{@attach verdict && whenRead(() => (isRead = true))}
		>
			<p class="asked" {...ownText()}>{@html tiePunctuation(ask)}</p>
			{#if outcome ?? said}
				<dl>
					{#if outcome}
						<dt>{t.review.happened}</dt>
						<dd class="outcome" {...ownText()}>{@html tiePunctuation(outcome.html)}</dd>
					{/if}
					{#if said}
						<dt>{t.review.said}</dt>
						<dd class="guess">
							{#if said !== outcome}<span {...ownText()}>{@html tiePunctuation(said.html)}</span>{/if}
							{#if kind === 'right'}<span class="verdict"><Icon name="check" size={13} />{t.right}</span>{/if}
						</dd>
					{/if}
					{#if outcome?.because || tied.length > 0}
						<dt class="visually-hidden">{t.review.why}</dt>
						<dd class="why" {...ownText()}>
							{#if tied.length > 0}{@html tiePunctuation(
									t.tie(tied.map((index) => choices[index]!.html).join(t.or))
								)}{/if}
							{@html tiePunctuation(outcome?.because ?? '')}
						</dd>
					{/if}
				</dl>
			{:else}
				<p class="remark">{t.skipped}</p>
			{/if}
			{#if kind === 'other'}<p class="remark">{t.notJudged}</p>{/if}
		</section>
	{/if}
</div>

<style>
	.head {
		display: flex;
		align-items: center;
		gap: 0.625rem;
		font-size: 0.8125rem;
		font-weight: 600;
		color: var(--ink-2);
	}

	h2 {
		margin: 0.5rem 0 0.75rem;
		font-size: 1.0625rem;
		font-weight: 600;
		line-height: 1.4;
	}

	.pass {
		display: flex;
		align-items: center;
		justify-content: space-between;
		gap: 0.625rem;
		margin-top: 0.375rem;
		color: var(--ink-3);
		font-size: 0.78125rem;
	}

	.kept {
		padding-left: 0.75rem;
		border-left: 3px solid var(--honey);
		outline-offset: 4px;
		font-size: 0.875rem;
		line-height: 1.5;
	}

	.right {
		border-color: var(--ok);
	}

	.verdict {
		display: inline-flex;
		align-items: center;
		gap: 0.25rem;
		color: var(--ok-ink);
	}

	.asked {
		color: var(--ink-2);
	}

	dl {
		display: grid;
		grid-template-columns: auto minmax(0, 1fr);
		align-items: baseline;
		gap: 0.125rem 0.625rem;
		margin: 0.25rem 0 0;
	}

	dt {
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	dd {
		margin: 0;
	}

	.why,
	.remark {
		grid-column: 1 / -1;
		margin-top: 0.25rem;
	}

	.outcome {
		font-weight: 600;
	}
</style>
