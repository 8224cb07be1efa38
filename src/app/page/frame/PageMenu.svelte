<!--
	@component The contents of the top bar's menu: navigation, file actions, appearance settings and a summary of the
	cluster.
-->
<script lang="ts">
	import { errorsPage } from '../../catalog/errors/addresses.ts';
	import { markOfMachine } from '../../../core/view/machine-mark.ts';
	import { homepage } from '../../../../package.json';
	import { SWARMLAB_VERSION } from '../../../core/world/recording-version.ts';
	import { languageOptions } from '../../settings/language-options.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { openSearch } from '../../course/search/open-search.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { saveRecording } from '../../state/recording-files.ts';
	import { CLEANED_FILES } from '../../work/cleaning/lazy.ts';
	import Segmented from '../../ui/widgets/Segmented.svelte';
	import LessonRows from './LessonRows.svelte';

	interface Props {
		/** True if the menu shows the language selector, because the top bar doesn't. */
		hasLanguage: boolean;
		/** Called to open the file picker. */
		onopen: () => void;
	}

	let { hasLanguage, onopen }: Props = $props();
	const home = homepage || (import.meta.env['REPOSITORY'] as string);
	const app = useApp();
	const { settings, workspace, router, lessonNav, sandboxes } = app;
	let t = $derived(settings.t.top);
	let page = $derived(router.route.page);
	const languages = languageOptions();
	let themes = $derived((['system', 'light', 'dark'] as const).map((value) => ({ value, text: t.theme[value] })));
	let chip = $derived.by(() => {
		const { session } = app;
		const initial = session?.initial?.recording;
		if (!session || !initial) return '';
		const { machines, formed } = initial.cluster;
		// Use each machine's current role, since roles can change. A machine that is still starting has its configured
		// role.
		const marks = machines.map(({ name, role }) => markOfMachine(session.facts.cluster, name, role));
		const managers = marks.filter(({ shape }) => shape === 'manager').length;
		return formed && (session.facts.cluster.machines.size === 0 || marks.every(({ state }) => state !== 'none'))
			? t.cluster(managers, machines.length - managers, initial.era, initial.seed)
			: t.machines(machines.length, initial.era, initial.seed);
	});

	async function saveDraft(): Promise<void> {
		const { session } = app;
		const { language } = settings;
		if (session) await (await CLEANED_FILES.request()).saveAsLesson(session, language);
	}
</script>

<div class="page-menu">
	{#if workspace.isQuiet}
		<button class="row" title="Alt+/" onclick={() => void openSearch(app)}><Icon name="search" />{t.search}</button>
	{/if}
	<button class="row" onclick={() => app.go({ page: 'contents' })}><Icon name="list" />{t.contents}</button>
	<button class="row" onclick={() => app.go({ page: 'cheat-sheet' })}><Icon name="sheet" />{t.cheatSheet}</button>
	<a class="row" href={errorsPage(settings.language)} target="_blank" rel="noopener">
		<Icon name="question" />{t.errors}
	</a>
	{#if page === 'sandbox'}
		<button class="row" onclick={() => app.go({ page: 'start' })}>
			<Icon name="again" />{settings.t.sandbox.anew}
		</button>
	{:else}
		<button class="row" onclick={() => app.go({ page: sandboxes.session ? 'sandbox' : 'start' })}>
			<Icon name="sandbox" />{t.sandbox}
		</button>
	{/if}
	<button class="row" onclick={() => app.go({ page: 'drill' })}><Icon name="bolt" />{t.drill}</button>
	{#if page !== 'lesson' && lessonNav.lesson}
		{const lesson = $derived(lessonNav.lesson.id)}
		<button class="row" onclick={() => app.go({ page: 'lesson', lesson, step: '' })}>
			<Icon name="lesson" />{t.backToLesson}
		</button>
	{/if}
	<hr />
	<button class="row" title={t.openWhat} onclick={onopen}><Icon name="open" />{t.open}</button>
	{#if app.session}
		<button class="row" onclick={() => void saveRecording(app)}><Icon name="save" />{t.save}</button>
		<p class="values">{t.hasOwnValues}</p>
	{/if}
	{#if page === 'sandbox' && !app.session?.isCauseHidden}
		<button class="row" onclick={() => void saveDraft()}>
			<Icon name="lesson" />{t.asLesson}
		</button>
	{/if}
	<hr />
	{#if hasLanguage}
		<div class="choice">
			{t.language}
			<Segmented
				label={t.language}
				options={languages}
				value={settings.lessonLanguage}
				onchange={(language) => void app.setLanguage(language)}
			/>
		</div>
	{/if}
	<div class="choice">
		{t.theme.label}
		<Segmented
			label={t.theme.label}
			options={themes}
			value={settings.theme}
			onchange={(theme) => settings.setTheme(theme)}
		/>
	</div>
	{#if !settings.touch || settings.isPresenting}
		<button
			class="row"
			aria-pressed={settings.isPresenting}
			onclick={() => settings.setPresenting(!settings.isPresenting)}
		>
			<Icon name="type" />{t.largeType}
			{#if settings.isPresenting}<span class="tick"><Icon name="check" size={14} /></span>{/if}
		</button>
	{/if}
	<button class="row" onclick={() => (workspace.keysOpen = true)}><Icon name="keyboard" />{t.keys}</button>
	<a class="row" href="licenses.txt" target="_blank"><Icon name="sheet" />{t.licenses}</a>
	<hr />
	{#if chip}<p class="chip">{chip}</p>{/if}
	{#if home}
		<a class="row" href={home} target="_blank" rel="noreferrer">Swarmlab {SWARMLAB_VERSION}</a>
	{:else}
		<p class="version">Swarmlab {SWARMLAB_VERSION}</p>
	{/if}
	{#if settings.touch}
		<hr />
		<LessonRows />
	{/if}
</div>

<style>
	.values {
		contain: inline-size;
		padding: 0 0.625rem 0.25rem;
		color: var(--ink-2);
		font-size: 0.8125rem;
	}

	.page-menu {
		display: grid;
		width: min(19.5rem, 100vw - 2rem);
	}

	.choice {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		justify-content: space-between;
		gap: 0.25rem;
		padding: 0.25rem 0.625rem;
	}

	.tick {
		margin-left: auto;
	}

	.chip,
	.version {
		padding: 0.125rem 0.625rem;
		color: var(--ink-2);
		font-size: 0.75rem;
	}
</style>
