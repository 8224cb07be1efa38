<!-- @component Mark, where one is, what runs, and the things that belong to the whole page: sandbox, recordings, language, theme, keys. -->
<script lang="ts">
	import { markOfMachine } from '../../core/view/machine-mark.ts';
	import { ABOUT, LANGUAGES } from '../../languages/table.ts';
	import { headOf } from '../course/site-index.ts';
	import Icon from '../icons/Icon.svelte';
	import Mark from '../icons/Mark.svelte';
	import Popover from '../widgets/Popover.svelte';
	import { openSearch } from '../search/open-search.ts';
	import Segmented from '../widgets/Segmented.svelte';
	import Share from '../share/Share.svelte';
	import { useApp } from '../state/app-state.svelte.ts';
	import { openFile, saveAsLesson, saveRecording } from '../state/recording-files.ts';

	const app = useApp();
	const { settings, workspace, router, course, walk, sandboxes } = app;
	let t = $derived(settings.t.top);
	let phone = $derived(settings.touch);
	let titleOpen = $state(false);
	let themeOpen = $state(false);
	let menuOpen = $state(false);
	let file: HTMLInputElement;
	let onContents = $derived(router.route.page === 'contents');
	let onSandbox = $derived(router.route.page === 'start' || router.route.page === 'sandbox');

	let languages = $derived(LANGUAGES.map((value) => ({ value, text: ABOUT[value].short, lang: value })));
	let themes = $derived((['system', 'light', 'dark'] as const).map((value) => ({ value, text: t.theme[value] })));
	let chapter = $derived(course.lessons.find(({ id }) => id === walk.lesson?.id)?.chapter);
	let title = $derived(
		router.route.page === 'home'
			? settings.t.home.title
			: onContents
				? t.contents
				: router.route.page === 'class'
					? t.class
					: onSandbox
						? t.sandbox
						: (walk.lesson?.title ?? '')
	);
	let chip = $derived.by(() => {
		const { session } = app;
		const begun = session?.begun?.recording;
		if (!session || !begun) return '';
		void session.facts.version;
		const { machines, formed } = begun.cluster;
		// Machines are promoted, demoted and leave. While they're starting, they're what was asked for.
		const marks = machines.map(({ name, role }) => markOfMachine(session.facts.cluster, name, role));
		const managers = marks.filter(({ shape }) => shape === 'manager').length;
		return formed && (session.facts.cluster.machines.size === 0 || marks.every(({ state }) => state !== 'none'))
			? t.cluster(managers, machines.length - managers, begun.era, begun.seed)
			: t.machines(machines.length, begun.era, begun.seed);
	});

	const themeIcon = { system: 'system', light: 'sun', dark: 'moon' } as const;

	function openChosen(event: Event & { currentTarget: HTMLInputElement }): void {
		const chosen = event.currentTarget.files?.[0];
		event.currentTarget.value = '';
		if (chosen) void openFile(app, chosen);
	}

	const pick = (go: () => void): void => {
		titleOpen = menuOpen = themeOpen = false;
		go();
	};
	const lessonHead = (id: string) => {
		const languages = course.entries.find((lesson) => lesson.id === id)?.languages;
		return languages && headOf({ languages }, settings.language);
	};
</script>

{#snippet contents()}
	<button class="row" onclick={() => pick(() => app.go({ page: 'contents' }))}>
		<Icon name="list" />{t.contents}
	</button>
	{#each course.entries as lesson (lesson.id)}
		{@const head = lessonHead(lesson.id)}
		{#if head}
			<button class="row lesson" onclick={() => pick(() => app.go({ page: 'lesson', lesson: lesson.id, step: '' }))}>
				<Icon name="lesson" />
				<span>
					<strong>{head.title}</strong>
					<small>{t.steps(head.steps.length)}, {t.minutes(head.minutes)}</small>
				</span>
			</button>
		{/if}
	{/each}
	<button class="row" onclick={() => pick(() => app.go({ page: sandboxes.session ? 'sandbox' : 'start' }))}>
		<Icon name="sandbox" />{t.sandbox}
	</button>
{/snippet}

<header class:tight={settings.layout === 'sheet'}>
	<a class="mark" href="#/" aria-label="Swarmlab, {settings.t.home.title}"
		><Mark size={24} />{#if !phone}<span>swarmlab</span>{/if}</a
	>
	{#if !phone}
		<span class="rule" aria-hidden="true"></span>
		<Popover bind:open={titleOpen} label={t.contents}>
			{#snippet trigger(opens)}
				<button class="title" {@attach opens}>
					{#if router.route.page === 'lesson' && chapter && settings.layout !== 'sheet'}
						<span class="chapter">{chapter[settings.language]}</span><span class="slash" aria-hidden="true">/</span>
					{/if}
					<strong>{title}</strong>
					<Icon name="chevron-down" size={14} />
				</button>
			{/snippet}
			{@render contents()}
		</Popover>
		<span class="space"></span>
		<button
			class="icon-button"
			aria-label={settings.t.search.title}
			title={`${settings.t.search.title} (/)`}
			onclick={() => void openSearch(app)}><Icon name="search" /></button
		>
		{#if chip && (settings.layout === 'desk' || settings.layout === 'wide')}<code class="chip">{chip}</code>{/if}
		{#if onSandbox}
			{#if walk.lesson}
				<button
					class="button ghost"
					title={t.backToLesson}
					onclick={() => app.go({ page: 'lesson', lesson: walk.lesson!.id, step: '' })}
					><Icon name="lesson" />{t.backToLesson}</button
				>
			{/if}
			{#if router.route.page === 'sandbox'}
				<button class="button ghost" title={settings.t.sandbox.anew} onclick={() => app.go({ page: 'start' })}
					><Icon name="again" />{settings.t.sandbox.anew}</button
				>
			{/if}
		{:else}
			<button
				class="button ghost"
				title={t.sandbox}
				onclick={() => app.go({ page: sandboxes.session ? 'sandbox' : 'start' })}
				><Icon name="sandbox" />{t.sandbox}</button
			>
		{/if}
		{#if settings.layout === 'sheet'}
			<button class="icon-button" aria-label={t.open} title={t.openWhat} onclick={() => file.click()}
				><Icon name="open" /></button
			>
		{:else}
			<button class="button" title={t.openWhat} onclick={() => file.click()}><Icon name="open" />{t.open}</button>
		{/if}
		{#if app.session}
			<Share withText={settings.layout === 'wide'} />
			<button class="icon-button" aria-label={t.save} title={t.save} onclick={() => void saveRecording(app)}
				><Icon name="save" /></button
			>
			{#if router.route.page === 'sandbox'}
				<button
					class="icon-button"
					aria-label={t.asLesson}
					title={t.asLesson}
					onclick={() => void saveAsLesson(app.session, settings.language)}><Icon name="lesson" /></button
				>
			{/if}
		{/if}
		<Segmented
			label={t.language}
			options={languages}
			value={settings.language}
			onchange={(language) => void app.setLanguage(language)}
		/>
		<Popover bind:open={themeOpen} label={t.theme.label} align="end">
			{#snippet trigger(opens)}
				<button
					class="icon-button"
					aria-label={`${t.theme.label}: ${t.theme[settings.theme]}`}
					title={t.theme.label}
					{@attach opens}><Icon name={themeIcon[settings.theme]} /></button
				>
			{/snippet}
			{#each themes as { value, text } (value)}
				<button
					class="row"
					role="menuitemradio"
					aria-checked={settings.theme === value}
					onclick={() => pick(() => settings.setTheme(value))}
				>
					<Icon name={themeIcon[value]} />{text}{#if settings.theme === value}<span class="tick"
							><Icon name="check" size={14} /></span
						>{/if}
				</button>
			{/each}
		</Popover>
		<button
			class="icon-button"
			aria-label={t.largeType}
			title={t.largeType}
			aria-pressed={settings.isPresenting}
			onclick={() => settings.setPresenting(!settings.isPresenting)}><Icon name="type" /></button
		>
		<button class="icon-button" aria-label={t.keys} title={`${t.keys} (?)`} onclick={() => (workspace.keysOpen = true)}
			><Icon name="keyboard" /></button
		>
	{:else}
		<strong class="phone-title">{title}</strong>
		<button class="icon-button" aria-label={settings.t.search.title} onclick={() => void openSearch(app)}
			><Icon name="search" size={20} /></button
		>
		{#if settings.layout === 'landscape' && router.route.page === 'lesson'}
			<button
				class="icon-button"
				aria-label={t.lesson}
				title={t.lesson}
				aria-pressed={workspace.lessonAside}
				onclick={() => (workspace.lessonAside = !workspace.lessonAside)}><Icon name="lesson" size={20} /></button
			>
		{/if}
		{#if app.session}<Share />{/if}
		<Popover bind:open={menuOpen} label={t.more} align="end" role="dialog">
			{#snippet trigger(opens)}
				<button class="icon-button" aria-label={t.more} {@attach opens}><Icon name="menu" size={20} /></button>
			{/snippet}
			<div class="phone-menu">
				{@render contents()}
				<button class="row" onclick={() => pick(() => file.click())}><Icon name="open" />{t.open}</button>
				{#if app.session}
					<button class="row" onclick={() => pick(() => void saveRecording(app))}><Icon name="save" />{t.save}</button>
					{#if router.route.page === 'sandbox'}
						<button class="row" onclick={() => pick(() => void saveAsLesson(app.session, settings.language))}
							><Icon name="lesson" />{t.asLesson}</button
						>
					{/if}
				{/if}
				<p>
					<span>{t.language}</span><Segmented
						label={t.language}
						options={languages}
						value={settings.language}
						onchange={(language) => void app.setLanguage(language)}
					/>
				</p>
				<p><span>{t.theme.label}</span></p>
				<Segmented
					label={t.theme.label}
					wide
					options={themes}
					value={settings.theme}
					onchange={(theme) => settings.setTheme(theme)}
				/>
			</div>
		</Popover>
	{/if}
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
		gap: 0.5rem;
		height: 48px;
		padding: 0 0.75rem 0 1rem;
		border-bottom: 1px solid var(--line);
		background: var(--panel);
	}

	.tight {
		gap: 0.125rem;
	}

	/* The icons say enough where there's no room for words, which are still read out. */
	.tight .ghost {
		gap: 0;
		padding: 0 0.5rem;
		font-size: 0;
	}

	/* Only the first menu, which is the title, and the chip give way. */
	.mark,
	header > :global(.frame ~ .frame) {
		flex: none;
	}

	.mark {
		display: flex;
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
		margin: 0 0.25rem 0 0.5rem;
		background: var(--line);
	}

	header > :global(.segmented) {
		flex: none;
		white-space: nowrap;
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

	.space {
		flex: 1;
	}

	.chip {
		overflow: hidden;
		padding: 0.25rem 0.5rem;
		border-radius: 3px;
		background: var(--sunk);
		color: var(--ink-2);
		font-size: 0.75rem;
		text-overflow: ellipsis;
		white-space: nowrap;
	}

	.button,
	.icon-button {
		flex: none;
		white-space: nowrap;
	}

	.lesson span {
		display: grid;
		padding: 0.25rem 0;
	}

	.lesson small {
		color: inherit;
		font-size: 0.75rem;
		opacity: 0.85;
	}

	.tick {
		margin-left: auto;
	}

	.phone-title {
		flex: 1;
		min-width: 0;
		overflow: hidden;
		padding-left: 0.25rem;
		font-size: 0.9375rem;
		font-weight: 600;
		text-overflow: ellipsis;
		white-space: nowrap;
	}

	.phone-menu {
		display: grid;
		width: 18.5rem;
	}

	.phone-menu p {
		display: flex;
		align-items: center;
		justify-content: space-between;
		padding: 0.375rem 0.625rem;
		color: var(--ink-2);
	}

	.phone-menu > :global(.segmented) {
		margin: 0 0.625rem 0.5rem;
	}
</style>
