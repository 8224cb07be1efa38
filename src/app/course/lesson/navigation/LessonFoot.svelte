<!--
	@component The lesson's footer, with the Back, "Stuck?" and Next buttons. In the last step, Next opens the next
	lesson. Watch has a button in the first step, and is in the menu after that. The narrow layout shows the goal instead, and has all buttons but Next in the menu.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { inLanguage } from '../../../../core/locale/languages.ts';
	import { pageTurn } from '../../../ui/dom/clicker.ts';
	import { firstClick } from '../../../ui/dom/first-click.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { IconName } from '../../../ui/icons/icons.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { watchedStep } from '../../../routing/route.ts';
	import Popover from '../../../ui/widgets/Popover.svelte';
	import type { EmbedFrame } from '../embed-frame.ts';
	import { INCIDENT, LESSON_EXTRAS } from '../lazy.ts';
	import { useNarrow } from '../narrow.ts';
	import { pageThrough } from '../scrolling.ts';
	import { followingLesson } from './following-lesson.ts';
	import PaneSwitch from './PaneSwitch.svelte';

	interface Props {
		session: Session;
		frame: EmbedFrame | undefined;
		goal: Snippet | undefined;
		/** Opens a step. With `takesFocus`, its heading gets the focus, which also announces it. */
		onturn: (index: number, takesFocus: boolean, isOfferDeclined?: boolean) => void;
		onhint: () => void;
		/** True if the step has "Compare with a solution", even if that isn't available at the moment. */
		hasComparison: boolean;
		/** Reveals the solution. Undefined if the step has no solution to show. */
		onsolution: (() => void) | undefined;
	}

	let { session, frame, goal, onturn, onhint, hasComparison, onsolution }: Props = $props();
	const app = useApp();
	const { settings, lessonNav, workspace } = app;
	const narrow = useNarrow();
	const { guide } = lessonNav;
	let t = $derived(settings.t.step);
	let first = $derived(lessonNav.isPractice ? lessonNav.step : (frame?.first ?? 0));
	let nextIndex = $derived(lessonNav.step === frame?.last ? undefined : lessonNav.nextIndex);
	let next = $derived(nextIndex === undefined ? undefined : lessonNav.lesson?.steps[nextIndex]);
	let incident = $derived(lessonNav.lesson?.incident && INCIDENT.loaded);
	let nextLesson = $derived(followingLesson(app));
	// Choosing the next lesson loads two modules. Start a step early, so that the last step opens with its button.
	$effect(() => {
		if (!frame && next && nextIndex === lessonNav.route.at(-1)) void nextLesson;
	});
	let hasHints = $derived(guide.step.blocks.some(({ type }) => type === 'hint') && (!incident || session.isUnsolved));
	/**
	 * Target step of the shortcut that replaces the Back button, or -1 for none. The first step offers the challenge, and
	 * after that jump the challenge offers the first step.
	 */
	let jump = $derived.by(() => {
		const { lesson, step } = lessonNav;
		if (!lesson || lesson.project || frame || !lessonNav.isSimulated) return -1;
		const challenge = lesson.steps.findLastIndex((one, i) => one.challenge && lessonNav.route.includes(i));
		if (step === 0) return challenge || -1;
		const { id } = lesson.steps[step - 1] ?? guide.step;
		return step === challenge &&
			session.notes.played[id] &&
			!session.notes.skipped[id] &&
			!app.saving.progress?.done.includes(id)
			? 0
			: -1;
	});
	let isStuckOpen = $state(false);

	/**
	 * How long Next is disabled after a click. This guards against double taps, which some browsers report as two single
	 * clicks.
	 */
	const COOLDOWN_MS = 700;
	let isCoolingDown = $state(false);
	let isBusy = $derived(isCoolingDown || lessonNav.isSkipping || session.time.isChanging);
	let isReady = $derived((guide.canLeave || frame?.isWatched === true) && !isBusy);
	/** Next is only highlighted once there's nothing left to see in the step. */
	let isDue = $derived(isReady && (guide.isOver || frame?.isWatched === true));
	/** ID of the step in which Next was clicked before the step was complete. */
	let refusedIn = $state<string>();
	let isRefused = $derived(refusedIn === guide.step.id && !guide.canLeave && !lessonNav.isSkipping);
	const REFUSAL_MS = 6000;
	let refusal: ReturnType<typeof setTimeout> | undefined;

	function goNext(): void {
		if (isBusy) return;
		if (!isReady) {
			refusedIn = guide.step.id;
			clearTimeout(refusal);
			refusal = setTimeout(() => (refusedIn = undefined), REFUSAL_MS);
			return;
		}
		isCoolingDown = true;
		setTimeout(() => (isCoolingDown = false), COOLDOWN_MS);
		if (next) onturn(nextIndex!, true, guide.todo?.kind === 'left');
		else if (nextLesson) app.go({ page: 'lesson', lesson: nextLesson.id, step: '' });
	}
	const watch = (): void => app.go({ page: 'lesson', lesson: lessonNav.lesson!.id, step: watchedStep(guide.step.id) });
	const takeShortcut = (): void => void LESSON_EXTRAS.request().then((extras) => extras.jumpTo(app, jump));
	let canWatch = $derived(
		!lessonNav.isPractice && !!lessonNav.lesson && app.lessons.canWatch(lessonNav.lesson, lessonNav.step)
	);
	/** True if the buttons are in the menu. A read-only embed has no menu. */
	let isFolded = $derived(narrow !== undefined && !frame?.isWatched);
	let hasWatchButton = $derived(canWatch && !isFolded && (lessonNav.step === first || frame?.isWatched === true));
	let rows = $derived.by(() => {
		const row = (icon: IconName, name: string, act: (() => unknown) | undefined) => ({ icon, name, act });
		const hint = hasHints ? [row('hint', t.hint, guide.isAsked ? undefined : onhint)] : [];
		if (hasComparison) hint.push(row('columns', settings.t.goals.compare, workspace.onCompare));
		const film = canWatch && !hasWatchButton ? [row('play', t.watch, watch)] : [];
		if (!isFolded) return [...hint, ...film];
		return [
			...hint,
			lessonNav.step > first && row('chevron-left', t.back, () => onturn(lessonNav.previousIndex, false)),
			jump >= 0 && !lessonNav.isPractice && row('flag', jump > 0 ? t.challengeFirst : t.lessonFirst, takeShortcut),
			...film,
			!frame && row('replicas', settings.t.narrow.diagrams, () => (workspace.area = 'diagram'))
		].filter((one) => one !== false);
	});
	let why = $derived(isFolded ? settings.t.narrow.notOver : next ? t.notOver : t.notOverLast);

	$effect(() => {
		workspace.onTurn = (by) => {
			if (by > 0 && next) goNext();
			else if (by < 0 && lessonNav.step > first) onturn(lessonNav.previousIndex, true);
		};
		return () => (workspace.onTurn = undefined);
	});

	/** Lets a clicker page through the text in large type, and then turn the step. */
	function handleClicker(event: KeyboardEvent): void {
		const by = settings.isPresenting && !event.altKey && pageTurn(event);
		// Editors and pagers need these keys themselves.
		const isTaken = document.activeElement?.closest('[contenteditable], [data-full-screen]');
		if (!by || isTaken || document.querySelector('dialog[open], [role=menu]')) return;
		event.preventDefault();
		event.stopPropagation();
		if (pageThrough(document.querySelector('#lesson article'), by) || event.repeat) return;
		// A presenter can't type, so an unfinished step is played, unless that gives a solution away.
		const skips = by > 0 && next && !isReady && !isBusy && canWatch;
		if (skips) onturn(nextIndex!, true);
		else workspace.onTurn?.(by);
	}
</script>

<svelte:window onkeydowncapture={handleClicker} />

<div role="status">
	{#if lessonNav.isSkipping || isRefused}<p class="why">{lessonNav.isSkipping ? t.skipping : why}</p>{/if}
</div>
<footer class={{ narrow }}>
	{#if narrow}<PaneSwitch {session} blocks={guide.open.length} />{/if}
	{#if isFolded}
		{@render goal?.()}
	{:else if lessonNav.isPractice}
		<!-- No Back button, because practice only goes forward. -->
	{:else if jump >= 0}
		<button class="button ghost shortcut" onclick={firstClick(takeShortcut)}>
			{jump > 0 ? t.challengeFirst : t.lessonFirst}
		</button>
	{:else if !incident}
		<button
			class="button ghost back"
			disabled={lessonNav.step <= first}
			onclick={() => onturn(lessonNav.previousIndex, false)}
		>
			<Icon name="chevron-left" /><span>{t.back}</span>
		</button>
	{/if}
	{#if hasWatchButton}
		<button class="button ghost watch" title={t.watchWhat} onclick={firstClick(watch)}>
			<Icon name="play" size={14} /><span>{t.watch}</span>
		</button>
	{/if}
	{#if !frame?.isWatched}
		{#if incident && guide.isDone && !session.isCauseHidden}
			<incident.FixButton {session} isRepeat />
		{/if}
		<Popover
			bind:open={isStuckOpen}
			label={isFolded ? settings.t.narrow.more : t.stuck.title}
			side="above"
			align={narrow ? 'end' : 'start'}
			lazy={LESSON_EXTRAS}
		>
			{#snippet trigger(opens)}
				<button class="button ghost stuck" aria-label={isFolded ? settings.t.narrow.more : undefined} {@attach opens}>
					{#if isFolded}<Icon name="more" />{:else}{t.stuck.title}<Icon name="chevron-down" size={14} />{/if}
				</button>
			{/snippet}
			{const extras = $derived(LESSON_EXTRAS.loaded)}
			{#if extras}
				<extras.Stuck
					{session}
					{first}
					{rows}
					{onsolution}
					onskip={next && (() => onturn(nextIndex!, true))}
					onchoose={() => (isStuckOpen = false)}
				/>
			{/if}
		</Popover>
	{/if}
	{#if incident && !guide.isDone}
		<incident.FixButton {session} />
	{:else if frame && !next}
		<span class="onward">{@render frame.onward()}</span>
	{:else if next ?? (!lessonNav.isPractice && nextLesson)}
		{const name = $derived(
			next ? t.next(next.title) : t.nextLesson(inLanguage(nextLesson!.title, settings.lessonLanguage))
		)}
		<button
			class={['button next', { primary: isDue }]}
			aria-label={name}
			aria-disabled={!isReady}
			aria-describedby={guide.canLeave ? undefined : 'next-why'}
			title={guide.canLeave ? name : why}
			onclick={firstClick(goNext)}
		>
			{next ? t.onward : t.onwardLesson}<Icon name="chevron-right" />
		</button>
		<span id="next-why" hidden>{why}</span>
	{:else}
		<a class={['button next', { primary: isDue }]} href="#/">{settings.t.home.title}<Icon name="chevron-right" /></a>
	{/if}
</footer>

<style>
	footer {
		container-type: inline-size;
		display: flex;
		align-items: center;
		flex: none;
		min-height: 3.5rem;
		padding: 0.375rem 0.75rem 0.375rem 0.625rem;
		border-top: 1px solid var(--line);
	}

	.narrow {
		min-height: 3.25rem;
		padding: 0.1875rem 0.375rem;
	}

	.narrow > :global(.switch) {
		margin-right: auto;
	}

	.narrow .next {
		margin-left: 0;
		padding-inline: 0.625rem 0.25rem;
	}

	.button {
		flex: none;
		gap: 0.25rem;
		white-space: nowrap;
	}

	.ghost {
		min-width: var(--hit);
		padding-inline: 0.625rem;
	}

	.shortcut {
		flex: 0 1000 auto;
		line-height: 1.15;
		white-space: normal;
	}

	/* Hide the dashed border, which would draw attention to a disabled button. */
	.ghost:disabled {
		border-color: transparent;
	}

	.next,
	.onward {
		margin-left: auto;
	}

	.next {
		padding-right: 0.5rem;
		font-weight: 600;
	}

	.onward {
		min-width: 0;
	}

	.why {
		padding: 0.5rem 1.125rem;
		border-top: 1px solid var(--line);
		color: var(--ink-2);
	}

	@container (width < 25rem) {
		.ghost {
			padding-inline: 0.4375rem;
		}
	}

	@container (width < 21.5rem) {
		.shortcut {
			padding-inline: 0.125rem;
			font-size: 0.75rem;
		}

		:is(.back, .watch) span {
			position: absolute;
			width: 1px;
			overflow: hidden;
			clip-path: inset(50%);
		}
	}
</style>
