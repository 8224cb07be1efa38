<!--
	@component The summary below a finished lesson: what the learner has achieved, and the way on. The key points, a
	suggested incident and the wrong predictions are folded away below them.
-->
<script lang="ts">
	import { tiePunctuation } from '../../../../common/tie-punctuation.ts';
	import { untrack } from 'svelte';
	import { answerKey, UNCOUNTED } from '../../../../classroom/progress/progress.ts';
	import { checksOf, type Lesson, type Prediction, type Step } from '../../../../core/lesson/lesson-types.ts';
	import { expectedResult } from '../../../../core/lesson/questions/judge.ts';
	import type { PredictionResult } from '../../../../core/lesson/questions/prediction-result.ts';
	import { inLanguage } from '../../../../core/locale/languages.ts';
	import { isEmbedded } from '../../../routing/address.ts';
	import { PRACTICE_STEP, writeRoute } from '../../../routing/route.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { verdictOf } from '../../../state/step-activity.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { PRACTICE_TEXTS } from '../../../catalog/practice-texts.ts';
	import { incidentAfter } from '../../../catalog/course-route.ts';
	import { COURSE_TITLES, headOf } from '../../../catalog/site-index.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { componentOf } from '../blocks.ts';
	import { followingLesson } from '../navigation/following-lesson.ts';
	import Prose from '../Prose.svelte';
	import { bringIntoView } from '../scrolling.ts';
	import type { Announcer } from '../announcer.svelte.ts';
	import { closingBlocksOf, shownAfterGoals } from './closing-blocks.ts';
	import { missedPredictions } from './missed.ts';

	let { session, lesson, announcer }: { session: Session; lesson: Lesson; announcer: Announcer } = $props();
	const app = useApp();
	const { settings, saving, lessonNav } = app;
	let t = $derived(PRACTICE_TEXTS[settings.language]);
	/** The key points. The last step before a lesson's side trips can have its own. */
	let remember = $derived(
		[lessonNav.guide.step, lesson.steps.at(-1)!]
			.map(({ blocks }) => blocks.map((block) => (block.type === 'remember' ? block.html : '')).join(''))
			.find(Boolean)
	);
	let following = $derived.by(() => {
		if (isEmbedded || lessonNav.isPractice || !lessonNav.isSimulated) return undefined;
		const entry = app.course.entries.find(({ id }) => id === followingLesson(app)?.id);
		return entry && headOf(entry, settings.lessonLanguage);
	});
	let deeper = $derived.by(() => {
		if (isEmbedded || lessonNav.isPractice || !lessonNav.isSimulated) return undefined;
		const { entries } = app.course;
		const place = entries.find(({ id }) => id === lesson.id)?.deeper;
		const source = place && entries.find(({ chapter }) => chapter?.id === place.chapter)?.chapter!.source;
		const titles = place && source?.sections?.[place.section];
		if (!titles) return undefined;
		const { lessonLanguage } = settings;
		const section = inLanguage(titles, lessonLanguage);
		return { place, text: t.place(section, inLanguage(source.name ?? source.title, lessonLanguage)) };
	});
	let missed = $derived(
		missedPredictions(
			lessonNav.isPractice ? [lessonNav.guide.step] : lesson.steps,
			{ ...saving.progress?.answers, ...session.notes.answers },
			resultOf
		)
	);

	/** Steps that were played automatically have their expected outcome, unless the learner once ran something else. */
	function resultOf(step: Step, prediction: Prediction): PredictionResult | undefined {
		if (!session.notes.played[step.id]) return verdictOf(session, step, prediction);
		const isUncounted = saving.progress?.first?.[answerKey(step, prediction)] === UNCOUNTED;
		return isUncounted ? undefined : expectedResult(prediction);
	}

	let incident = $derived.by(() => {
		if (isEmbedded || !lessonNav.isSimulated) return undefined;
		return incidentAfter(lesson.id, COURSE_TITLES.current?.course ?? [], (id) => saving.allProgress.of(id));
	});

	let { step } = $derived(lessonNav.guide);
	let closingBlocks = $derived(closingBlocksOf(step));
	/** True if a closing text says what the learner has achieved. Otherwise, the key points do. */
	let hasClosing = $derived(closingBlocks.length > 0 && !lessonNav.isPractice);
	let isOwnSuccess = $derived(
		step.challenge && checksOf(step).length > 0 && lessonNav.guide.isOver && !session.notes.played[step.id]
	);
	/**
	 * True if scrolling to the summary would skip no unread content. Steps without goals are excluded, because they are
	 * complete as soon as they open.
	 */
	let isNext = $derived(
		step.challenge &&
			checksOf(step).length > 0 &&
			shownAfterGoals(step).length === closingBlocks.length &&
			!step.blocks.some(({ type }) => type === 'download')
	);

	function appear(section: HTMLElement): void {
		untrack(() => {
			if (checksOf(step).length > 0) announcer.complete('ending', section);
		});
	}

	function reveal({ currentTarget }: { currentTarget: HTMLDetailsElement }): void {
		if (currentTarget.open) bringIntoView(currentTarget);
	}

	let incidentId = $derived(incident?.entry.id);
	function scrollTo(section: HTMLElement): void {
		// Scroll again when the suggested incident loads, because it makes the section taller.
		void [incidentId, following];
		// Wait an extra frame, so that this runs after other new blocks have scrolled themselves into view.
		if (isNext) requestAnimationFrame(() => requestAnimationFrame(() => bringIntoView(section)));
	}
</script>

{#snippet points(html: string)}<div lang={lesson.language}><Prose {html} small /></div>{/snippet}

{#if isOwnSuccess || remember || incident || missed.length > 0}
	<section
		id="ending"
		class="block"
		data-next={isNext || !remember ? undefined : t.remember}
		{@attach appear}
		{@attach scrollTo}
	>
		{#if isOwnSuccess}<h2 class="success"><Icon name="check" size={18} />{t.success}</h2>{/if}
		{#each lessonNav.isPractice ? [] : closingBlocks as block, i (i)}
			{const BlockView = $derived(componentOf(block))}
			<div class="closing" lang={lesson.language}>
				{#if BlockView}<BlockView {session} {step} {block} id="ending/{i}" since={0} run={undefined} />{/if}
			</div>
		{/each}
		{#if remember && !hasClosing}
			<div>
				<h2>{t.remember}</h2>
				{@render points(remember)}
			</div>
		{/if}
		{#if following}<p class="following">{t.following(following.title, following.summary)}</p>{/if}
		{#if deeper}
			<p class="deeper">{t.deeper}<a href={writeRoute({ page: 'article', ...deeper.place })}>{deeper.text}</a></p>
		{/if}
		{#if remember && hasClosing}
			<details class="remember" ontoggle={reveal}>
				<summary>{t.keyPoints}</summary>
				{@render points(remember)}
			</details>
		{/if}
		{#if incident ?? missed.length > 0}
			<details class="more" ontoggle={reveal}>
				<summary>{t.more(missed.length > 0, incident !== undefined)}</summary>
				{#if incident}
					{const place = $derived(incident.isSolved ? PRACTICE_STEP : '')}
					<p class="incident">
						{place ? t.hasSolved : t.canSolve}
						<a href={writeRoute({ page: 'lesson', lesson: incident.entry.id, step: place })}>
							{headOf(incident.entry, settings.lessonLanguage).title}
						</a>
					</p>
				{/if}
				{#each missed as { key, step: { title }, ask, said, outcome } (key)}
					{const texts = $derived(settings.t.predict.review)}
					<div class="missed">
						<p lang={lesson.language}><small>{title}</small>{@html tiePunctuation(ask)}</p>
						<dl>
							<dt>{texts.happened}</dt>
							<dd lang={lesson.language}>{@html tiePunctuation(outcome.html)}</dd>
							<dt>{texts.said}</dt>
							<dd lang={lesson.language}>{@html tiePunctuation(said.html)}</dd>
							{#if outcome.because}
								<dt>{texts.why}</dt>
								<dd lang={lesson.language}>{@html tiePunctuation(outcome.because)}</dd>
							{/if}
						</dl>
					</div>
				{/each}
			</details>
		{/if}
	</section>
{/if}

<style>
	section {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.625rem;
		margin-top: 0.75rem;
		padding-top: 0.75rem;
		border-top: 1px solid var(--line);
		font-size: 0.84375rem;
		line-height: 1.55;
	}

	h2 {
		font-size: 0.9375rem;
		font-weight: 650;
	}

	.success {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		color: var(--ok-ink);
	}

	.following {
		padding: 0.5rem 0.75rem;
		border-radius: 6px;
		background: var(--honey-soft);
	}

	details + details {
		margin-top: -0.625rem;
	}

	summary {
		padding-block: calc((var(--hit) - 1lh) / 2);
		color: var(--ink-2);
		cursor: pointer;
	}

	a {
		font-weight: 600;
		text-decoration: underline;
		text-underline-offset: 3px;
	}

	.missed {
		margin-top: 0.625rem;
		padding-left: 0.625rem;
		border-left: 2px solid var(--line-2);
	}

	dl {
		display: grid;
		grid-template-columns: fit-content(5rem) minmax(0, 1fr);
		gap: 0.125rem 0.625rem;
		margin: 0.25rem 0 0;
	}

	dd {
		margin: 0;
	}

	small,
	dt {
		display: block;
		color: var(--ink-2);
		font-size: 0.8125rem;
	}
</style>
