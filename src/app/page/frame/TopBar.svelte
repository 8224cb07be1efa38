<!-- @component The top bar: logo, page title, search, share, language and the main menu. -->
<script lang="ts">
	import { inLanguage } from '../../../core/locale/languages.ts';
	import { SITE_LANGUAGES } from '../../routing/site-languages.ts';
	import { nameOf } from '../../../core/locale/language-tags.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import Logo from '../../ui/icons/Logo.svelte';
	import { openSearch } from '../../course/search/open-search.ts';
	import WithSession from '../../simulation/session/WithSession.svelte';
	import Share from '../share/Share.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { isTeachersPage } from '../../state/visit.svelte.ts';
	import { classOf } from '../../storage/progress/learner.ts';
	import Popover from '../../ui/widgets/Popover.svelte';
	import { MENUS } from './lazy.ts';

	const app = useApp();
	const { settings, router, course, lessonNav, sandboxes, visit, workspace } = app;
	let t = $derived(settings.t.top);
	let phone = $derived(settings.touch);
	let titleOpen = $state(false);
	let menuOpen = $state(false);
	let file: HTMLInputElement;

	let chapter = $derived(course.lessons.find(({ id }) => id === lessonNav.lesson?.id)?.chapter);
	let title = $derived.by(() => {
		const { page } = router.route;
		if (page === 'home') return settings.t.home.title;
		if (page === 'contents' || page === 'article' || page === 'class' || page === 'drill') return t[page];
		if (page === 'cheat-sheet') return t.cheatSheet;
		return page === 'start' || page === 'sandbox' ? t.sandbox : (lessonNav.lesson?.title ?? '');
	});
	let titleLanguage = $derived(router.route.page === 'lesson' ? lessonNav.lesson?.language : undefined);
	/** The maximum number of language buttons in the top bar. With more languages, the selector moves into the menu. */
	const MAX_LANGUAGE_BUTTONS = 2;
	let others = $derived(SITE_LANGUAGES.filter((language) => language !== settings.lessonLanguage));
	/** True while somebody other than the current learner has yet to enter a name. The menu would open files as that learner. */
	let isStranger = $derived(visit.answer === 'no' && !visit.isConfirmed);
	let isTeaching = $derived(isTeachersPage(router.route) || lessonNav.helpRequest !== undefined);
	let learner = $derived(classOf(course.learner) && !isStranger && !isTeaching ? course.learner : undefined);
	let hasLanguages = $derived((isStranger || !(phone || workspace.isQuiet)) && others.length <= MAX_LANGUAGE_BUTTONS);

	function openChosen(event: Event & { currentTarget: HTMLInputElement }): void {
		const chosen = event.currentTarget.files?.[0];
		event.currentTarget.value = '';
		if (chosen) void MENUS.request().then(({ openFile }) => openFile(app, chosen));
	}
</script>

<header>
	<a class="mark" href="#/" aria-label="Swarmlab, {settings.t.home.title}">
		<Logo size={24} />{#if !phone}<span>swarmlab</span>{/if}
	</a>
	{#if phone}
		<strong class="phone-title" lang={titleLanguage}>{title}</strong>
	{:else if router.route.page !== 'home'}
		<span class="rule" aria-hidden="true"></span>
		<Popover bind:open={titleOpen} label={t.contents} lazy={MENUS} closesOnChoice>
			{#snippet trigger(opens)}
				<button class="title" {@attach opens}>
					{#if router.route.page === 'lesson' && chapter && !learner && settings.layout !== 'sheet'}
						<span class="chapter">{inLanguage(chapter, settings.lessonLanguage)}</span><span
							class="slash"
							aria-hidden="true"
						>
							/
						</span>
					{/if}
					<strong lang={titleLanguage}>{title}</strong>
					<Icon name="chevron-down" size={14} />
				</button>
			{/snippet}
			<button class="row" role="menuitem" onclick={() => app.go({ page: 'contents' })}>
				<Icon name="list" />{t.contents}
			</button>
			<button class="row" role="menuitem" onclick={() => app.go({ page: sandboxes.session ? 'sandbox' : 'start' })}>
				<Icon name="sandbox" />{t.sandbox}
			</button>
			<hr />
			{#if MENUS.loaded}<MENUS.loaded.LessonRows role="menuitem" />{/if}
		</Popover>
	{/if}
	<div class="tools">
		{#if workspace.askForHelp && !phone && settings.layout !== 'sheet'}
			{const { text, detail, run } = $derived(workspace.askForHelp)}
			<button class="button ghost" title={detail} onclick={run}><Icon name="flag" />{text}</button>
		{/if}
		{#if learner}
			{const label = $derived(settings.t.learner.current(learner.name))}
			<a id="learner" class={['button ghost', { phone }]} href="#/class/learners" title={label} aria-label={label}>
				<Icon name="person" /><bdi>{learner.name}</bdi>
			</a>
		{/if}
		{#if !workspace.isQuiet}<button
				class={phone ? 'icon-button' : 'button ghost'}
				aria-label={settings.t.search.title}
				title={`${settings.t.search.title} (Alt+/)`}
				onclick={() => void openSearch(app)}
			>
				{#if phone}<Icon name="search" size={20} />{:else}{t.search}{/if}
			</button>{/if}
		<WithSession session={app.session}>{#snippet children(session)}<Share {session} />{/snippet}</WithSession>
		{#if hasLanguages}
			<!-- Keyed by index, so that the button keeps the focus when the language changes. -->
			{#each others as language, i (i)}
				<button class="button ghost" lang={language} title={t.language} onclick={() => void app.setLanguage(language)}>
					{nameOf(language)}
				</button>
			{/each}
		{/if}
		{#if !isStranger || isTeaching}
			<Popover bind:open={menuOpen} label={t.more} align="end" role="dialog" lazy={MENUS} closesOnChoice>
				{#snippet trigger(opens)}
					{#if phone}
						<button class="icon-button" aria-label={t.more} data-menu {@attach opens}>
							<Icon name="menu" size={20} />
						</button>
					{:else}
						<button class="button ghost menu" data-menu {@attach opens}>
							{t.more}<Icon name="chevron-down" size={14} />
						</button>
					{/if}
				{/snippet}
				{#if MENUS.loaded}<MENUS.loaded.PageMenu hasLanguage={!hasLanguages} onopen={() => file.click()} />{/if}
			</Popover>
		{/if}
	</div>
	<input
		bind:this={file}
		type="file"
		accept="application/json,.json"
		class="visually-hidden"
		tabindex="-1"
		aria-label={t.open}
		onchange={openChosen}
	/>
</header>

<style>
	header {
		flex: none;
		position: relative;
		z-index: 20;
		display: flex;
		align-items: center;
		gap: 0.25rem;
		height: 48px;
		padding: 0 0.75rem 0 1rem;
		border-bottom: 1px solid var(--line);
		background: var(--panel);
	}

	/* On a phone, the terminal needs the bar's height while the on-screen keyboard is up. */
	:global([data-keyboard]) header:has(~ :global(main [data-front='terminal'] .input textarea:focus)) {
		display: none;
	}

	/* The tools never shrink. In a narrow window, only the title does. */
	.tools {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.25rem;
		margin-left: auto;
	}

	.mark {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.5625rem;
		min-width: var(--hit);
		min-height: var(--hit);
		font: 600 1rem/1 var(--mono);
		letter-spacing: -0.035em;
		text-decoration: none;
	}

	.rule {
		width: 1px;
		height: 1.5rem;
		margin: 0 0.5rem 0 0.75rem;
		background: var(--line);
	}

	.title {
		display: flex;
		max-width: 100%;
		align-items: center;
		gap: 0.5rem;
		min-width: 0;
		min-height: var(--hit);
		padding: 0 0.5rem;
		border-radius: 6px;
	}

	.title:hover,
	.title:global([aria-expanded='true']) {
		background: var(--hover);
	}

	.title strong {
		overflow: hidden;
		font-weight: 600;
		text-overflow: ellipsis;
		white-space: nowrap;
	}

	.chapter {
		color: var(--ink-2);
		white-space: nowrap;
	}

	.slash {
		color: var(--line-2);
	}

	#learner {
		gap: 0.25rem;
		font-weight: 600;
	}

	#learner.phone {
		padding-inline: 0.25rem;
	}

	#learner bdi {
		max-width: clamp(4rem, 11vw, 9rem);
		overflow: hidden;
		text-overflow: ellipsis;
		white-space: nowrap;
	}

	.menu {
		gap: 0.25rem;
		padding-right: 0.5rem;
	}

	.phone-title {
		flex: 1;
		min-width: 0;
		overflow: hidden;
		padding-left: 0.5rem;
		font-size: 0.9375rem;
		font-weight: 600;
		text-overflow: ellipsis;
		white-space: nowrap;
	}
</style>
