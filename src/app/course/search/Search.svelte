<!--
	@component The search dialog for error messages, the sandbox's abilities, steps, glossary terms and cheat sheet
	entries. Arrow keys select a result, and Enter opens it.
-->
<script module lang="ts">
	import { isComposing } from '../../ui/dom/keyboard.ts';
	import { SOURCE_LANGUAGE, type LanguageTag } from '../../../core/locale/languages.ts';
	import type { Search as Finder } from './search.ts';

	/** Caches the search index for each language, so that the dialog reopens instantly. */
	const loaded = new Map<LanguageTag, Finder>();
</script>

<script lang="ts">
	import { tick } from 'svelte';
	import { entriesOf } from '../cheat-sheet/entries.ts';
	import { SHEETS } from '../cheat-sheet/lazy.ts';
	import { errorsPage } from '../../catalog/errors/addresses.ts';
	import { ERRORS } from '../../catalog/errors/lazy.ts';
	import { ABILITY_ROUTES, findAbilities } from './abilities.ts';
	import { seenDebriefs } from './debriefs.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { COURSE_TITLES, loadSearchIndex, headOf } from '../../catalog/site-index.ts';
	import { writeRoute, type Route } from '../../routing/route.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import MarkedText from './MarkedText.svelte';
	import { mergeSteps, Search } from './search.ts';
	import type { SearchTerm } from '../../catalog/search-index.ts';
	import { SEARCH_TEXTS } from './texts.ts';

	interface Props {
		/** The initial query, typed while the dialog was loading. */
		typed: string;
	}

	let { typed }: Props = $props();
	const { settings, workspace, router, course, saving, lessonNav } = useApp();
	let t = $derived({ ...settings.t.search, ...SEARCH_TEXTS[settings.language] });
	let dialog: HTMLDialogElement;
	let field = $state<HTMLInputElement>();
	let failed = $state(false);
	let finder = $state.raw<Finder | undefined>(loaded.get(settings.language));
	let debriefs = $state.raw<Finder>();
	/** The query for searching lessons. It's truncated because users may paste a whole log. */
	let query = $derived(typed.trim().slice(0, 200));
	let found = $derived.by(() => {
		const all = finder?.find(query);
		return all && { ...all, steps: mergeSteps(all.steps, debriefs?.find(query).steps ?? []) };
	});
	let errors = $derived(ERRORS[settings.language].loaded);
	/** The last paste. The field drops its line breaks, which show where a terminal has wrapped a message. */
	let pasted = $state('');
	const withoutSpace = (text: string): string => text.replace(/\s/g, '');
	let matches = $derived(
		errors?.matcher.find(withoutSpace(pasted) === withoutSpace(typed) ? pasted : typed).slice(0, 5) ?? []
	);
	/** True if the query contains a known error message. Errors are then listed first. */
	let isError = $derived(matches[0]?.isQuoted ?? false);
	let isUnknownError = $derived(
		matches.length === 0 &&
			/error|fail|cannot|can't|unable|invalid|denied|\bnot?\b|: /i.test(typed) &&
			query.includes(' ')
	);
	let abilities = $derived(isError ? [] : findAbilities(query));
	/** A term's English name helps with Docker's commands and output, so only English results have no second name. */
	let hasGlosses = $derived(settings.lessonLanguage !== SOURCE_LANGUAGE);
	let isEmpty = $derived(
		found?.terms.length === 0 && matches.length + abilities.length + found.entries.length + found.steps.length === 0
	);
	let onSheet = $derived(
		found?.entries.length ? SHEETS[settings.language].loaded?.words.found(found.entries.length) : ''
	);
	/** The term that is shown instead of the results. */
	let term = $state.raw<SearchTerm | undefined>();
	let said = $derived(
		failed
			? t.failed
			: !found || typed.trim() === ''
				? ''
				: isEmpty
					? t.none(query)
					: t.count(found.terms.length, found.steps.length)
	);

	$effect(() => {
		dialog.showModal();
		void load();
		loadDebriefs().catch(() => {});
	});

	async function load(): Promise<void> {
		const { language, lessonLanguage } = settings;
		try {
			const optional = course.lessons.filter((lesson) => lesson.optional).map(({ id }) => id);
			const [index, { sheet, words }] = await Promise.all([
				loadSearchIndex(lessonLanguage),
				SHEETS[language].request(),
				ERRORS[language].request()
			]);
			const now = loaded.get(lessonLanguage) ?? new Search(index, optional, entriesOf(sheet, words));
			loaded.set(lessonLanguage, now);
			finder = now;
		} catch (error) {
			console.error(error);
			failed = true;
		}
	}

	async function loadDebriefs(): Promise<void> {
		const { course: entries } = await COURSE_TITLES.request();
		const incidents = entries.filter(({ difficulty }) => difficulty !== undefined).map(({ id }) => id);
		debriefs = new Search(
			await seenDebriefs(incidents, saving.worlds, (id) => course.loadAsWritten(id, settings.lessonLanguage))
		);
	}

	/** Stays in the open sandbox, which needn't be the most recent one. */
	const hrefOf = (route: Route): string => writeRoute(route.page === router.route.page ? router.route : route);

	function titlesOf(place: string): { step: string; lesson: string } | undefined {
		const [lesson, id] = place.split('/');
		const languages = course.entries.find((entry) => entry.id === lesson)?.languages;
		const head = languages && headOf({ languages }, settings.lessonLanguage);
		const step = head?.steps.find((one) => one.id === id);
		return head && step && { step: step.title, lesson: head.title };
	}

	async function show(shown: SearchTerm | undefined): Promise<void> {
		const before = term?.id;
		term = shown;
		await tick();
		if (!dialog) return;
		if (shown) dialog.querySelector('h2')?.focus();
		else (dialog.querySelector<HTMLElement>(`[data-term="${before}"]`) ?? field)?.focus();
	}

	/**
	 * Handles a click on a step result. The link does the navigation; this shows the lesson pane and focuses the step
	 * once it has loaded.
	 */
	function opened(place: string): void {
		workspace.showLesson();
		dialog.close();
		const stop = $effect.root(() => {
			$effect(() => {
				if (
					router.route.page !== 'lesson' ||
					`${lessonNav.lesson?.id}/${lessonNav.lesson?.steps[lessonNav.step]?.id}` !== place
				)
					return;
				void tick().then(() => document.querySelector<HTMLElement>('#lesson h1')?.focus());
				stop();
			});
		});
		// Give up after ten seconds, because moving focus that late would surprise the user.
		setTimeout(stop, 10_000);
	}

	function key(event: KeyboardEvent): void {
		if (isComposing(event)) return;
		const stops = [...dialog.querySelectorAll<HTMLElement>('input, [data-stop]')];
		const at = stops.indexOf(event.target as HTMLElement);
		if (event.key === 'Enter' && event.target === field) stops[1]?.click();
		else if (event.key === 'ArrowDown' && at >= 0) stops[at + 1]?.focus();
		else if (event.key === 'ArrowUp' && at > 0) stops[at - 1]?.focus();
		else return;
		event.preventDefault();
	}
</script>

{#snippet errorList()}
	{#if errors && matches.length > 0}
		<h3>{errors.words.found}</h3>
		<ul>
			{#each matches as { entry, message } (entry.id)}
				<li>
					<a
						href="{errorsPage(settings.language)}#{entry.id}"
						target="_blank"
						rel="noopener"
						data-stop
						onclick={() => dialog.close()}
					>
						<strong>{entry.text.title}</strong> <span class="command" lang="en">{message}</span>
					</a>
				</li>
			{/each}
		</ul>
	{/if}
{/snippet}

<dialog
	bind:this={dialog}
	aria-label={t.title}
	onclose={() => (workspace.search = undefined)}
	onkeydown={key}
	onclick={(event) => event.target === dialog && dialog.close()}
>
	<div class="frame">
		<div class="top">
			{#if term}
				<button class="button ghost" onclick={() => void show(undefined)}><Icon name="chevron-left" />{t.back}</button>
			{:else}
				<Icon name="search" />
				<!-- svelte-ignore a11y_autofocus -->
				<input
					bind:this={field}
					bind:value={typed}
					onpaste={({ clipboardData }) => (pasted = clipboardData?.getData('text/plain') ?? '')}
					type="text"
					enterkeyhint="go"
					autocomplete="off"
					autocapitalize="off"
					spellcheck="false"
					aria-label={t.field}
					placeholder={t.field}
					autofocus
				/>
			{/if}
			<button class="icon-button" aria-label={t.close} title={t.close} onclick={() => dialog.close()}>
				<Icon name="cross" />
			</button>
		</div>
		<div class="results">
			{#if term}
				<h2 tabindex="-1">
					{term.name}{#if hasGlosses && term.other !== term.name}<small>{term.other}</small>{/if}
				</h2>
				<p>{term.text}</p>
				{#if term.steps.length > 0}
					<h3>{t.explained}</h3>
					<ul>
						{#each term.steps as place (place)}
							{const titles = $derived(titlesOf(place))}
							{#if titles}
								<li>
									<a href="#/lesson/{place}" data-stop onclick={() => opened(place)}>
										<strong>{titles.step}</strong> <small>{titles.lesson}</small>
									</a>
								</li>
							{/if}
						{/each}
					</ul>
				{/if}
			{:else}
				{#if !found || isEmpty || said === ''}<p>{said || t.try}</p>{/if}
				{#if abilities.length > 0}
					<ul>
						{#each abilities as id (id)}
							{const { title, text } = $derived(t.abilities[id])}
							<li>
								{#if id === 'import'}
									<details>
										<summary data-stop data-ability={id}><strong>{title}</strong> <span>{text}</span></summary>
										<p>{t.importing.run}</p>
										<p class="command" translate="no">swarmlab import --host ssh://root@MANAGER --out swarm.json</p>
										<p>{t.importing.open}</p>
									</details>
								{:else}
									<a href={hrefOf(ABILITY_ROUTES[id])} data-stop data-ability={id} onclick={() => dialog.close()}>
										<strong>{title}</strong> <span>{text}</span>
									</a>
								{/if}
							</li>
						{/each}
					</ul>
				{/if}
				{#if errors && isUnknownError}<p>
						{errors.words.notFound}
						<a href={errorsPage(settings.language)} target="_blank" rel="noopener">{errors.words.all}</a>
					</p>{/if}
				{#if isError}{@render errorList()}{/if}
				{#if found && found.terms.length > 0}
					<h3>{t.terms}</h3>
					<ul>
						{#each found.terms as { term: one, name, text } (one.id)}
							<li>
								<button data-stop data-term={one.id} onclick={() => void show(one)}>
									<strong><MarkedText parts={name} /></strong>
									{#if hasGlosses && one.other !== one.name}<small>{one.other}</small>{/if}
									<span><MarkedText parts={text} /></span>
								</button>
							</li>
						{/each}
					</ul>
				{/if}
				{#if found && found.entries.length > 0}
					<h3>{settings.t.top.cheatSheet}</h3>
					<ul>
						{#each found.entries as { entry, name } (entry.id)}
							<li>
								<a href={writeRoute({ page: 'cheat-sheet', entry: entry.id })} data-stop onclick={() => dialog.close()}>
									<strong class={{ command: entry.isCode }}><MarkedText parts={name} /></strong>
									<span>{entry.text}</span>
								</a>
							</li>
						{/each}
					</ul>
				{/if}
				{#if found && found.steps.length > 0}
					<h3>{t.steps}</h3>
					<ul>
						{#each found.steps as { lesson, step, page, title, lessonTitle, sentence, isCommand } (`${lesson}/${step}`)}
							<li>
								<a
									href={page ? `${page}#${step}` : `#/lesson/${lesson}/${step}`}
									data-stop
									onclick={() => opened(`${lesson}/${step}`)}
								>
									<strong><MarkedText parts={title} /></strong> <small>{lessonTitle}</small>
									<span class={{ command: isCommand }}><MarkedText parts={sentence} /></span>
								</a>
							</li>
						{/each}
					</ul>
				{/if}
				{#if !isError}{@render errorList()}{/if}
			{/if}
		</div>
	</div>
	<p class="visually-hidden" role="status">
		{[
			isError && matches[0]!.entry.text.title,
			isUnknownError && errors?.words.notFound,
			...abilities.map((id) => t.abilities[id].title),
			said,
			onSheet
		]
			.filter(Boolean)
			.join(', ')}
	</p>
</dialog>

<style>
	dialog {
		width: 42rem;
		margin-top: min(10vh, 6rem);
		padding: 0;
		overflow: hidden;
	}

	.frame {
		display: flex;
		flex-direction: column;
		max-height: min(80vh, 44rem);
	}

	.top {
		display: flex;
		align-items: center;
		gap: 0.625rem;
		flex: none;
		min-height: 3.25rem;
		padding: 0 0.75rem 0 1rem;
		border-bottom: 1px solid var(--line);
	}

	.top > :last-child {
		margin-left: auto;
	}

	input {
		flex: 1;
		min-width: 0;
		min-height: 2.25rem;
		padding: 0;
		border: 0;
		background: none;
		/* Smaller text makes phones zoom in. */
		font-size: 1rem;
	}

	input:focus-visible {
		outline: none;
	}

	.top:has(input:focus-visible) {
		box-shadow: inset 0 -2px 0 var(--focus);
	}

	.results {
		padding: 0.75rem 1rem 1rem;
		overflow: auto;
		color: var(--ink-2);
		font-size: 0.84375rem;
	}

	h2,
	strong {
		color: var(--ink);
		font-weight: 650;
	}

	h2:focus-visible {
		outline: none;
	}

	h3 {
		margin: 0.75rem 0 0.25rem;
		font-size: 0.78125rem;
		font-weight: 600;
	}

	h3:first-child {
		margin-top: 0;
	}

	small {
		margin-left: 0.375rem;
		font-size: 0.78125rem;
		font-weight: 500;
	}

	li > * {
		display: block;
		width: 100%;
		padding: 0.4375rem 0.625rem;
		border-radius: 6px;
		text-decoration: none;
	}

	li > :hover {
		background: var(--hover);
	}

	li > :focus-visible {
		outline-offset: -2px;
		background: var(--hover);
	}

	summary {
		display: block;
		cursor: pointer;
	}

	details p {
		margin-top: 0.375rem;
		color: var(--ink);
	}

	li span {
		display: block;
		overflow-wrap: anywhere;
	}

	.command {
		font: 400 0.8125rem/1.5 var(--mono);
	}

	strong.command {
		font-weight: 600;
		overflow-wrap: anywhere;
	}

	@media (max-width: 639.98px) {
		dialog {
			width: 100%;
			max-width: none;
			max-height: none;
			height: 100dvh;
			margin: 0;
			border: 0;
			border-radius: 0;
		}

		.frame {
			height: 100%;
			max-height: none;
		}
	}
</style>
