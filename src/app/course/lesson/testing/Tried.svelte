<!--
	@component The message about a finished test: what it tried, the failure's report, and one button. It also decides when
	the test's film takes the diagram's place. Mount it anew for each list.
-->
<script lang="ts" module>
	import type { TrialList as List } from '../../../../core/lesson/report/trial.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { Lazy } from '../../../ui/loading/lazy.svelte.ts';

	const SHOW = new Lazy(() => import('./show.ts'));
	/** For each session, the steps and verdicts whose film has had its chance to start by itself. */
	const premieres = new WeakMap<Session, Set<string>>();
</script>

<script lang="ts">
	import { onMount, tick, untrack } from 'svelte';
	import type { TestReport } from '../../../../core/lesson/report/test-report.ts';
	import type { Player } from '../../../cluster/film/player.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { useNarrow } from '../narrow.ts';
	import { isTyping } from './is-typing.ts';
	import { isReportLoaded, reportIn } from './report.ts';
	import { TESTING_TEXTS, TRIAL_TEXTS } from './texts.ts';
	import TrialList from './TrialList.svelte';

	interface Props {
		session: Session;
		list: List;
		/** The sentence above the list. */
		title: string;
		report?: TestReport | undefined;
		/** The lesson's note about the failure, as HTML. */
		note?: string;
		hasButton?: boolean;
		/** Opens the failed copy for commands. */
		oninspect?: (() => void) | undefined;
		/** Called with the message once its texts have loaded. */
		onshown?: (element: HTMLElement) => void;
	}

	let { session, list, title, report, note = '', hasButton = true, oninspect, onshown }: Props = $props();
	const { settings, lessonNav, workspace } = useApp();
	const narrow = useNarrow();
	let t = $derived(TESTING_TEXTS[settings.language].current?.testing);
	let words = $derived(TRIAL_TEXTS[settings.language].current?.trials);
	/** The list says what the test did, so the report doesn't. */
	let seen = $derived(report && { ...report, deeds: [] });
	let isLoaded = $derived(!report || isReportLoaded(settings.language));

	let player = $state.raw<Player>();
	/** Identifies the latest call of `open`, until the film is closed. */
	let request: object | undefined;
	let button = $state<HTMLElement>();
	const isStill = (): boolean => settings.asText || matchMedia('(prefers-reduced-motion: reduce)').matches;

	async function open(isAsked: boolean): Promise<void> {
		const mine = (request = {});
		const { language } = settings;
		const [{ playerFor }, { testing }, { trials }] = await Promise.all([
			SHOW.request(),
			TESTING_TEXTS[language].request(),
			TRIAL_TEXTS[language].request()
		]);
		const made = await playerFor(session, list.trials, { ...testing.show, trials }, language);
		if (request !== mine || !made) return;
		// An embed may have no diagram.
		if (!document.getElementById('diagram')) return isAsked ? oninspect?.() : undefined;
		player = made;
		workspace.testShow = { picture, close };
		if (isStill()) made.seek(made.reel.ms);
		else made.play();
	}

	function close(): void {
		request = undefined;
		if (workspace.testShow?.close !== close) return;
		if (document.activeElement?.closest('#test-show'))
			(button?.checkVisibility() ? button : document.getElementById('diagram'))?.focus({ preventScroll: true });
		player?.close();
		player = workspace.testShow = undefined;
	}

	async function watch(): Promise<void> {
		workspace.showDiagram();
		await open(true);
		await tick();
		if (isStill()) document.querySelector<HTMLElement>('#test-show button')?.focus();
	}

	// Anything that the learner does to their own cluster, or to how the page shows it, ends the film.
	$effect(() => {
		void [session.actionCount, session.facts.pastView === undefined, lessonNav.isSkipping];
		void [settings.language, settings.asText];
		return () => untrack(close);
	});

	onMount(() => {
		const had = premieres.get(session) ?? new Set();
		const key = `${lessonNav.lesson!.id} ${lessonNav.step} ${report === undefined}`;
		if (!list.isWorthWatching || had.has(key)) return;
		premieres.set(session, had.add(key));
		const isAutomatic = lessonNav.isSkipping || lessonNav.guide.step.isSetup;
		// If the film can't be loaded, the list has said it all, and the button tries again.
		if (!isAutomatic && !isStill() && !isTyping(session) && !session.time.isInPast) open(false).catch(() => {});
	});

	// A success returns to the learner's own swarm by itself.
	$effect(() => {
		if (player?.isOver && !report && !isStill()) untrack(close);
	});

	function onkeydown({ key, target }: KeyboardEvent): void {
		if (key === 'Escape' && target instanceof Element && (target === button || target.closest('#test-show'))) close();
	}
</script>

<svelte:window
	{onkeydown}
	oninputcapture={({ target }) => {
		if (target instanceof Element && target.closest('#editor')) close();
	}}
/>

{#snippet picture()}
	{#if player && t && SHOW.loaded}
		<SHOW.loaded.Show
			{player}
			trials={list.trials}
			t={t.show}
			isCauseHidden={session.isCauseHidden}
			isAsked={lessonNav.guide.isAsked}
			report={narrow && narrow.front !== 'lesson' ? reportIn(settings.language, seen, '') : ''}
			{oninspect}
			onclose={close}
		/>
	{/if}
{/snippet}

{#if t && words && isLoaded}
	<div class="tried" {@attach (element) => untrack(() => onshown?.(element))}>
		<p>
			<b>{title}</b>
			{#if hasButton && list.isWorthWatching}
				<button class="jump" data-unspoken bind:this={button} onclick={() => void watch()}>{t.watch}</button>
			{:else if hasButton && oninspect}
				<button class="jump" data-unspoken title={t.show.inspectWhat} onclick={oninspect}>{t.show.inspect}</button>
			{/if}
		</p>
		<TrialList
			trials={list.trials}
			t={words}
			say={reportIn(settings.language, seen, note)}
			playing={player && !player.isOver ? player.shot.chapter : undefined}
		/>
		{#if list.omitted > 0}<p>{t.omitted(list.omitted)}</p>{/if}
	</div>
{/if}

<style>
	.tried {
		display: grid;
		gap: 0.25rem;
		grid-template-columns: minmax(0, 1fr);
		color: var(--ink-2);
		font-size: 0.8125rem;
		line-height: 1.45;
	}

	p {
		display: flex;
		align-items: baseline;
		justify-content: space-between;
		gap: 0.5rem;
	}

	b {
		color: var(--ink);
		font-weight: 600;
	}

	button {
		flex: none;
		min-height: 1.5rem;
	}
</style>
