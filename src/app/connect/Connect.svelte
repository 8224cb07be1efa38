<!--
	@component The page for `swarmlab connect`. It shows a real swarm's diagrams, events and terminals, with an optional
	lesson.
-->
<script lang="ts">
	import { languageOptions } from '../settings/language-options.ts';
	import { viewsFor } from '../cluster/views/lazy.ts';
	import { stayAboveKeyboard } from '../ui/dom/above-keyboard.ts';
	import Icon from '../ui/icons/Icon.svelte';
	import Logo from '../ui/icons/Logo.svelte';
	import Announcements from '../page/frame/Announcements.svelte';
	import Lesson from '../course/lesson/Lesson.svelte';
	import Workbench from '../page/frame/layouts/Workbench.svelte';
	import { followLearner } from '../page/frame/layouts/follow-learner.svelte.ts';
	import { isDesktop } from '../settings/layout.ts';
	import Segmented from '../ui/widgets/Segmented.svelte';
	import Separator from '../ui/widgets/Separator.svelte';
	import type { Area } from '../work/saving/ui-state.ts';
	import { provideApp } from '../state/app-state.svelte.ts';
	import TerminalPane from '../panes/terminal/TerminalPane.svelte';
	import type { ConnectState } from './connect-state.svelte.ts';
	import LessonChoice from './LessonChoice.svelte';
	import Swarm from './Swarm.svelte';
	import { withoutTerms } from './without-terms.ts';
	import { textsIn } from './texts.ts';

	let { app }: { app: ConnectState } = $props();
	// svelte-ignore state_referenced_locally
	provideApp(app);
	// svelte-ignore state_referenced_locally
	const { settings, notices, workspace, lessonNav } = app;
	// svelte-ignore state_referenced_locally
	followLearner(app);
	let t = $derived(textsIn(settings.language));
	let session = $derived(app.session);
	let views = $derived(viewsFor(session, settings.language));
	let isWide = $derived(isDesktop(settings.layout));
	let panes = $derived<Area[]>(lessonNav.lesson ? ['lesson', 'terminal', 'diagram'] : ['terminal', 'diagram']);
	let pane = $derived<Area>(panes.includes(workspace.area) ? workspace.area : 'terminal');

	/** Names of the connected machines whose Docker engine isn't responding. */
	let silent = $derived(
		(session?.machines ?? []).flatMap(({ name }) =>
			session?.facts.cluster.machines.get(name)?.daemon === 'down' ? [name] : []
		)
	);

	$effect(() => {
		document.title = `${t.title} · Swarmlab`;
	});
	$effect(stayAboveKeyboard);

	// Send an empty input when a terminal is shown, so that the server starts its shell.
	$effect(() => {
		if (session) app.link.send({ type: 'input', machine: session.terminals.shown, text: '' });
	});

	const languages = languageOptions();
</script>

{#snippet lesson()}
	{#if session}<Lesson {session} />{/if}
{/snippet}

{#snippet diagram()}
	{#if session && views}<Swarm {app} {session} {views} />{/if}
{/snippet}

{#snippet explanation()}
	{#if session && views}<div class="happened" {@attach withoutTerms}>
			<views.Explanation {session} hasMoments={false} />
		</div>{/if}
{/snippet}

{#snippet terminal()}
	{#if session}<TerminalPane {session} panes={[]} hasFiles={false} />{/if}
{/snippet}

<div class="connect">
	<header>
		<Logo size={22} />
		<h1>{t.title}</h1>
		{#if session}<LessonChoice {app} />{/if}
		<span class="space"></span>
		<Segmented
			label={settings.t.top.language}
			options={languages}
			value={settings.lessonLanguage}
			onchange={(language) => void app.setLanguage(language)}
		/>
		<button
			class="icon-button"
			aria-label={`${settings.t.top.theme.label}: ${settings.t.top.theme[settings.colorScheme]}`}
			title={settings.t.top.theme.label}
			onclick={() => settings.setTheme(settings.colorScheme === 'dark' ? 'light' : 'dark')}
		>
			<Icon name={settings.colorScheme === 'dark' ? 'moon' : 'sun'} />
		</button>
	</header>
	<p class="real">
		<Icon name="bolt" size={15} /><span>
			<strong>{t.banner}</strong>
			{app.localShells.length > 0 ? t.localShells(app.localShells) : session && t.bannerText}
		</span>
	</p>
	<div role="status">
		{#if app.link.state === 'lost'}
			<div class="note bad">
				<Icon name="cross" size={18} />
				<p>
					{#if session}<strong>{t.lost}</strong> {t.lostText}{:else}{t.notStarted}{/if}
				</p>
			</div>
		{:else if app.link.state === 'replaced'}
			<div class="note">
				<Icon name="question" size={18} />
				<p><strong>{t.replaced}</strong> {t.replacedText}</p>
				<button class="button small" onclick={() => void app.link.open()}>{t.showHere}</button>
			</div>
		{/if}
		{#if silent.length > 0}
			<div class="note">
				<Icon name="question" size={18} />
				<p>{t.silent(silent)}</p>
			</div>
		{/if}
		{#if app.gaps.length > 0}
			<div class="note">
				<Icon name="question" size={18} />
				<p><strong>{t.gaps}</strong> {t.gapsText(app.gaps)}</p>
			</div>
		{/if}
		{#if notices.note}
			<div class={['note', { bad: notices.note.tone === 'bad' }]}>
				<p><strong>{notices.note.title}</strong> {notices.note.text}</p>
				<button
					class="icon-button"
					aria-label={settings.t.recording.dismiss}
					onclick={() => (notices.note = undefined)}
				>
					<Icon name="cross" size={14} />
				</button>
			</div>
		{/if}
	</div>
	{#if session && views}
		{#if !isWide}
			<nav aria-label={settings.t.pane.views}>
				{#each panes as name (name)}
					<button aria-current={pane === name ? 'page' : undefined} onclick={() => (workspace.area = name)}>
						{settings.t.pane[name]}
					</button>
				{/each}
			</nav>
		{/if}
		<main>
			{#if isWide}
				{#if lessonNav.lesson}
					<div class="lesson" style:width="{settings.sizes.lesson}px">{@render lesson()}</div>
					<Separator
						orientation="vertical"
						value={settings.sizes.lesson}
						min={320}
						max={560}
						label={settings.t.pane.lessonWidth}
						onchange={(lesson) => settings.resize({ lesson })}
						onreset={() => settings.resetSize('lesson')}
					/>
				{/if}
				<Workbench {session} {views} real={{ diagram, explanation, terminal }} />
			{:else if pane === 'lesson'}
				<!-- A real swarm's results don't appear in the lesson's cards, so the terminal stays in view. -->
				<div class="both">{@render lesson()}{@render terminal()}</div>
			{:else if pane === 'terminal'}
				{@render terminal()}
			{:else}
				<div class="whole">{@render diagram()}{@render explanation()}</div>
			{/if}
		</main>
	{/if}
</div>

<Announcements />

<style>
	.connect {
		display: flex;
		flex-direction: column;
		height: 100%;
		/* Only this page has a red border, as a reminder that the swarm is real. */
		border: 3px solid var(--bad);
	}

	header {
		display: flex;
		align-items: center;
		gap: 0.75rem;
		flex: none;
		min-height: 2.75rem;
		padding: 0.25rem 0.75rem;
		background: var(--panel);
	}

	h1 {
		font-size: 0.9375rem;
		font-weight: 600;
		white-space: nowrap;
	}

	.space {
		flex: 1;
	}

	.real {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		flex: none;
		padding: 0.3125rem 0.75rem;
		background: var(--bad-soft);
		color: var(--ink);
	}

	.note {
		align-items: center;
		border-radius: 0;
	}

	.note p {
		flex: 1;
	}

	nav {
		display: flex;
		flex: none;
		min-height: max(2.5rem, var(--hit));
		border-bottom: 1px solid var(--line);
		background: var(--panel);
	}

	nav button {
		position: relative;
		flex: 1;
		color: var(--ink-2);
		text-align: center;
	}

	nav [aria-current] {
		color: var(--ink);
		font-weight: 600;
		box-shadow: inset 0 -4px 0 var(--honey);
	}

	main {
		display: flex;
		flex: 1;
		min-height: 0;
	}

	.lesson {
		display: grid;
		flex: none;
		min-height: 0;
	}

	/* Hide the restart button, because a real swarm can't be reset. */
	main :global(.progress .again) {
		display: none;
	}

	main > :global(:is(.pane, .both)),
	.whole {
		flex: 1;
		min-width: 0;
	}

	.whole {
		display: flex;
		flex-direction: column;
	}

	.both {
		display: grid;
		grid-template: minmax(0, 3fr) minmax(0, 2fr) / 100%;
	}

	.happened {
		display: grid;
		flex: none;
	}

	.whole .happened {
		border-top: 1px solid var(--line);
	}

	@media (max-width: 639.98px) {
		header {
			flex-wrap: wrap;
		}
	}
</style>
