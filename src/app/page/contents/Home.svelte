<!--
	@component The start page, with one button for the course, the other ways in, and a tour of a swarm. Returning learners
	see their unfinished work or what comes next, and a practice suggestion.
-->
<script lang="ts">
	import { MediaQuery } from 'svelte/reactivity';
	import { inLanguage } from '../../../core/locale/languages.ts';
	import { hasFinishedCore } from '../../catalog/course-route.ts';
	import { liveClass } from '../../class/live/lazy.ts';
	import { room } from '../../class/live/room-activity.svelte.ts';
	import { overview } from '../../catalog/overview.ts';
	import { PRACTICE_TEXTS } from '../../catalog/practice-texts.ts';
	import { PRACTICE_STEP, writeRoute } from '../../routing/route.ts';
	import { ESSAYS, headOf } from '../../catalog/site-index.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { suggestLessons } from './suggestions.ts';
	import Demo from './demo/Demo.svelte';
	import { chooseReview } from './review.ts';
	import { stagesOf } from './stages.ts';
	import { storedWork } from './stored-work.ts';
	import WaysIn from './WaysIn.svelte';

	/** Maximum number of other unfinished lessons to list. */
	const MAX_OTHERS = 3;

	const app = useApp();
	const { settings, saving, lessons } = app;
	let t = $derived(settings.t.home);
	let last = $derived(lessons.last());
	let saved = $derived(saving.allProgress.all());
	let chapters = $derived(overview(app.course.entries, settings.lessonLanguage, (id) => saved[id], last));
	let isCoreFinished = $derived(hasFinishedCore(app.course.entries, (id) => saved[id]));
	let stages = $derived(stagesOf(chapters, settings.lessonLanguage, t.core, isCoreFinished));
	let works = $derived(storedWork(app.course.entries, saved, saving.worlds));
	let { next, step, isReturning, others, following } = $derived(
		suggestLessons(app.course.entries, stages, last, works, room.activity)
	);
	/** The lessons that everybody takes. */
	let main = $derived(stages.filter(({ optional }) => !optional).flatMap(({ rows }) => rows));
	let extent = $derived.by(() => {
		const done = main.filter(({ state }) => state === 'done').length;
		const minutes = main.reduce((sum, row) => sum + row.minutes, 0);
		return done > 0 ? t.done(done, main.length) : t.size(main.length, minutes);
	});
	let isJustAfterCore = $derived(
		isCoreFinished && app.course.entries.some(({ id, followsCore }) => followsCore && id === next?.id)
	);
	let practice = $derived(PRACTICE_TEXTS[settings.language]);
	/** The current time. It's refreshed when the tab's visibility changes, because a tab can stay open overnight. */
	let now = $state(Date.now());
	let review = $derived(chooseReview(app.course.entries, works, now));
	let classwork = $derived(app.course.assignment && app.views.classwork.current);
	const oneColumn = new MediaQuery('(max-width: 999.98px)');
	/** In a single column, newcomers see the tour first. Everybody else has work to continue, or a class to follow. */
	let isTourFirst = $derived(oneColumn.current && !isReturning && !app.course.assignment && !liveClass);
</script>

<svelte:document onvisibilitychange={() => (now = Date.now())} />

{#snippet tour()}<Demo lesson={isTourFirst ? next?.id : undefined} />{/snippet}

{#snippet contents()}
	<p class="more">
		{#if !isCoreFinished}{extent}{/if}<a class="jump" href="#/contents">{t.all}</a>
	</p>
{/snippet}

<main class={{ 'tour-first': isTourFirst }}>
	<header>
		<h1>{settings.t.contents.title}</h1>
		<p>{settings.t.contents.lead}</p>
	</header>

	{#if isTourFirst}<div>{@render tour()}</div>{/if}

	<div class="learn">
		{#if classwork}<classwork.HandIn />{/if}
		{#if next && isReturning}
			{const { id, title, cells } = $derived(next)}
			<section class="card current" aria-labelledby="home-go-on">
				<div>
					<p>
						{step !== undefined
							? settings.t.resume.goOn
							: isJustAfterCore
								? t.afterCore
								: settings.t.contents[next.difficulty ? 'nextIncident' : 'nextLesson']}
					</p>
					<h2 id="home-go-on">{step === undefined ? title : cells[step]!.title}</h2>
					{#if step !== undefined}
						{const entry = $derived(app.course.entries.find((one) => one.id === id))}
						{const where = $derived(settings.t.contents.where(title, step + 1, cells.length))}
						<p>{entry?.difficulty ? practice.incident : entry?.isProject ? practice.project(where) : where}</p>
					{:else}<p>{next.summary}</p>
					{/if}
				</div>
				{#if step !== undefined}
					<button class="button primary" onclick={() => lessons.resume(id)}>
						{settings.t.contents.resume}<Icon name="chevron-right" />
					</button>
				{:else}
					<a class="button primary" href="#/lesson/{id}">
						{settings.t.contents[next.difficulty ? 'start' : 'begin']}<Icon name="chevron-right" />
					</a>
				{/if}
				{#if others.length > 0}
					<p class="more">
						{practice.alsoOpen}
						{#each others.slice(0, MAX_OTHERS) as { id, title } (id)}<a class="jump" href="#/lesson/{id}">
								{title}
							</a>{/each}
					</p>
				{/if}
				{#if following}<p class="more">
						{practice.next}<a class="jump" href="#/lesson/{following.id}">{following.title}</a>
					</p>{/if}
				{@render contents()}
			</section>
		{:else if next}
			<section class="begin" aria-label={t.course}>
				<!-- On a phone, the button is in the tour, so that both fit on the first screen. -->
				{#if !isTourFirst}
					<a class="button primary" href="#/lesson/{next.id}">{t.begin}<Icon name="chevron-right" /></a>
				{/if}
				{@render contents()}
			</section>
		{:else if stages.length > 0}
			<section class="card current" aria-label={t.course}>
				<p>{stages[0]!.isCore ? t.finishedCore : t.finished}</p>
				{@render contents()}
			</section>
		{/if}
		{#if review && review.entry.id !== next?.id}
			{const { kind, steps, entry, topic, why } = $derived(review)}
			<section class="card" aria-labelledby="home-practice">
				<div>
					<p>{practice.title}</p>
					<h2 id="home-practice">
						{headOf(entry, settings.lessonLanguage).steps.find(({ id }) => id === steps[0])?.title}
					</h2>
					<p>
						{practice.what[kind](headOf(topic, settings.lessonLanguage).title, steps.length)}
						{why && practice.why[why]}
					</p>
				</div>
				<a
					class="button"
					href={writeRoute({ page: 'lesson', lesson: entry.id, step: kind === 'incident' ? '' : PRACTICE_STEP })}
				>
					{practice.start}<Icon name="chevron-right" />
				</a>
			</section>
		{/if}
		<WaysIn {stages} />
	</div>

	<div class="try">
		{#if !isTourFirst}{@render tour()}{/if}
		{#each ESSAYS ? inLanguage(ESSAYS, settings.lessonLanguage) : [] as { page, title, minutes } (page)}
			<p class="essay">{t.ratherRead}<a class="jump" href={page}>{title}</a>{t.essay(minutes)}</p>
		{/each}
		{#if app.course.learner}
			{const texts = $derived(settings.t.learner)}
			<a class="button ghost" href="#/class/learners">
				<Icon name="again" />{texts.as(app.course.learner.name, '')}
				{texts.switch}
			</a>
		{/if}
		<p class="only">{settings.t.contents[liveClass ? 'live' : 'only']}</p>
	</div>
</main>

<style>
	main {
		display: grid;
		grid-template: auto 1fr / minmax(22rem, 1fr) minmax(0, 1.75fr);
		align-content: start;
		gap: 1.25rem clamp(1.5rem, 3vw, 3rem);
		flex: 1;
		min-height: 0;
		overflow: auto;
		padding: 1.75rem max(2rem, 50% - 41rem) 2rem;
		color: var(--ink-2);
		font-size: 0.875rem;
	}

	.try {
		grid-area: 1 / 2 / span 2;
	}

	h1,
	h2 {
		color: var(--ink);
		font-weight: 650;
	}

	h1 {
		font-size: 1.5rem;
		line-height: 1.25;
		letter-spacing: -0.02em;
		text-wrap: balance;
		word-break: keep-all;
	}

	header p {
		max-width: 42rem;
		margin-top: 0.375rem;
		font-size: 0.9375rem;
	}

	.begin {
		display: grid;
		justify-items: start;
		gap: 0.625rem;
		margin-bottom: 2rem;
	}

	.begin .button {
		min-height: 3rem;
		padding-inline: 1.5rem 1.125rem;
		font-size: 1.0625rem;
	}

	.more a,
	.essay a {
		color: var(--ink);
		font-weight: 600;
	}

	.card {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		justify-content: space-between;
		gap: 0.75rem 1rem;
		margin-bottom: 1.25rem;
		padding: 1rem 1.25rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
	}

	.card.current {
		border-color: var(--outline);
		box-shadow: inset 4px 0 0 var(--honey);
	}

	.card > div {
		flex: 1 1 14rem;
	}

	.card h2 {
		margin: 0.125rem 0 0.25rem;
		font-size: 1.0625rem;
		line-height: 1.35;
	}

	.more {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem 0.875rem;
		width: 100%;
	}

	.only {
		margin-top: 1rem;
		font-size: 0.78125rem;
	}

	@media (max-width: 999.98px) {
		main {
			grid-template: none / minmax(0, 1fr);
			gap: 1.25rem;
			padding: 1.5rem max(1.25rem, 50% - 21rem) 2rem;
		}

		.try {
			grid-area: auto;
		}
	}

	@media (max-width: 479.98px) {
		/* The tour's diagram and buttons have to fit on a phone's first screen. */
		.tour-first {
			gap: 0.75rem;
			padding: 0.75rem 0.75rem 2rem;
		}

		.tour-first .begin {
			margin-bottom: 1rem;
		}

		.tour-first h1 {
			font-size: 1.125rem;
		}

		.tour-first header p {
			margin-top: 0.25rem;
			font-size: 0.875rem;
		}
	}
</style>
