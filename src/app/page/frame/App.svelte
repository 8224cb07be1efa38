<!--
	@component The root component. Shows the top bar and the current page. Lessons and sandboxes get the layout that fits
	the window.
-->
<script lang="ts">
	import { flushSync, type Component } from 'svelte';
	import { stayAboveKeyboard } from '../../ui/dom/above-keyboard.ts';
	import { deferredFlag, deferredValue } from '../../ui/dom/next-task.svelte.ts';
	import { viewsFor } from '../../cluster/views/lazy.ts';
	import { COURSE_TITLES } from '../../catalog/site-index.ts';
	import Lesson from '../../course/lesson/Lesson.svelte';
	import { PRINT } from '../../course/lesson/lazy.ts';
	import { WATCH } from '../../course/watch/lazy.ts';
	import { isDesktop } from '../../settings/layout.ts';
	import { provideApp, type AppState } from '../../state/app-state.svelte.ts';
	import { SMALL_SCREEN } from '../../panes/terminal/lazy.ts';
	import { PUZZLE_PANE } from '../../playground/lazy.ts';
	import WhatIfOffer from '../../playground/what-if/WhatIfOffer.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import WithSession from '../../simulation/session/WithSession.svelte';
	import Announcements from './Announcements.svelte';
	import DesktopLayout from './layouts/DesktopLayout.svelte';
	import { followLearner } from './layouts/follow-learner.svelte.ts';
	import NarrowLayout from './layouts/NarrowLayout.svelte';
	import SheetLayout from './layouts/SheetLayout.svelte';
	import NoticeBar from './NoticeBar.svelte';
	import {
		CHEAT_SHEET,
		CLASS_PAGES,
		COURSE_PAGES,
		DRILL_PAGE,
		ERROR_EXAMPLE,
		KEYS_PANEL,
		KEYS_TEXTS,
		MENUS,
		SANDBOX_START
	} from './lazy.ts';
	import { shortcuts } from './shortcuts.ts';
	import SkipLinks from './SkipLinks.svelte';
	import Stopped from './Stopped.svelte';
	import TopBar from './TopBar.svelte';
	import WhoIsThere from './WhoIsThere.svelte';

	let { app }: { app: AppState } = $props();
	// svelte-ignore state_referenced_locally
	provideApp(app);
	// svelte-ignore state_referenced_locally
	const { settings, workspace, router, lessonNav } = app;
	// svelte-ignore state_referenced_locally
	const onkey = shortcuts(app);
	let t = $derived(settings.t);
	let session = $derived(app.session);
	let hasLesson = $derived(router.route.page === 'lesson' && lessonNav.lesson !== undefined);
	let views = $derived(viewsFor(session, settings.language));
	let start = $derived(router.route.page === 'start' ? SANDBOX_START.current : undefined);
	// Rendering is spread over several tasks, in this order: top bar, terminal pane, lesson, diagrams, time bar.
	const belowBar = deferredFlag();
	// When the user navigates here from another page, the lesson renders immediately, because it receives the focus.
	const lessonText = deferredFlag(() => belowBar.isDue && (session !== undefined || router.route.page !== 'lesson'));
	const drawings = deferredFlag(() => views !== undefined);
	// After navigation from another page, the diagrams render one task later.
	const pageBefore = deferredValue(() => router.route.page);
	let drawnViews = $derived(drawings.isDue && pageBefore.current === router.route.page ? views : undefined);
	let desktop = $derived(isDesktop(settings.layout));
	let Layout = $derived(desktop ? DesktopLayout : settings.layout === 'sheet' ? SheetLayout : NarrowLayout);
	// svelte-ignore state_referenced_locally
	followLearner(app);

	function textOf({ puzzle, errorEntry }: Session): Component<{ session: Session }> | undefined {
		if (puzzle) return PUZZLE_PANE.current?.default;
		return errorEntry ? ERROR_EXAMPLE.current?.default : Lesson;
	}

	// Preload the modules that the learner is likely to need next.
	$effect(() => {
		if (views) void MENUS.current;
		if (views && !desktop) SMALL_SCREEN.request().catch(() => {});
	});

	$effect(() => {
		const { page } = router.route;
		const names = {
			lesson: lessonNav.lesson?.title ?? '',
			contents: t.top.contents,
			article: t.top.article,
			class: t.top.class,
			drill: t.top.drill,
			'cheat-sheet': t.top.cheatSheet
		};
		const here = names[page as keyof typeof names] ?? t.top.sandbox;
		document.title = page === 'home' ? `Swarmlab · ${t.contents.title}` : `${here} · Swarmlab`;
	});

	$effect(stayAboveKeyboard);

	/** True while printing. The print view contains the whole lesson, so it's only rendered on demand. */
	let printing = $state(matchMedia('print').matches);
	const print = (on: boolean) => () => flushSync(() => (printing = on));
	$effect(() => {
		const query = matchMedia('print');
		const follow = (): void => void (printing = query.matches);
		query.addEventListener('change', follow);
		return () => query.removeEventListener('change', follow);
	});
</script>

<svelte:window onkeydown={onkey} onbeforeprint={print(true)} onafterprint={print(false)} />

<SkipLinks {hasLesson} />

<div class={['page', { quiet: workspace.isQuiet, unprinted: hasLesson && views !== undefined }]}>
	<TopBar />
	{#if app.visit.isAsking && app.course.learner}<WhoIsThere learner={app.course.learner} />{/if}
	<Stopped {app} />
	<NoticeBar {hasLesson} />
	{#if router.route.page === 'home' || router.route.page === 'contents'}
		{const pages = $derived(COURSE_TITLES.current && COURSE_PAGES.current)}
		{#if pages && router.route.page === 'home'}<pages.Home />{:else if pages}<pages.Contents />{/if}
	{:else if router.route.page === 'article'}
		{const pages = $derived(COURSE_TITLES.current && COURSE_PAGES.current)}
		{#if pages}<pages.Article route={router.route} />{/if}
	{:else if router.route.page === 'class'}
		{const pages = $derived(COURSE_TITLES.current && CLASS_PAGES.current)}
		{#if pages}<pages.default link={router.route.link} />{/if}
	{:else if router.route.page === 'drill'}
		{const drill = $derived(DRILL_PAGE.current)}
		{#if drill}<drill.default />{/if}
	{:else if router.route.page === 'cheat-sheet'}
		{const sheet = $derived(CHEAT_SHEET.current)}
		{#if sheet}<sheet.default route={router.route} />{/if}
	{:else if hasLesson && lessonNav.watch && WATCH.loaded}
		<main>
			{#key lessonNav.watch}<WATCH.loaded.Watch />{/key}
		</main>
	{:else if start || (session && belowBar.isDue)}
		<main aria-busy={(!start && !lessonText.isDue) || undefined}>
			{#if !start && !hasLesson}<h1 class="visually-hidden">{t.top.sandbox}</h1>{/if}
			{#if start}
				<start.default />
			{:else}
				<WithSession {session}>
					{#snippet children(session)}
						{#snippet lesson()}
							{const Text = $derived(textOf(session))}
							{#if Text && lessonText.isDue}<Text {session} />{/if}
						{/snippet}
						<!--
							Orca jumps to any tab that gets selected, unless a plain container holds both it and the text being read.
							The ID keeps this one in the accessibility tree.
						-->
						<div id="panes" style:display="contents">
							<Layout {session} lesson={hasLesson || session.hasOwnText ? lesson : undefined} views={drawnViews} />
						</div>
						{#if router.route.page === 'sandbox'}<WhatIfOffer {session} />{/if}
					{/snippet}
				</WithSession>
			{/if}
		</main>
	{/if}
</div>

<WithSession {session}>
	{#snippet children(session)}
		{#if printing && lessonNav.lesson && hasLesson && views}
			{const paper = $derived(PRINT.current)}
			{#if paper}<paper.PrintLesson lesson={lessonNav.lesson} {session} />{/if}
		{/if}
	{/snippet}
</WithSession>
{#if workspace.keysOpen}
	{const keys = $derived(KEYS_PANEL.current)}
	{const texts = $derived(KEYS_TEXTS[settings.language].current)}
	{#if keys && texts}<keys.default t={texts.keys} />{/if}
{/if}
{#if workspace.search}<workspace.search.Dialog typed={workspace.search.typed} />{/if}
<Announcements />

<style>
	.page {
		display: flex;
		flex-direction: column;
		height: 100%;
	}

	main {
		display: flex;
		flex: 1;
		min-height: 0;
	}

	/*
	 * In a puzzle, a control that `recedes` only shows while the area that `reveals` it is pointed at or has the focus. It
	 * keeps its place, and stays in the accessibility tree. Fingers can't hover, so touch screens always show it.
	 */
	@media (hover: hover) and (not (any-pointer: coarse)) {
		.quiet :global(.reveals:not(:hover, :focus-within) .recedes:not([aria-pressed='true'], [aria-expanded='true'])) {
			opacity: 0;
		}
	}

	/* At 400% zoom, fixed bars would fill the window, so let them scroll out of view with the page. */
	@media screen and (max-width: 639.98px) and (max-height: 399.98px), screen and (max-height: 259.98px) {
		:global(:root:not([data-keyboard])) .page {
			overflow-y: auto;
		}

		:global(:root:not([data-keyboard])) main {
			flex: none;
			height: 38rem;
		}
	}

	@media print {
		.unprinted {
			display: none;
		}
	}
</style>
