<!-- @component Shows one goal of a step and its progress. -->
<script lang="ts">
	import { tiePunctuation } from '../../../../common/tie-punctuation.ts';
	import type { CheckState } from '../../../../core/lesson/run/runner.ts';
	import ProgressCell from '../../../ui/icons/ProgressCell.svelte';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import GoalNote from './GoalNote.svelte';
	import { useLessonText } from '../lesson-text.ts';

	interface Props {
		/** The goal's text, as inline HTML. */
		goal: string;
		check: CheckState | undefined;
		isReached: boolean;
		/** HTML that says why an incident's test has failed. A step has one message below all of its goals instead. */
		say?: string;
		hidden: boolean;
	}

	let { goal, check, isReached, say = '', hidden }: Props = $props();
	const ownText = useLessonText();
	const { settings } = useApp();
	let t = $derived(settings.t.goals);
	let progress = $derived(check?.hasMoved && !check.passed ? check.progress : undefined);
	/** Hide a full count, such as "3 of 3", while another condition is unmet, so that the goal doesn't look reached. */
	let count = $derived(progress && progress.reached < progress.wanted ? progress : undefined);
	let share = $derived(progress?.wanted ? Math.min(progress.reached, progress.wanted - 1) / progress.wanted : 0);
</script>

<li {hidden} data-reached={isReached ? '' : undefined}>
	<span class="cell"><ProgressCell state={isReached ? 'reached' : 'goal'} {share} size={20} /></span>
	<span class="visually-hidden">{isReached ? t.state.done : share > 0 ? t.state.underWay : t.state.todo}</span>
	<span class="goal" {...ownText()}>{@html tiePunctuation(goal)}</span>
	{#if count}
		<span class="count">{t.progress(count.reached, count.wanted)}</span>
	{/if}
	{#if say !== ''}<GoalNote>{t.notYet}{t.space}{@html tiePunctuation(say)}</GoalNote>{/if}
</li>

<style>
	li:not([hidden]) {
		display: grid;
		grid-template-columns: 20px minmax(0, 1fr) auto;
		gap: 0.125rem 0.625rem;
		align-items: start;
		font-size: var(--goal-font, 0.875rem);
		line-height: var(--goal-line, 1.45);
	}

	.cell {
		display: block;
	}

	.goal :global(code) {
		padding: 0.0625rem 0.3125rem;
		border-radius: 3px;
		background: var(--sunk);
		font-size: 0.93em;
		font-weight: 600;
	}

	.count {
		color: var(--ink-3);
		font: 600 0.75rem/1.6875 var(--mono);
	}
</style>
