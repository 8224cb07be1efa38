<!-- @component A shared puzzle's symptom and goals, in the place of a lesson. Once it has ended, it lists what happened. -->
<script lang="ts">
	import { worded } from '../../../common/test-report.ts';
	import { INCIDENT_TEXTS } from '../../catalog/incidents.ts';
	import ActionList from '../../course/lesson/incident/ActionList.svelte';
	import { learnerActionRows } from '../../course/lesson/incident/debrief-data.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import ProgressCell from '../../ui/icons/ProgressCell.svelte';
	import Coded from '../../ui/widgets/Coded.svelte';
	import { endPuzzle, fixCheckOf } from './fix-check.svelte.ts';
	import { historyRows } from './history-rows.ts';
	import { PUZZLE_TEXTS } from './texts.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(PUZZLE_TEXTS[settings.language]);
	let { puzzle, puzzleEnd, arrival } = $derived(session);
	let check = $derived(fixCheckOf(session));
	let shortfalls = $derived(typeof check.result === 'object' ? check.result : undefined);
	let isSolved = $derived(puzzleEnd === 'solved');
	let isBusy = $derived(check.isRunning || session.phase !== 'live');
	let status = $derived.by(() => {
		if (check.isRunning) return t.testing;
		if (check.result === 'crashed') return t.crashed;
		return isSolved ? t.solved : shortfalls ? t.notYet : '';
	});
	let hasDebrief = $derived(!!puzzleEnd && session.phase === 'live' && !!INCIDENT_TEXTS[settings.language].current);
	let history = $derived(historyRows(session.facts.present.cluster, session.initial!.recording, arrival));
	/** How many of the sender's actions are folded away, because things still worked after the next one had begun. */
	let folded = $derived.by(() => {
		const workedAt = Math.min(...(puzzle?.goals.map((goal) => goal.workedAt) ?? []));
		return Math.max(
			0,
			history.findLastIndex((row) => row.t! <= workedAt)
		);
	});
	let own = $derived(learnerActionRows(session.facts.present.cluster, session.inputs, arrival, Infinity));
	let statusLine = $state<HTMLElement>();

	$effect(() => check.keepReady());

	/** Runs what a button does, and keeps the focus in the pane if that removes the button. */
	async function press(action: () => unknown): Promise<void> {
		const button = document.activeElement;
		const before = puzzleEnd;
		await action();
		if (session.puzzleEnd !== before && [button, document.body].includes(document.activeElement)) statusLine?.focus();
	}
</script>

<section id="lesson" tabindex="-1" aria-label={t.kind}>
	{#if puzzle}
		<p class="aside">{t.kind}</p>
		<h2>{puzzle.symptom || t.title}</h2>
		<ul id="goals" aria-label={t.goalsTitle}>
			{#each puzzle.goals as goal, i (i)}
				{const shortfall = $derived(shortfalls?.[i])}
				{const isReached = $derived(isSolved || (shortfalls !== undefined && !shortfall))}
				<li data-reached={isReached ? '' : undefined}>
					<ProgressCell state={isReached ? 'reached' : 'goal'} size={20} />
					<span>
						<span class="visually-hidden">{settings.t.goals.state[isReached ? 'done' : 'todo']}</span>
						<Coded text={worded(goal, t.goals)} />
						{#if shortfall}<small><Coded text={worded(shortfall, t.shortfalls)} /></small>{/if}
					</span>
				</li>
			{/each}
		</ul>
		{#if !isSolved}
			<button
				class={['button', { primary: !isBusy }]}
				aria-disabled={isBusy}
				onclick={() => void press(() => check.run())}
			>
				{t.fixed}
			</button>
		{/if}
		<p class={['status', { solved: isSolved }]} role="status" tabindex="-1" bind:this={statusLine}>
			{#if isSolved}<Icon name="check" size={18} />{/if}{status}
		</p>
		{#if !puzzleEnd}
			<p class="aside">{t.veil}</p>
			<button class="jump" onclick={() => void press(() => endPuzzle(session, 'shown'))}>{t.giveUp}</button>
		{:else if hasDebrief}
			<h3 id="debrief">{t.happened}</h3>
			{#if folded > 0}
				<details>
					<summary>{t.earlier(folded)}</summary>
					<ActionList rows={history.slice(0, folded)} />
				</details>
			{/if}
			<ActionList rows={history.slice(folded)} />
			{#if own.length > 0}
				<h3>{t.yours}</h3>
				<ActionList rows={own} />
			{/if}
		{/if}
	{/if}
</section>

<style>
	section {
		position: relative;
		flex: 1;
		min-width: 0;
		min-height: 0;
		padding: 1rem 1.25rem 2rem;
		overflow: auto;
		outline: none;
		background: var(--panel);
		font-size: 0.9375rem;
		line-height: 1.5;
	}

	h2 {
		margin-top: 0.25rem;
		font-size: 1.1875rem;
		font-weight: 650;
		line-height: 1.3;
		overflow-wrap: anywhere;
	}

	h3 {
		margin-block: 1rem 0.375rem;
		font-size: 0.9375rem;
		font-weight: 650;
	}

	ul {
		display: grid;
		gap: 0.5rem;
		margin-block: 0.875rem;
		list-style: none;
	}

	li {
		display: grid;
		grid-template-columns: 20px minmax(0, 1fr);
		gap: 0.625rem;
	}

	small {
		display: block;
		color: var(--bad-ink);
		font-size: 0.84375rem;
	}

	.aside,
	summary,
	.jump {
		color: var(--ink-2);
		font-size: 0.84375rem;
	}

	summary,
	.jump {
		min-height: var(--hit);
		align-content: center;
		cursor: pointer;
	}

	.jump {
		text-decoration: underline;
		text-underline-offset: 0.2em;
	}

	.status {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		margin-block: 0.5rem;
		outline: none;
		font-weight: 600;
	}

	.solved {
		color: var(--ok-ink);
	}
</style>
