<!-- @component Lists an incident's goals with the results of the last test, and the risks that a fix leaves. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { whyFixFailed } from '../../../../common/fix-failure.ts';
	import { checksOf } from '../../../../core/lesson/lesson-types.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Goal from '../goals/Goal.svelte';
	import GoalLine from '../goals/GoalLine.svelte';
	import { useNarrow } from '../narrow.ts';
	import TestActivity from '../testing/TestActivity.svelte';
	import { TESTING_TEXTS } from '../testing/texts.ts';
	import Tried from '../testing/Tried.svelte';
	import { fixTestOf } from './fix-test.svelte.ts';
	import { isRecovering } from './recovering.ts';
	import Remarks from './Remarks.svelte';
	import { incidentTexts } from './texts.ts';

	let { session, foot }: { session: Session; foot: Snippet<[Snippet | undefined]> } = $props();
	const narrow = useNarrow();
	const { settings, lessonNav, workspace } = useApp();
	const { guide } = lessonNav;
	let t = $derived(incidentTexts(settings));
	let checks = $derived(checksOf(guide.step));
	let test = $derived(fixTestOf(session));
	let failure = $derived(test.failure);
	let isPassed = $derived(guide.isDone && !test.isRunning && !failure && test.report !== 'crashed');
	let lesson = $derived(lessonNav.lesson!);
	let canHaveRisks = $derived(!!lesson.incident!.remarks || checks.some(({ keep }) => keep));
	let list = $derived(test.trials?.trials.length ? test.trials : undefined);
	/** The explanation of the test failure, in the current language. */
	let note = $derived(failure ? whyFixFailed(failure, guide.step, t) : '');
	let status = $derived.by(() => {
		if (session.phase !== 'live') return t.preparing;
		if (isPassed) return test.isRepeat && test.report ? t.passedAgain : t.passed;
		if (test.isRunning) return t.testing;
		if (test.report === 'crashed') return t.crashed;
		return failure ? (guide.isDone ? t.stillSolved : t.notPassed) : '';
	});

	/** The narrow layout opens the list for each test and its verdict, until the learner closes it. */
	let isWanted = $derived(status !== '');
	let isOpen = $derived(!narrow || (isWanted && narrow.front === 'lesson'));
	$effect(() => {
		if (narrow && test.isRunning) workspace.showLesson();
	});

	/** On a desktop, the goals and the tests fold away when the debrief opens, and come back for the next test. */
	let isFoldable = $derived(!narrow && !session.isCauseHidden);
	let isFolded = $derived(isFoldable);
	$effect(() => {
		if (test.isRunning) isFolded = false;
	});

	function toggle(): void {
		isWanted = !isOpen;
		workspace.showLesson();
	}

	function showFailure(goals: HTMLElement): void {
		const goal = failure && !list && goals.children[failure.passed];
		if (goal) requestAnimationFrame(() => goal.scrollIntoView({ block: 'nearest' }));
	}
</script>

{#snippet line()}
	<GoalLine isFinished={isPassed} share={(failure?.passed ?? 0) / checks.length} {isOpen} onclick={toggle}>
		{settings.t.goals.title}
	</GoalLine>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
	class={['goals', { narrow }]}
	hidden={!isOpen}
	id="goals"
	role="group"
	aria-label={settings.t.goals.title}
	tabindex="0"
	aria-live="polite"
>
	{#if isFoldable && (list ?? failure ?? !guide.isDone)}
		<button
			class={['button ghost small', { beside: isPassed }]}
			aria-expanded={!isFolded}
			onclick={() => (isFolded = !isFolded)}
		>
			{isPassed ? t.tests : settings.t.goals.title}<Icon name={isFolded ? 'chevron-right' : 'chevron-down'} size={14} />
		</button>
	{/if}
	<!-- Hide the goals once the incident has ended, to leave space for the debrief. -->
	<ul
		hidden={isFolded || (guide.isDone ? !failure : session.isCauseHidden && !session.isUnsolved)}
		{@attach showFailure}
	>
		{#each checks as { goal }, index (index)}
			<Goal
				goal={failure && index > failure.passed ? `${goal} <small>${t.untested}</small>` : goal}
				check={undefined}
				isReached={index < (failure?.passed ?? 0)}
				say={index === failure?.passed && !list ? note : ''}
				hidden={guide.isDone && index !== failure?.passed}
			/>
		{/each}
	</ul>
	{#if status && !(list && failure)}
		<p class={{ reached: isPassed }}>
			{#if isPassed}<Icon name="check" size={18} />{/if}{status}
		</p>
	{/if}
	{#if list && session.phase === 'live'}
		<div hidden={isFolded}>
			{#key list}<Tried
					{session}
					{list}
					title={failure ? status : (TESTING_TEXTS[settings.language].current?.testing.tried ?? '')}
					report={failure?.report}
					{note}
				/>{/key}
		</div>
	{/if}
	{#if test.isRunning}<TestActivity {session} />{/if}
	<!-- Remount the remarks after each test, because they describe the most recent passing fix. -->
	{#if isPassed && canHaveRisks && session.phase === 'live'}
		{#key session.initial}<Remarks {session} {lesson} />{/key}
	{/if}
	{#if isPassed && isRecovering(session)}<p>{t.recovering}</p>{/if}
</div>
{@render foot(narrow && line)}

<style>
	.goals:not([hidden]),
	ul:not([hidden]) {
		display: grid;
		gap: 0.5rem;
		grid-template-columns: minmax(0, 1fr);
	}

	.goals {
		position: relative;
		flex: none;
		max-height: 45%;
		padding: 0.75rem 1.625rem;
		border-top: 1px solid var(--line);
		background: var(--paper);
		outline-offset: -2px;
		overflow-y: auto;
	}

	p {
		display: flex;
		gap: 0.625rem;
		color: var(--ink-2);
		font-size: 0.875rem;
		line-height: 1.45;
	}

	ul :global(small) {
		color: var(--ink-2);
		font-size: 0.8125rem;
		white-space: nowrap;
	}

	.reached {
		color: var(--ok-ink);
		font-weight: 600;
	}

	button {
		justify-self: start;
		margin: -0.375rem -0.625rem;
	}

	.beside {
		position: absolute;
		top: 0.75rem;
		right: 1.625rem;
	}

	.beside ~ .reached {
		padding-right: 4.5rem;
	}

	.narrow {
		max-height: 24vh;
		padding: 0.5rem 1.125rem;
	}
</style>
