<!--
	@component The root of an embedded lesson, sandbox or fire drill. The lesson text is shown beside the cluster, or
	below the diagram in narrow frames.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import { stayAboveKeyboard } from '../ui/dom/above-keyboard.ts';
	import { viewsFor } from '../cluster/views/lazy.ts';
	import { offerTerminals } from '../cluster/faults/offered-terminals.ts';
	import Icon from '../ui/icons/Icon.svelte';
	import Lesson from '../course/lesson/Lesson.svelte';
	import { LESSON_EXTRAS } from '../course/lesson/lazy.ts';
	import { WATCH } from '../course/watch/lazy.ts';
	import { followLearner } from '../page/frame/layouts/follow-learner.svelte.ts';
	import NarrowLayout from '../page/frame/layouts/NarrowLayout.svelte';
	import { DRILL_PAGE, KEYS_PANEL, KEYS_TEXTS } from '../page/frame/lazy.ts';
	import { shortcuts } from '../page/frame/shortcuts.ts';
	import Stopped from '../page/frame/Stopped.svelte';
	import StorageNotice from '../page/frame/StorageNotice.svelte';
	import { PUZZLE_PANE } from '../playground/lazy.ts';
	import { AUTOPLAY } from '../simulation/autoplay/lazy.ts';
	import { provideApp } from '../state/app-state.svelte.ts';
	import { SMALL_SCREEN } from '../panes/terminal/lazy.ts';
	import TerminalPane from '../panes/terminal/TerminalPane.svelte';
	import WithSession from '../simulation/session/WithSession.svelte';
	import Announcements from '../page/frame/Announcements.svelte';
	import { computeLayout, MIN_PUZZLE_HEIGHT, type Part } from './layout.ts';
	import Cluster from './Cluster.svelte';
	import type { EmbedState } from './embed-state.svelte.ts';
	import { enforceOptions, suspendWhileHidden } from './follow-host.svelte.ts';
	import { takesWorkAlong } from './full-page.ts';
	import Header from './Header.svelte';
	import AreaTabs from './AreaTabs.svelte';
	import Panel from './post/Panel.svelte';
	import TextColumn from './TextColumn.svelte';
	import { EMBED_TEXTS } from '../settings/embed-texts.ts';

	let { app, isSeen }: { app: EmbedState; isSeen: () => boolean } = $props();
	// svelte-ignore state_referenced_locally
	const { settings, notices, workspace, lessonNav } = app;
	untrack(() => {
		provideApp(app);
		offerTerminals(() => app.writableMachines);
		followLearner(app);
		enforceOptions(app);
		suspendWhileHidden(app, isSeen);
	});
	// svelte-ignore state_referenced_locally
	const onkey = shortcuts(app, () => app.writableMachines.length > 0, false);
	let t = $derived(EMBED_TEXTS[settings.language]);
	let { session, lesson, options } = $derived(app);
	let views = $derived(viewsFor(session, settings.language));
	let hasText = $derived(lesson !== undefined || session?.puzzle !== undefined);
	let isDrill = $derived(app.router.route.page === 'drill');
	let width = $state(innerWidth);
	let height = $state(innerHeight);
	let { isNarrow, parts, shown, hasTimeBar } = $derived(computeLayout({ width, height }, options, workspace));

	let hasChoice = $derived(!isDrill && !lessonNav.watch && parts.length > 1 && shown !== 'both');
	/** True if a time bar or the narrow layout's explanation line has "Skip the wait" and "Back to now". */
	let hasTimeButtons = $derived(isNarrow ? shown !== 'terminal' || (hasTimeBar && !hasText) : hasTimeBar);

	let hasSmallTerminal = $derived(
		app.range.first === app.range.last && height >= MIN_PUZZLE_HEIGHT && !options.readonly
	);
	let column = $state<{ giveWay: () => void }>();
	function choose(part: Part): void {
		column?.giveWay();
		if (!hasText) workspace.area = part;
		else {
			// Keep the lesson as the active area, so that its text stays visible if the frame becomes narrow.
			workspace.showLesson();
			workspace.companion = part;
		}
	}

	// Preload the lazy modules that the reader is likely to need next.
	$effect(() => {
		if (session?.phase !== 'live') return;
		if (lesson) for (const part of [LESSON_EXTRAS, AUTOPLAY]) part.request().catch(() => {});
		if (settings.touch) SMALL_SCREEN.request().catch(() => {});
	});

	$effect(() => {
		document.title = `${app.title} · Swarmlab`;
	});

	$effect(stayAboveKeyboard);

	/** Opens links in a new tab, because the frame has no address bar or Back button. */
	function follow(event: MouseEvent): void {
		const link = (event.target as Element).closest('a');
		if (link) link.target = '_blank';
	}
</script>

<svelte:window onkeydown={onkey} bind:innerWidth={width} bind:innerHeight={height} />

{#snippet onward()}
	<a class="button next" href={app.fullPageUrl} target="_blank" title={t.fullPageWhat} {@attach takesWorkAlong(app)}>
		{t.fullPage}<Icon name="expand" size={14} />
	</a>
{/snippet}

{#snippet notes()}
	<StorageNotice />
	{#if notices.note}
		{const { tone, title, text, action } = $derived(notices.note)}
		<div class={['note', { bad: tone === 'bad' }]} role={action ? 'status' : 'alert'}>
			<p><strong>{title}</strong> {text}</p>
			{#if action}<button class="button small" onclick={action.run}>{action.text}</button>{/if}
			<button class="icon-button" aria-label={settings.t.recording.dismiss} onclick={() => notices.dismiss()}>
				<Icon name="cross" size={14} />
			</button>
		</div>
	{/if}
	<!--
		Only the frame that runs the cluster can restart it. In a post, the notice is inline so that it doesn't cover the
		Hide button.
	-->
	{#if !app.isGuest}<Stopped {app} isOver={!app.isPost} />
	{:else if session?.stopped}<div class="note bad" role="alert"><p>{t.stopped}</p></div>{/if}
{/snippet}

{#snippet lab()}
	<Header {app}>
		<WithSession {session}>
			{#snippet children(session)}
				{#if views && !hasTimeButtons}<views.SkipWait {session} />
					{#if session.facts.pastView && !session.facts.isCopy}
						<button class="button small" onclick={() => void session.time.toNow()}>
							{settings.t.timeMachine.toNow}
						</button>
					{/if}{/if}
			{/snippet}
		</WithSession>
		{#if hasChoice && isNarrow}
			<button
				class="icon-button"
				aria-label={settings.t.pane.diagram}
				title={settings.t.pane.diagram}
				aria-pressed={shown === 'diagram'}
				onclick={() => (workspace.area = shown !== 'diagram' ? 'diagram' : hasText ? 'lesson' : 'terminal')}
			>
				<Icon name="replicas" />
			</button>
		{:else if hasChoice && shown !== 'both'}<AreaTabs {parts} {shown} onchoose={choose} />{/if}
	</Header>
	{@render notes()}
	{#if isDrill}
		{const drill = $derived(DRILL_PAGE.current)}
		{#if drill}<drill.default />{/if}
	{:else if lessonNav.watch && WATCH.loaded}
		{const embed = $derived({ isReadOnly: options.readonly, isSeen: isSeen(), view: options.view })}
		<main>
			{#key lessonNav.watch}<WATCH.loaded.Watch {embed} />{/key}
		</main>
	{:else}
		<main class={{ puzzle: hasSmallTerminal && lesson }}>
			<WithSession {session}>
				{#snippet children(session)}
					{#snippet text()}
						{#if lesson}<Lesson {session} frame={{ ...app.range, isWatched: options.readonly, onward }} />
						{:else if PUZZLE_PANE.current}<PUZZLE_PANE.current.default {session} />{/if}
					{/snippet}
					{#if isNarrow}
						<NarrowLayout
							{session}
							{views}
							lesson={hasText ? text : undefined}
							areas={shown === 'terminal' ? [shown] : parts}
							panels={app.panels}
							onmachine={app.onmachine}
							{hasSmallTerminal}
							{hasTimeBar}
							canRewind={hasTimeBar && !options.readonly}
						>
							{#snippet terminal()}
								<TerminalPane {session} isEmbedded offered={app.offered} hasFiles={!options.readonly} />
							{/snippet}
						</NarrowLayout>
					{:else}
						{#if hasText}<TextColumn bind:this={column}>{@render text()}</TextColumn>{/if}
						<Cluster {app} {session} {views} {shown} {hasTimeBar} />
					{/if}
				{/snippet}
			</WithSession>
		</main>
	{/if}
{/snippet}

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<div class={['embed', { panel: app.isPost, readonly: options.readonly }]} onclick={follow}>
	<Announcements />
	{#if app.isPost}<Panel {app} {notes} />{:else}{@render lab()}{/if}
</div>

{#if workspace.keysOpen}
	{const keys = $derived(KEYS_PANEL.current)}
	{const words = $derived(KEYS_TEXTS[settings.language].current)}
	{#if keys && words}<keys.default t={words.keys} />{/if}
{/if}

<style>
	/* Let scrolling continue in the host page when the frame reaches its end. */
	:global(:root[data-embed]),
	:global(:root[data-embed] body) {
		overscroll-behavior: auto;
	}

	:global(:root[data-embed]) {
		background: none;
	}

	.embed {
		display: flex;
		flex-direction: column;
		height: 100%;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
		overflow: hidden;
	}

	/* The host page draws the panel's border. */
	.panel {
		border: 0;
		border-radius: 0;
	}

	.note {
		align-items: center;
		flex: none;
		padding-block: 0.375rem;
		border-radius: 0;
	}

	.note p {
		flex: 1;
	}

	main {
		--narrow-stage: min(41%, 19rem);
		display: flex;
		flex: 1;
		min-height: 0;
	}

	.puzzle {
		--narrow-stage: 32%;
	}

	main > :global(*) {
		min-width: 0;
	}

	/* Make the lesson more compact than on the full page. */
	main :global(.lesson .scroll) {
		padding: 0.75rem 0.875rem 1rem;
	}

	main :global(.lesson h1) {
		margin-bottom: 0.5rem;
		font-size: 1rem;
	}

	main :global(.lesson .prose) {
		font-size: 0.875rem;
		line-height: 1.55;
	}

	main :global([data-question] h2) {
		font-size: 0.9375rem;
	}

	/* Below a diagram, a question only fits with its short answers side by side. */
	main :global(.stage + .lower [data-answers]) {
		display: flex;
		flex-wrap: wrap;
		gap: 0.25rem;
	}

	main :global(.stage + .lower [data-answers] > *) {
		flex: auto;
	}

	main :global(.stage + .lower [data-question] h2) {
		font-size: 0.875rem;
	}

	main > :global(.text .lesson footer) {
		min-height: calc(2.875rem + 1px);
		padding: 0 0.375rem;
	}

	:global(:root:not([data-used])) main :global(:is(.focus, .scroll)) {
		overflow: hidden;
	}

	/* A story's stills and buttons need more than a frame's low strip. */
	.embed :global(.stage:has(.stepping)) {
		min-height: min(18.5rem, 85%);
	}

	.embed :global(.pane) {
		--tab-padding: 0.5625rem;
	}

	.readonly :global(:is(.pane .input, .pane .keys, .command .edit)) {
		display: none;
	}

	/* In short frames, hide the goals while a question is open, to make space for its answers. */
	@media (max-height: 459.98px) {
		main :global(.lesson:has([data-question]) .goals) {
			display: none;
		}
	}
</style>
