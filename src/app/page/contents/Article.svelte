<!-- @component An article's page, for reading along. It lists the article's sections with our steps and their progress. -->
<script lang="ts">
	import { overview } from '../../catalog/overview.ts';
	import Cell from '../../course/lesson/navigation/StepCell.svelte';
	import { writeRoute } from '../../routing/route.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { ARTICLE_TEXTS, languageOfName, sectionsOf } from './article.ts';

	let { route }: { route: { chapter: string; section?: string } } = $props();
	const { settings, course, saving, lessons } = useApp();
	let t = $derived(ARTICLE_TEXTS[settings.language]);
	let saved = $derived(saving.allProgress.all());
	let entries = $derived(course.entries.filter(({ chapter }) => chapter?.id === route.chapter));
	let [chapter] = $derived(overview(entries, settings.lessonLanguage, (id) => saved[id], undefined));
	let sections = $derived(sectionsOf(entries, settings.lessonLanguage, (id) => saved[id]));

	/** Scrolls to the section that the address names. */
	function reveal(heading: HTMLElement): void {
		heading.scrollIntoView({ block: 'center' });
		heading.focus({ preventScroll: true });
	}
</script>

<main>
	{#if chapter?.source}
		{const { title, summary, rows } = $derived(chapter)}
		{const source = $derived(chapter.source)}
		{const next = $derived(rows.find(({ state }) => state !== 'done'))}
		{const done = $derived(rows.filter(({ state }) => state === 'done').length)}
		{const minutes = $derived(rows.reduce((sum, row) => sum + row.minutes, 0))}
		<header>
			<h1>{title}</h1>
			<p><cite lang={languageOfName(source.name)}>{source.name}</cite></p>
			<p>
				{summary}
				{t.basedOn(source.title)}
				{#if source.url}<a href={source.url} target="_blank" rel="noreferrer">{t.original}</a>{/if}
			</p>
			<p class="start">
				{#if next?.state === 'begun'}
					<button class="button primary" onclick={() => lessons.resume(next.id)}>
						{t.resume(next.title)}<Icon name="chevron-right" />
					</button>
				{:else if next}
					<a class="button primary" href={writeRoute({ page: 'lesson', lesson: next.id, step: '' })}>
						{t.begin(next.title)}<Icon name="chevron-right" />
					</a>
				{/if}
				{done > 0 ? settings.t.home.done(done, rows.length) : settings.t.home.size(rows.length, minutes)}
			</p>
		</header>
		<p class="columns" aria-hidden="true"><span>{t.sections}</span><span>{t.steps}</span></p>
		{#each sections as { id, title, steps } (id)}
			{const isNamed = $derived(id === route.section)}
			<section class={{ named: isNamed }} data-section={id}>
				<h2 tabindex="-1" {@attach isNamed && reveal}>{title ?? t.beyond}</h2>
				<ol>
					{#each steps as step, i (`${step.lesson}/${step.id}`)}
						<li>
							{#if step.lesson !== steps[i - 1]?.lesson && rows.length > 1}<small>{step.lessonTitle}</small>{/if}
							<a href={writeRoute({ page: 'lesson', lesson: step.lesson, step: step.id })}>
								<Cell state={step.state} />
								<span>
									{step.title}<span class="visually-hidden">, {settings.t.step.state[step.state]}</span>
									{#if step.isAddition && title}<em>{settings.t.step.addition}</em>{/if}
								</span>
							</a>
						</li>
					{/each}
				</ol>
			</section>
		{/each}
	{:else}
		<header><h1>{t.missing}</h1></header>
	{/if}
	<p class="all"><a href="#/contents">{settings.t.home.all}</a></p>
</main>

<style>
	main {
		position: relative;
		flex: 1;
		min-height: 0;
		overflow: auto;
		padding: 1.75rem max(1.25rem, 50% - 25rem) 3rem;
		color: var(--ink-2);
		font-size: 0.9375rem;
	}

	header {
		display: grid;
		gap: 0.375rem;
		line-height: 1.55;
	}

	h1,
	h2,
	cite {
		color: var(--ink);
		font-weight: 650;
	}

	h1 {
		font-size: 1.75rem;
		line-height: 1.25;
		letter-spacing: -0.02em;
	}

	cite {
		font-size: 1.0625rem;
		font-style: normal;
		font-weight: 500;
	}

	header a:not(.button),
	.all a {
		color: var(--ink);
		text-decoration: underline;
	}

	.start {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem 1rem;
		margin-block: 0.625rem 1.5rem;
	}

	.start .button {
		white-space: normal;
	}

	.columns,
	section {
		display: grid;
		grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
		column-gap: 1.5rem;
		padding: 0.5rem 0.75rem;
		border-bottom: 1px solid var(--line);
	}

	.columns,
	small,
	em {
		font-size: 0.8125rem;
	}

	.named {
		background: var(--honey-soft);
		box-shadow: inset 4px 0 0 var(--honey);
	}

	h2 {
		padding-block: 0.25rem;
		outline: none;
		font-size: inherit;
	}

	small {
		display: block;
		padding-top: 0.375rem;
	}

	li a {
		display: grid;
		grid-template-columns: auto 1fr;
		align-items: center;
		gap: 0.5rem;
		min-height: var(--hit);
		margin-inline: -0.375rem;
		padding-inline: 0.375rem;
		border-radius: 6px;
		color: var(--ink);
		text-decoration: none;
	}

	li a:hover {
		background: var(--hover);
	}

	em {
		margin-left: 0.25rem;
		padding: 0 0.375rem;
		border: 1px solid var(--line-2);
		border-radius: 3px;
		color: var(--ink-2);
		font-style: normal;
		white-space: nowrap;
	}

	.all {
		margin-top: 1.25rem;
	}

	@media (max-width: 639.98px) {
		section {
			display: block;
		}

		.columns {
			display: none;
		}
	}
</style>
