<!-- @component The projector's current slide and its bar. It handles the clicker, and keeps the place in the address. -->
<script lang="ts">
	import { untrack, type Snippet } from 'svelte';
	import { innerHeight, innerWidth } from 'svelte/reactivity/window';
	import { isProjectorHash } from '../../routing/projector-address.ts';
	import { initialLanguage, isTheme, offeredLanguage } from '../../settings/settings.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { pageTurn, SlideKeys } from '../../ui/dom/clicker.ts';
	import Coded from '../../ui/widgets/Coded.svelte';
	import { isText, parseStored, storage } from '../../storage/storage.ts';
	import { readAddress, writeAddress } from './address.ts';
	import Bar from './Bar.svelte';
	import Card from './Card.svelte';
	import FigureSlide from './FigureSlide.svelte';
	import FilmSlide from './FilmSlide.svelte';
	import PollSlide from './PollSlide.svelte';
	import { listenToTeacher } from './project.ts';
	import { Projection, provideProjection } from './projection.svelte.ts';
	import TitleSlide from './TitleSlide.svelte';

	/** `children` shows the app's route: a lesson, or a learner's cluster. */
	let { children }: { children: Snippet } = $props();
	const app = useApp();
	const { settings, notices } = app;
	const projection = provideProjection(new Projection(app));
	const { show, feed } = projection;
	const keys = new SlideKeys();
	let { t } = $derived(projection);
	let { part, slide, click } = $derived(show);
	let topic = $derived(part.kind === 'activity' ? part.title : '');
	/** The space in which a film's diagram is laid out, in px. It's enlarged to the window, for the back row. */
	const LAYOUT = { width: 640, height: 360 };
	let zoom = $derived(
		settings.asText
			? 1
			: Math.max(1, Math.min(innerWidth.current! / LAYOUT.width, innerHeight.current! / LAYOUT.height))
	);
	let ownLanguage = $state(initialLanguage());
	let language = $derived(offeredLanguage(feed.plan?.language ?? ownLanguage));

	projection.follow(readAddress(location.hash));
	show.isRevisited = true;
	$effect(() => listenToTeacher((address) => projection.follow(address)));
	$effect(keepPlace);
	$effect(() => void (document.title = `${t.title} · Swarmlab`));
	$effect(() => {
		if (language !== settings.lessonLanguage) untrack(() => void app.setLanguage(language));
	});

	function keepPlace(): void {
		const hash = projection.isReady && writeAddress(projection.address);
		if (hash && hash !== location.hash) history.replaceState(null, '', hash);
	}

	function onhashchange(): void {
		if (isProjectorHash(location.hash)) projection.follow(readAddress(location.hash));
		keepPlace();
	}

	/** Follows the language and the theme of the teacher's other window. */
	function onstorage({ key, newValue }: StorageEvent): void {
		const name = storage.keyOf(key ?? '');
		if (name === 'language') ownLanguage = offeredLanguage(parseStored(newValue ?? '', isText) ?? ownLanguage);
		if (name === 'theme') settings.setTheme(parseStored(newValue ?? '', isTheme) ?? 'system');
	}

	function handleKey(event: KeyboardEvent): void {
		const by = keys.turnOf(event);
		const isTyping = document.activeElement?.closest('#terminal');
		const needsArrows = isTyping || projection.interruption || document.querySelector('dialog[open], [role=menu]');
		if (!by || (needsArrows && !pageTurn(event))) return;
		if (isTyping && document.activeElement?.closest('[data-full-screen]')) return;
		event.preventDefault();
		event.stopImmediatePropagation();
		// A button that's held a little too long mustn't reveal an answer.
		if (event.repeat) return;
		if (by === 1 || by === -1) projection.step(by);
		else show.goTo(show.parts.at(by < 0 ? 0 : -1)!.id);
	}

	/** Disables the links in lessons, because the rest of the site shows names. */
	function stayHere(event: MouseEvent): void {
		if ((event.target as Element).closest('a[href]:not([download])')) event.preventDefault();
	}
</script>

<svelte:window
	{onhashchange}
	{onstorage}
	onkeydowncapture={handleKey}
	onpointerdown={() => keys.handlePointer()}
	onclickcapture={stayHere}
	onauxclickcapture={stayHere}
/>

<div class="page">
	{#if notices.note?.tone === 'bad'}
		<div class="note bad" role="alert">
			<p><strong>{notices.note.title}</strong> {notices.note.text}</p>
			<button class="button small" onclick={() => (notices.note = undefined)}>{settings.t.recording.dismiss}</button>
		</div>
	{/if}
	<main
		id="projector"
		style:--diagram-zoom={zoom}
		style:--unzoom={settings.asText ? 1 : 1 / settings.scale}
		data-slide={projection.interruption ? 'interruption' : projection.isReady ? slide.kind : 'loading'}
	>
		{#if projection.interruption}
			{@render children()}
		{:else if projection.isReady}
			{#key `${part.id} ${slide.id} ${settings.lessonLanguage}`}
				{#if slide.kind === 'title'}
					<TitleSlide {part} />
				{:else if slide.kind === 'watch'}
					<FilmSlide {slide} />
				{:else if slide.kind === 'poll'}
					<PollSlide {slide} />
				{:else if slide.kind === 'figure'}
					<FigureSlide {slide} />
				{:else}
					<Card topic="{topic} · {t.discuss}">
						<h1><Coded text={slide.ask} /></h1>
						<p class="answer" role="status">
							{#if click > 0}<Coded text={slide.answer ?? ''} />{/if}
						</p>
					</Card>
				{/if}
			{/key}
		{/if}
	</main>
	<Bar />
</div>

<style>
	.page,
	main {
		display: flex;
		flex-direction: column;
		height: 100%;
		min-height: 0;
	}

	main :global(a[href]) {
		color: inherit;
		text-decoration: none;
		pointer-events: none;
	}

	main:is([data-slide='poll'], [data-slide='watch']) :global(:has(> [data-diagram])) {
		zoom: var(--diagram-zoom);
	}

	/* Diagrams on slides are enlarged as a whole, so what's sized in rem mustn't grow with the page as well. */
	main:not([data-slide='interruption']) :global(.page-sized) {
		zoom: var(--unzoom);
	}

	.answer {
		min-height: 2.8em;
		font-size: 1.25em;
	}
</style>
