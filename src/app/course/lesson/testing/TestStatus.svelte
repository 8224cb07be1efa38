<!--
	@component Shows the status of a step's tests, with buttons to inspect the tested copy of the cluster and to return.
	Screen readers get each status once, in order with the lesson's other announcements.
-->
<script lang="ts" module>
	/** The lists that have been read out. A list is shown anew after a look at the copy or at another step. */
	const spoken = new WeakSet<object>();
</script>

<script lang="ts">
	import { tick, untrack } from 'svelte';
	import { tiePunctuation } from '../../../../common/tie-punctuation.ts';
	import { checksOf } from '../../../../core/lesson/lesson-types.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { speech } from '../../../ui/dom/speech.svelte.ts';
	import { spokenText } from '../announcer.svelte.ts';
	import { reasonFor } from './reason.ts';
	import { stepTestOf } from '../../../simulation/autoplay/step-test.svelte.ts';
	import { reportIn } from './report.ts';
	import TestActivity from './TestActivity.svelte';
	import { TESTING_TEXTS, TRIAL_TEXTS } from './texts.ts';
	import Tried from './Tried.svelte';

	let { session }: { session: Session } = $props();
	const { settings, lessonNav, workspace } = useApp();
	const { guide } = lessonNav;
	let t = $derived(TESTING_TEXTS[settings.language].current?.testing);
	let test = $derived(stepTestOf(session));
	let checks = $derived(checksOf(guide.step));
	let tested = $derived(checks.filter((check) => check.test));
	let isCopy = $derived(session.facts.isCopy);
	/** The goal whose test has failed. The notice below the goals reports an invariant. */
	let failure = $derived.by(() => {
		const { result } = test;
		return isCopy ? test.watched : typeof result === 'object' && result.invariant === undefined ? result : undefined;
	});
	let note = $derived(failure ? reasonFor(session, lessonNav.lesson!, lessonNav.step, failure.goal, failure.say) : '');
	let say = $derived(reportIn(settings.language, failure?.report, note));
	let list = $derived(test.trials?.trials.length ? test.trials : undefined);

	// Load the list's words while the test is running, so that it's read out before the goal that it has reached.
	$effect(() => void (test.isRunning && TRIAL_TEXTS[settings.language].current));

	function announce(element: HTMLElement): void {
		if (!untrack(() => lessonNav.isSkipping)) speech.say(spokenText(element));
	}

	function announceList(element: HTMLElement): void {
		if (!spoken.has(list!)) announce(element);
		spoken.add(list!);
	}

	async function go(where: 'copy' | 'back'): Promise<void> {
		if (session.phase !== 'live') return;
		if (where === 'copy') workspace.showDiagram();
		const look = guide.toPreview();
		await (where === 'copy' ? test.inspect(look) : test.leaveCopy(look));
		await tick();
		// Restore focus, because the clicked button was removed. Look the element up by ID, since it may have been
		// recreated.
		document.getElementById('test-status')?.focus();
	}
</script>

<div id="test-status" tabindex="-1">
	{#if t && isCopy}
		<p><b>{t.copy}</b> {@html tiePunctuation(say)}</p>
		<button class="button primary" aria-disabled={session.phase !== 'live'} onclick={() => void go('back')}>
			{t.back}
		</button>
	{:else if t && !lessonNav.isSimulated}
		<p>{t.untested}</p>
		<ul>
			{#each tested as { goal }, index (index)}<li>{@html tiePunctuation(goal)}</li>{/each}
		</ul>
	{:else if t && list}
		{#key list}
			<Tried
				{session}
				{list}
				title={!failure ? t.tried : checks[failure.goal]?.test ? t.failed : t.didNotLast}
				report={failure?.report}
				{note}
				hasButton={failure !== undefined || guide.todo?.kind !== 'left'}
				onshown={announceList}
				oninspect={failure && (() => void go('copy'))}
			/>
		{/key}
	{:else if t && test.result === 'crashed' && !test.isRunning}
		<p {@attach announce}>{t.crashed}</p>
		<button class="button" onclick={() => void test.run()}>{t.again}</button>
	{:else if t && guide.state?.testRound !== undefined && !guide.isDone && guide.broken < 0}
		<p {@attach announce}>{t.running}</p>
		<TestActivity {session} />
	{/if}
</div>

<style>
	div {
		display: grid;
		gap: 0.375rem;
		grid-template-columns: minmax(0, 1fr);
		color: var(--ink-2);
		font-size: 0.8125rem;
		line-height: 1.45;
		outline: none;
	}

	/* Keep the empty live region in the DOM for screen readers, but take it out of the layout. */
	div:not(:has(*)) {
		position: absolute;
	}

	b {
		color: var(--ink);
		font-weight: 600;
	}

	button {
		justify-self: start;
	}

	ul {
		padding-left: 1.25rem;
		list-style: disc;
	}
</style>
