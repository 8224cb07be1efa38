<!--
	@component The table of contents. It lists stages, chapters and lessons with their progress, and offers to resume the
	last lesson.
-->
<script lang="ts">
	import LearnerActions from '../../class/learner/LearnerActions.svelte';
	import { hasFinishedCore } from '../../catalog/course-route.ts';
	import { liveClass } from '../../class/live/lazy.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import Logo from '../../ui/icons/Logo.svelte';
	import Glossary from '../../course/lesson/glossary/Glossary.svelte';
	import Cell from '../../course/lesson/navigation/StepCell.svelte';
	import { deferredFlag } from '../../ui/dom/next-task.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { INCIDENT_TEXTS } from '../../catalog/incidents.ts';
	import { isReadyFor, overview, type LessonRow } from '../../catalog/overview.ts';
	import { loadGlossary } from '../../catalog/site-index.ts';
	import { room } from '../../class/live/room-activity.svelte.ts';
	import { suggestLessons } from './suggestions.ts';
	import { storedWork } from './stored-work.ts';
	import Credit from './Credit.svelte';
	import StageMark from './StageMark.svelte';
	import Surprise from './Surprise.svelte';
	import { isIncidentList, stagesOf, stageWith, type StageView } from './stages.ts';

	const { settings, workspace, course, saving, lessons, views } = useApp();
	let classwork = $derived(course.assignment && views.classwork.current);
	let t = $derived(settings.t.contents);
	let incidentTexts = $derived(INCIDENT_TEXTS[settings.language].current?.incident);
	let states = $derived(settings.t.step.state);
	let saved = $derived(saving.allProgress.all());
	let last = $derived(lessons.last());
	let chapters = $derived(overview(course.entries, settings.lessonLanguage, (id) => saved[id], last));
	let isCoreFinished = $derived(hasFinishedCore(course.entries, (id) => saved[id]));
	let stages = $derived(stagesOf(chapters, settings.lessonLanguage, settings.t.home.core, isCoreFinished));
	let works = $derived(storedWork(course.entries, saved, saving.worlds));
	let { next, step, isReturning } = $derived(suggestLessons(course.entries, stages, last, works, room.activity));
	let here = $derived(stageWith(stages, next));
	/** The incidents that are also listed after their lesson, because the learner has prepared for them. */
	let prepared = $derived(
		chapters.flatMap(({ rows }) => rows.filter((row) => row.isElective && row.preparation && !row.preparation.missing))
	);
	let isGlossaryOpen = $state(false);
	// Render the lesson list in a later task, because its hundreds of cells would delay keyboard input.
	const list = deferredFlag();

	// If the URL is `#/contents/<chapter>`, scroll to that chapter and focus its heading.
	$effect(() => {
		if (!list.isDue) return;
		const [, chapter = ''] = /^#\/contents\/([\w-]+)$/.exec(location.hash) ?? [];
		const heading = document.getElementById(`chapter-${chapter}`);
		heading?.closest('details')?.setAttribute('open', '');
		heading?.scrollIntoView();
		heading?.focus({ preventScroll: true });
	});

	/** Beside a core, a stage is folded until the learner takes one of its lessons. */
	const isOpen = (stage: StageView): boolean =>
		!stages[0]!.isCore ||
		stage === here ||
		stage.rows.some((row) => row.isElective && !row.difficulty && row.state !== 'new');
	const hrefOf = (lesson: string, step = ''): string => `#/lesson/${lesson}${step && `/${step}`}`;
</script>

{#snippet stageHead(stage: StageView)}
	{const isHere = $derived(stage === here)}
	<StageMark {stage} {isHere} />
	<h2 id="chapter-{stage.id}" tabindex="-1">
		{stage.title}
		{#if stage.chapters.length === 1}<code>Docker {stage.era}</code>{/if}
	</h2>
	{#if stage.optional}<span>{settings.t.home.optional}</span>{/if}
	{#if stage.isCore}<span>{settings.t.home.size(stage.rows.length, stage.minutes)}</span>{/if}
	{#if isHere}<strong>{settings.t.home.here}</strong>{/if}
{/snippet}

{#snippet chaptersOf(stage: StageView)}
	{#if stage.summary}<p class="about">{stage.summary}</p>{/if}
	{#each stage.chapters as chapter, i (chapter.id)}
		<section>
			{#if stage.chapters.length > 1}
				<!-- The first chapter's heading has no ID, because its links point to the stage's heading. -->
				<h3 id={i > 0 ? `chapter-${chapter.id}` : undefined} tabindex="-1">
					{chapter.title} <code>Docker {chapter.era}</code>
				</h3>
			{/if}
			{#if isIncidentList(chapter.rows)}
				<p class="surprise"><Surprise rows={chapter.rows} /></p>
				{#each new Set(chapter.rows.map(({ difficulty }) => difficulty!)) as level (level)}
					<svelte:element this={stage.chapters.length > 1 ? 'h4' : 'h3'} class="level">
						{incidentTexts?.difficulty(level) ?? level}
					</svelte:element>
					<ol>
						{#each chapter.rows.filter(({ difficulty }) => difficulty === level) as row (row.id)}
							{@render incident(row, 'by-difficulty')}
						{/each}
					</ol>
				{/each}
			{:else}
				<ol>
					{#each chapter.rows as row (row.id)}
						{#if row.difficulty}{@render incident(row, 'in-order')}{:else}{@render lesson(row)}{/if}
						{#each prepared.filter(({ preparation }) => preparation!.after === row.id) as offered (offered.id)}
							{@render incident(offered, 'indented')}
						{/each}
					{/each}
				</ol>
				<p class="surprise"><Surprise rows={chapter.rows} /></p>
			{/if}
			<Credit {chapter} />
		</section>
	{/each}
{/snippet}

{#snippet title(row: LessonRow)}
	<a class="title" href={hrefOf(row.id)} title={row.difficulty ? undefined : row.summary} lang={row.language}>
		{row.title}
	</a>
{/snippet}

{#snippet timeAndAction(row: LessonRow)}
	<span class="minutes">{settings.t.top.minutes(row.minutes)}</span>
	<span class="do">
		{#if row.state === 'begun'}
			<button onclick={() => lessons.resume(row.id)}>{t.resume}</button>
		{:else if row.state === 'done'}
			<button onclick={() => void lessons.startOver(row.id)}>{t.again}</button>
		{:else if row.id === next?.id}<a href={hrefOf(row.id)}>{t.start}</a>
		{/if}
	</span>
{/snippet}

{#snippet lesson(row: LessonRow)}
	<li class={{ here: row.id === next?.id }}>
		<span class="name">{@render title(row)}</span>
		<ol class="cells" aria-label={settings.t.step.progress}>
			{#each row.cells as cell, i (cell.id)}
				<li>
					<a href={hrefOf(row.id, cell.id)} title={cell.title} aria-label="{i + 1}. {cell.title}, {states[cell.state]}">
						<Cell state={cell.state} />
					</a>
				</li>
			{/each}
		</ol>
		{@render timeAndAction(row)}
	</li>
{/snippet}

{#snippet incident(row: LessonRow, place: 'by-difficulty' | 'in-order' | 'indented')}
	{const cell = $derived(row.cells[0]!.state)}
	<li class={['incident', { here: row.id === next?.id, indented: place === 'indented' }]}>
		<span class="name">
			<span class="state"><Cell state={cell} /></span>{@render title(row)}<span class="visually-hidden">
				, {states[cell]}
			</span>
		</span>
		<small class={['needs', { ready: isReadyFor(row) }]}>
			{#if isReadyFor(row)}{t.ready}
			{:else if row.isElective && row.state !== 'done'}
				{const missing = $derived(row.preparation?.missing)}
				{const sideTrip = $derived(row.preparation?.sideTrip)}
				{#if sideTrip}<a href={hrefOf(sideTrip.lesson, sideTrip.step)}>{t.sideTrip(missing!)}</a>
				{:else}{missing ? t.after(missing) : t.beyond}{/if}
			{/if}
		</small>
		{@render timeAndAction(row)}
		<p class="symptom">
			{#if place !== 'by-difficulty' && incidentTexts}{incidentTexts.difficulty(row.difficulty!)} ·{/if}
			<span lang={row.language}>{row.summary}</span>
		</p>
	</li>
{/snippet}

<main>
	<div class="side">
		<Logo size={60} />
		<h1>{t.title}</h1>
		<p class="lead">{t.lead}</p>
		{#if next && step !== undefined}
			{const { id, title, cells } = $derived(next)}
			<div class="card">
				<p>{settings.t.resume.goOn}</p>
				<strong>{cells[step]!.title}</strong>
				<p>{t.where(title, step + 1, cells.length)}</p>
				<button class="button primary" onclick={() => lessons.resume(id)}>
					{t.resume}<Icon name="chevron-right" />
				</button>
			</div>
		{:else if next}
			<div class="card">
				<p>{!isReturning ? t.first : next.difficulty ? t.nextIncident : t.nextLesson}</p>
				<strong>{next.title}</strong>
				<p>{next.summary}</p>
				<a class="button primary" href={hrefOf(next.id)}>
					{next.difficulty ? t.start : t.begin}<Icon name="chevron-right" />
				</a>
			</div>
		{/if}
		<ul class="ways">
			<li>
				<a class="way" href="#/sandbox"><Icon name="sandbox" />{t.sandbox}</a>
			</li>
			<li>
				<button class="way" aria-haspopup="dialog" onclick={() => (isGlossaryOpen = true)}>
					<Icon name="question" />{t.glossary}
				</button>
			</li>
			<li>
				<button class="way" aria-haspopup="dialog" onclick={() => (workspace.keysOpen = true)}>
					<Icon name="keyboard" />{settings.t.top.keys}
				</button>
			</li>
		</ul>
		<LearnerActions />
		<p class="only">{liveClass ? t.live : t.only}</p>
	</div>

	<div class="course">
		{#if classwork}<classwork.HandIn />{/if}
		<ul class="legend" aria-label={t.legend}>
			{#each ['done', 'assisted', 'skipped', 'here', 'todo', 'challenge'] as const as state (state)}
				<li><Cell {state} />{t.cells[state]}</li>
			{/each}
		</ul>
		{#each list.isDue ? stages : [] as stage (stage.id)}
			{#if stage.optional}
				<details class="stage" open={isOpen(stage)}>
					<summary>{@render stageHead(stage)}<Icon name="chevron-down" /></summary>
					{@render chaptersOf(stage)}
				</details>
			{:else}
				<div class="stage">
					<div class="head">{@render stageHead(stage)}</div>
					{@render chaptersOf(stage)}
				</div>
			{/if}
		{/each}
	</div>
</main>

{#if isGlossaryOpen}
	{#await loadGlossary(settings.lessonLanguage) then terms}
		<Glossary {terms} title={t.glossary} onclose={() => (isGlossaryOpen = false)} />
	{/await}
{/if}

<style>
	.surprise:has(:global(button)) {
		margin-top: 0.75rem;
	}

	main {
		display: grid;
		grid-template-columns: 24rem minmax(0, 1fr);
		flex: 1;
		min-height: 0;
	}

	.side {
		padding: 2.25rem 2rem;
		overflow: auto;
		border-right: 1px solid var(--line);
		background: var(--panel);
	}

	h1 {
		margin: 1.75rem 0 0.75rem;
		font-size: 1.75rem;
		font-weight: 650;
		line-height: 1.25;
		letter-spacing: -0.02em;
		text-wrap: balance;
		word-break: keep-all;
	}

	.lead {
		color: var(--ink-2);
		font-size: 0.9375rem;
		line-height: 1.55;
	}

	.card {
		display: grid;
		gap: 0.25rem;
		justify-items: start;
		margin: 1.5rem 0 1.25rem;
		padding: 1rem;
		border: 1px solid var(--outline);
		border-radius: 8px;
		box-shadow: inset 4px 0 0 var(--honey);
	}

	.card strong {
		font-size: 1.0625rem;
		font-weight: 650;
		line-height: 1.35;
	}

	.card p {
		color: var(--ink-2);
	}

	.card .button {
		margin-top: 0.625rem;
	}

	.way {
		display: inline-flex;
		align-items: center;
		gap: 0.625rem;
		min-height: var(--hit);
		padding: 0 0.5rem;
		border-radius: 6px;
		text-decoration: none;
	}

	.way:hover {
		background: var(--hover);
	}

	.only {
		margin-top: 1.25rem;
		color: var(--ink-2);
		font-size: 0.78125rem;
	}

	.course {
		padding: 2rem 3.25rem 3rem;
		overflow: auto;
	}

	.course > * {
		max-width: 60rem;
	}

	.legend {
		display: flex;
		flex-wrap: wrap;
		gap: 0.25rem 1.25rem;
		margin-bottom: 1rem;
		color: var(--ink-2);
	}

	.legend li {
		display: flex;
		align-items: center;
		gap: 0.375rem;
	}

	.head,
	summary {
		display: flex;
		align-items: center;
		gap: 0.75rem;
		margin-top: 1.75rem;
		padding-bottom: 0.5rem;
		border-bottom: 1px solid var(--line);
		color: var(--ink-2);
	}

	summary {
		cursor: pointer;
	}

	[open] > summary > :global(svg:last-child) {
		rotate: 180deg;
	}

	.head strong,
	summary strong {
		color: var(--honey-ink);
		font-weight: 600;
	}

	h2,
	h3,
	.level {
		scroll-margin-top: 1rem;
		color: var(--ink);
		font-size: 1.125rem;
		font-weight: 650;
	}

	h3,
	.level {
		margin: 1.25rem 0 0;
		font-size: 0.9375rem;
	}

	:is(h2, h3):focus-visible {
		outline: none;
	}

	.about {
		margin-top: 0.5rem;
		color: var(--ink-2);
	}

	code {
		white-space: nowrap;
		margin-left: 0.375rem;
		padding: 0.1875rem 0.5rem;
		border-radius: 3px;
		background: var(--sunk);
		color: var(--ink-2);
		font-size: 0.75rem;
		font-weight: 400;
	}

	section > ol {
		padding-top: 0.375rem;
	}

	section > ol > li {
		position: relative;
		display: grid;
		/* Use the same column widths in every row, so that the step cells line up. */
		grid-template-columns: minmax(12rem, 1fr) minmax(0, 18rem) 4.5rem 5rem;
		align-items: center;
		gap: 0.25rem 1rem;
		min-height: 2.125rem;
		margin: 0 -0.75rem;
		padding: 0 0.75rem;
		border-radius: 6px;
	}

	section > ol > li:hover {
		background: var(--hover);
	}

	.here {
		background: var(--honey-soft);
		box-shadow: inset 4px 0 0 var(--honey);
	}

	section > ol > .incident {
		align-items: baseline;
		row-gap: 0;
		padding-block: 0.125rem 0.5rem;
	}

	.name {
		display: flex;
		align-items: baseline;
	}

	.state {
		display: flex;
		flex: 0 0 1.625rem;
		align-self: start;
		margin-top: 0.5rem;
	}

	.symptom {
		grid-column: 1 / -1;
		padding-left: 1.625rem;
		color: var(--ink-2);
		text-wrap: pretty;
	}

	.indented :is(.name, .symptom) {
		margin-left: 1.25rem;
	}

	small {
		color: var(--ink-3);
		font-size: 0.8125rem;
	}

	small a {
		color: inherit;
		text-decoration: underline;
	}

	.ready {
		color: var(--honey-ink);
		font-weight: 600;
	}

	.title {
		padding: 0.3125rem 0;
		font-size: 0.9375rem;
		text-decoration: none;
	}

	.title:hover {
		text-decoration: underline;
	}

	.here .title,
	.here .do {
		font-weight: 650;
	}

	.cells {
		display: flex;
		flex-wrap: wrap;
	}

	.cells a {
		display: grid;
		place-items: center;
		width: 1.125rem;
		height: 1.75rem;
		border-radius: 4px;
	}

	.minutes {
		color: var(--ink-2);
		text-align: right;
	}

	.do {
		text-align: right;
	}

	.do :is(a, button) {
		display: inline-flex;
		align-items: center;
		text-decoration: none;
		min-height: 1.75rem;
		padding: 0 0.25rem;
		border-radius: 4px;
	}

	.do :is(a, button):hover {
		text-decoration: underline;
	}

	@media (max-width: 1199.98px) {
		main {
			grid-template-columns: 19rem minmax(0, 1fr);
		}

		.side {
			padding: 1.75rem 1.5rem;
		}

		.course {
			padding: 1.5rem 2rem 2.5rem;
		}

		section > ol > li {
			grid-template-columns: minmax(0, 1fr) 4.5rem 5rem;
		}

		.cells {
			order: 1;
			grid-column: 1 / -1;
			padding-bottom: 0.25rem;
		}

		.needs {
			order: 1;
			grid-column: 1 / -1;
			padding-left: 1.625rem;
		}

		.indented .needs {
			margin-left: 1.25rem;
		}
	}

	@media (max-width: 899.98px) {
		main {
			display: block;
			overflow: auto;
		}

		.side {
			border-right: 0;
			border-bottom: 1px solid var(--line);
		}

		.course {
			padding: 1.25rem 1.25rem 2.5rem;
			overflow: visible;
		}

		.way {
			min-height: 2.75rem;
		}
	}

	@media (max-width: 479.98px) {
		section > ol > li {
			grid-template-columns: minmax(0, 1fr) auto auto;
			gap: 0.125rem 0.75rem;
			padding-block: 0.375rem;
		}

		.cells a {
			width: 1.5rem;
			height: 2rem;
		}

		/* An incident's title and symptom get the whole width, and the rest shares the line below them. */
		.incident .name {
			grid-column: 1 / -1;
		}

		.incident .needs {
			grid-column: 1;
		}

		.incident :is(.minutes, .do) {
			order: 1;
		}
	}
</style>
