<!-- @component The start page: the first lesson, the courses or the sandbox; and for those who return, where they left off. -->
<script lang="ts">
	import { overview } from '../course/overview.ts';
	import Icon from '../icons/Icon.svelte';
	import Mark from '../icons/Mark.svelte';
	import { openSearch } from '../search/open-search.ts';
	import { useApp } from '../state/app-state.svelte.ts';
	import { choicesOf } from './choices.ts';

	const app = useApp();
	const { settings, saving, lessons } = app;
	let t = $derived(settings.t.home);
	let last = $derived(lessons.last());
	let kept = $derived(saving.allProgress.all());
	let choices = $derived(
		choicesOf(
			overview(app.course.entries, settings.language, (id) => kept[id], last),
			last
		)
	);
	let goOn = $derived(choices.goOn);
	let first = $derived(choices.first);
	let era = $derived(app.course.entries.find(({ id }) => id === first?.id)?.era);
	let sandbox = $derived(saving.worlds.of('')[0]);
</script>

<main>
	<header>
		<Mark size={52} />
		<div>
			<h1>{settings.t.contents.title}</h1>
			<p>{settings.t.contents.lead}</p>
		</div>
	</header>

	{#if goOn}
		<section class="card current" aria-labelledby="home-go-on">
			<div>
				<p>{goOn.resumed ? settings.t.resume.goOn : settings.t.contents.nextLesson}</p>
				<h2 id="home-go-on">{goOn.resumed ? goOn.title : goOn.in}</h2>
				{#if goOn.resumed}<p>{settings.t.contents.where(goOn.in, goOn.step, goOn.of)}</p>{/if}
			</div>
			{#if goOn.resumed}
				<button class="button primary" onclick={() => lessons.resume(goOn.lesson)}
					>{settings.t.contents.resume}<Icon name="chevron-right" /></button
				>
			{:else}
				<a class="button primary" href="#/lesson/{goOn.lesson}">{t.begin}<Icon name="chevron-right" /></a>
			{/if}
		</section>
	{/if}

	<div class="pair">
		{#if first && first.id !== goOn?.lesson}
			<section class="card" class:current={!goOn} aria-labelledby="home-first">
				<div>
					<p>{t.anew}</p>
					<h2 id="home-first">{first.title}</h2>
					<p>{first.summary}</p>
				</div>
				<p class="foot">
					<a class="button" class:primary={!goOn} href="#/lesson/{first.id}" aria-describedby="home-first"
						>{first.state === 'done' ? t.againFirst : t.begin}<Icon name="chevron-right" /></a
					>
					<small>{settings.t.top.minutes(first.minutes)}</small>
					<code>Docker {era}</code>
				</p>
			</section>
		{/if}
		<section class="card" aria-labelledby="home-sandbox">
			<div>
				<p>{t.sandboxFor}</p>
				<h2 id="home-sandbox">{t.sandbox}</h2>
				<p>{t.sandboxLead}</p>
			</div>
			<p class="foot">
				{#if sandbox}
					<button class="button" onclick={() => app.go({ page: 'sandbox', world: sandbox.id })}
						>{t.sandboxResume}<Icon name="chevron-right" /></button
					>
				{/if}
				<a class="button" class:ghost={sandbox} href="#/sandbox"
					>{t.sandboxOpen}{#if !sandbox}<Icon name="chevron-right" />{/if}</a
				>
			</p>
		</section>
	</div>

	<section aria-labelledby="home-courses" hidden={choices.courses.length === 0}>
		<h2 id="home-courses">{t.courses}</h2>
		<p>{t.coursesLead}</p>
		<ul class="courses">
			{#each choices.courses as course (course.id)}
				<li>
					<a href="#/contents/{course.id}">
						<strong>{course.title}</strong>
						<span>{course.summary}</span>
						<small
							>{course.done > 0 ? t.done(course.done, course.lessons) : t.size(course.lessons, course.minutes)}</small
						>
						<code>Docker {course.era}</code>
					</a>
				</li>
			{/each}
		</ul>
	</section>

	<p class="ways">
		<button class="button" onclick={() => void openSearch(app)}><Icon name="search" />{settings.t.search.field}</button>
		<a class="button ghost" href="#/contents"><Icon name="list" />{t.all}</a>
		{#if app.course.learner}
			{@const words = settings.t.learner}
			<a class="button ghost" href="#/class/learners"
				><Icon name="again" />{words.as(app.course.learner.name, '')} {words.switch}</a
			>
		{/if}
	</p>
	<p class="only">{settings.t.contents.only}</p>
</main>

<style>
	main {
		flex: 1;
		min-height: 0;
		overflow: auto;
		padding: 2.5rem max(2rem, 50% - 30rem) 2rem;
		color: var(--ink-2);
		font-size: 0.875rem;
	}

	header {
		display: flex;
		gap: 1.25rem;
		margin-bottom: 1.75rem;
	}

	h1,
	h2,
	strong {
		color: var(--ink);
		font-weight: 650;
	}

	h1 {
		font-size: 1.75rem;
		line-height: 1.25;
		letter-spacing: -0.02em;
		word-break: keep-all;
	}

	header p {
		max-width: 42rem;
		margin-top: 0.375rem;
		font-size: 0.9375rem;
	}

	h2 {
		font-size: 1.0625rem;
		line-height: 1.35;
	}

	.card {
		display: flex;
		flex-direction: column;
		justify-content: space-between;
		gap: 1rem;
		padding: 1.125rem 1.25rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
	}

	.card.current {
		border-color: var(--outline);
		box-shadow: inset 4px 0 0 var(--honey);
	}

	main > .card {
		flex-flow: row wrap;
		align-items: center;
		margin-bottom: 1rem;
	}

	.card h2 {
		margin: 0.125rem 0 0.25rem;
		font-size: 1.1875rem;
	}

	.pair {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
		gap: 1rem;
		margin-bottom: 1.75rem;
	}

	.foot,
	.ways {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem 0.875rem;
	}

	.courses {
		margin: 0.625rem 0 1.25rem;
		border-top: 1px solid var(--line);
	}

	.courses a {
		display: grid;
		grid-template-columns: 9.5rem minmax(0, 1fr) 8.5rem 9rem;
		align-items: baseline;
		gap: 0.125rem 1rem;
		padding: 0.5625rem 0.5rem;
		border-bottom: 1px solid var(--line);
		text-decoration: none;
	}

	.courses a:hover {
		background: var(--hover);
	}

	.courses a:hover strong {
		text-decoration: underline;
	}

	small,
	code {
		font-size: 0.75rem;
	}

	.only {
		margin-top: 1rem;
		font-size: 0.78125rem;
	}

	@media (max-width: 899.98px) {
		main {
			padding: 1.5rem 1.25rem 2rem;
		}

		.courses a {
			grid-template-columns: auto minmax(0, 1fr);
			padding-inline: 0;
		}

		.courses strong,
		.courses span {
			grid-column: 1 / -1;
		}
	}

	@media (max-width: 479.98px) {
		header {
			flex-direction: column;
			gap: 0.75rem;
		}
	}
</style>
