<!-- @component Lists all of the step's goals and the one message below them, pinned above the navigation buttons. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { todoText } from '../../../../common/step-message.ts';
	import { isAboutGoal, isObstacle } from '../../../../core/lesson/guide/finding.ts';
	import { checksOf } from '../../../../core/lesson/lesson-types.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Coded from '../../../ui/widgets/Coded.svelte';
	import { faultName } from '../commands/fault-name.ts';
	import Goal from './Goal.svelte';
	import GoalLine from './GoalLine.svelte';
	import { goalsInFront } from './goals-in-front.ts';
	import Invariants from './Invariants.svelte';
	import { useNarrow } from '../narrow.ts';
	import { TESTING } from '../lazy.ts';
	import Message from './Message.svelte';
	import { messageHtml, moreHelp } from './message-html.ts';

	interface Props {
		session: Session;
		/** True if the pane is low, as on a phone or in an embed. */
		compact?: boolean;
		/** Renders the footer. In the narrow layout, it gets the line that stands in for the list. */
		foot: Snippet<[Snippet | undefined]>;
	}

	let { session, compact = false, foot }: Props = $props();
	const { settings, lessonNav, workspace } = useApp();
	const narrow = useNarrow();
	const { guide } = lessonNav;
	let t = $derived(settings.t.goals);
	let checks = $derived(checksOf(guide.step));
	/** The state of each goal at the displayed time. */
	let shownState = $derived(session.facts.lessonState?.steps[lessonNav.step]);
	let states = $derived(shownState?.checks);
	let isLast = $derived(lessonNav.isAtLastStep);

	let isCopy = $derived(session.facts.isCopy);
	let testing = $derived(guide.hasTests || isCopy ? TESTING.current : undefined);
	let failed = $derived(testing?.stepTestOf(session).failedGoal ?? -1);

	const isReached = (index: number): boolean =>
		isCopy && failed >= 0
			? index < failed || (index > failed && !checks[index]!.test)
			: (guide.preview?.reached.includes(index) ??
				((states?.[index]?.passed === true || index < failed) && index !== failed && !guide.undone.includes(index)));
	let open = $derived(guide.goals.filter((index) => !isReached(index)));
	let inFront = $derived(guide.help.isInVain || guide.help.obstacle ? open : goalsInFront(open, states));
	let firstOpen = $derived(inFront[0]);
	/**
	 * True if the step is complete at the displayed time. When viewing history, a completed step can have unreached
	 * goals.
	 */
	let isFinished = $derived(guide.isOver && firstOpen === undefined && (checks.length > 0 || isLast));
	let reached = $derived(guide.goals.filter(isReached).length);
	let hiddenCount = $derived(guide.goalCount - guide.goals.length);
	let finding = $derived(lessonNav.isSkipping ? undefined : guide.message);
	let obstacle = $derived(isObstacle(finding) ? finding : undefined);

	/** ID of the step whose goal list the learner has expanded. */
	let expandedStep = $state<string>();
	let isFolded = $derived(expandedStep !== guide.step.id);
	/** True if there is a status line, which says either that the step is complete or what to do next. */
	let hasLine = $derived(isFinished || guide.todo !== undefined);
	/** What needs the learner's decision, if anything. The narrow layout only opens the list by itself for that. */
	let urgent = $derived(
		obstacle?.kind ??
			(isCopy
				? 'copy'
				: finding?.kind === 'test'
					? 'failed'
					: testing?.stepTestOf(session).result === 'crashed'
						? 'crashed'
						: '')
	);
	/**
	 * True if the list is cut down until the learner expands it: once the step is complete, and where a low pane needs
	 * the room for cards or for a decision.
	 */
	let isShort = $derived(isFinished || (compact && (narrow !== undefined || !guide.step.challenge || urgent !== '')));
	let pinned = $derived(isShort ? inFront.slice(0, 1) : guide.goals);
	let shown = $derived(isFolded ? pinned : guide.goals);
	let canFold = $derived(pinned.length < guide.goals.length);
	/** True if the expand button has a row of its own, because there's nothing else for it to stand beside. */
	let hasSummary = $derived(pinned.length === 0 && !hasLine);
	let note = $derived(
		isAboutGoal(finding) && finding?.kind !== 'countdown' ? messageHtml(finding, session, lessonNav, t) : ''
	);
	let more = $derived(moreHelp(finding, session, { lessonNav, workspace }));
	let scene = $derived(`${guide.step.id} ${urgent} ${isFinished}`);
	/** The scene in which the learner has opened or closed the list. */
	let toggledIn = $state<string>();
	let isWanted = $derived((urgent !== '') !== (toggledIn === scene));
	/** The list would leave the terminal no room, so it only opens below the text. */
	let isOpen = $derived(!narrow || (isWanted && narrow.front === 'lesson'));
	function toggle(): void {
		if (isOpen || !isWanted) toggledIn = toggledIn === scene ? undefined : scene;
		expandedStep = isWanted && urgent === '' ? guide.step.id : undefined;
		workspace.showLesson();
	}
	let hasList = $derived(guide.goals.length > 0 || hasLine || isCopy || obstacle !== undefined);
	let lessonDone = $derived(narrow ? settings.t.narrow.lessonDone : t.lessonDone);
	let done = $derived(isLast && !lessonNav.isPractice ? lessonDone : t.stepDone);
</script>

{#snippet line()}
	<GoalLine {isFinished} share={reached / Math.max(1, guide.goalCount)} {isOpen} onclick={toggle}>
		{#if isFinished}{done}
		{:else if guide.todo}<Coded
				text={todoText(guide.todo, t, guide.askedFor, (text) => faultName(text, lessonNav.lesson!))}
			/>
		{:else if firstOpen !== undefined}{@html checks[firstOpen]!.goal}
		{:else}{t.reached(reached, guide.goalCount)}{/if}
	</GoalLine>
{/snippet}

{#if !isOpen && urgent !== ''}
	<div class="folded-note" role="presentation" onclick={toggle}>
		<span role="alert">{settings.t.narrow.urgent}</span>
	</div>
{:else if !isOpen && note !== ''}
	<!-- The goal's line opens the same note for keyboards and screen readers. -->
	<div class="folded-note" aria-hidden="true" onclick={toggle}>
		{@html note}
		{#if more}
			<br />{@html more.html}
			{#if more.offer !== 'stuck'}<u>{more.offer === 'compare' ? t.compare : settings.t.step.hint}</u>{/if}
		{/if}
	</div>
{/if}
{#if hasList}
	<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
	<div
		class={['goals', { compact, narrow, dense: compact || guide.goalCount > 4 }]}
		id="goals"
		hidden={!isOpen}
		role="group"
		aria-label={t.title}
		tabindex="0"
	>
		{#if canFold}
			<button
				class={['fold', { corner: !hasSummary }]}
				aria-expanded={!isFolded}
				onclick={() => (expandedStep = isFolded ? guide.step.id : undefined)}
			>
				{#if hasSummary}
					{t.reached(reached, guide.goalCount)}
				{:else}
					<span class="visually-hidden">{t.title}</span>
					{reached}/{guide.goalCount}
				{/if}
				<Icon name="chevron-down" size={14} />
			</button>
		{/if}
		<div class={['all', { folds: canFold && !hasSummary }]}>
			{#if guide.goals.length > 0}
				<ul hidden={shown.length === 0}>
					{#each guide.goals as index (`${guide.step.id}/${index}`)}
						<Goal
							goal={checks[index]!.goal}
							check={isCopy ? undefined : states?.[index]}
							isReached={isReached(index)}
							hidden={!shown.includes(index)}
						/>
					{/each}
				</ul>
				{#if hiddenCount > 0 && !(isFolded && isShort)}<p class="more">
						{t.more(hiddenCount)}
					</p>{/if}
			{/if}
			{#if guide.step.always && lessonNav.isSimulated && !isCopy}
				<Invariants
					invariants={guide.step.always}
					states={shownState?.always}
					source={{ cluster: session.facts.cluster }}
					failed={session.facts.pastView ? -1 : guide.broken}
				/>
			{/if}
			<Message {session} {finding} done={isFinished ? done : ''} />
		</div>
	</div>
{/if}
{@render foot(narrow && hasList ? line : undefined)}

<style>
	.goals {
		--side: 1.625rem;
		--goal-gap: 0.375rem;
		position: relative;
		flex: none;
		/* The box only scrolls if it would leave no room for the footer and a few lines of the text. */
		max-height: max(45%, 100% - 12rem);
		padding: 0.625rem var(--side);
		border-top: 1px solid var(--line);
		background: var(--paper);
		outline-offset: -2px;
		overflow-y: auto;
	}

	.dense {
		--side: 1.125rem;
		--goal-gap: 0.1875rem;
		--goal-font: 0.8125rem;
		--goal-line: 1.25rem;
		padding-block: 0.5rem;
	}

	.compact {
		max-height: 50%;
	}

	.narrow {
		max-height: 36vh;
	}

	/* Only unusually long advice has to scroll, so that the terminal keeps some rows. */
	.folded-note {
		flex: none;
		max-height: 20vh;
		overflow-y: auto;
		padding: 0.1875rem 0.625rem;
		background: var(--honey-soft);
		font-size: 0.75rem;
		line-height: 1.35;
		overflow-wrap: anywhere;
		cursor: pointer;
	}

	.all,
	ul:not([hidden]) {
		display: grid;
		gap: 0.375rem;
		grid-template-columns: minmax(0, 1fr);
	}

	ul:not([hidden]) {
		gap: var(--goal-gap);
	}

	.more {
		padding-left: 1.875rem;
		color: var(--ink-3);
		font-size: 0.8125rem;
		line-height: 1.45;
	}

	/* Reserve a column for the expand button. */
	.folds :global(li:not([hidden])) {
		grid-template-columns: 20px minmax(0, 1fr) auto 1.75rem;
	}

	.folds > :global(p:is(.more, .todo, .reached)),
	.folds > ul[hidden] + :global(:not(#test-status)),
	.folds > ul[hidden] + :global(#test-status .tried > p:first-child) {
		padding-right: 2.5rem;
	}

	.fold {
		display: flex;
		align-items: center;
		gap: 0.25rem;
		min-height: 1.5rem;
		margin: -0.25rem 0 0.25rem;
		color: var(--ink-2);
		font-size: 0.8125rem;
	}

	.corner {
		position: absolute;
		top: 0.25rem;
		right: 0.375rem;
		gap: 0.125rem;
		min-height: 2.25rem;
		margin: 0;
		padding: 0 0.5rem;
		font: 400 0.75rem/1 var(--mono);
		outline-offset: -2px;
	}

	.compact .corner {
		top: 0;
	}

	.fold[aria-expanded='false'] > :global(svg) {
		rotate: 180deg;
	}
</style>
