<!--
	@component The timeline's text alternative: a summary and a table of events with their causes, newest first. Clicking
	a row selects its event.
-->
<script lang="ts">
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { formatClock } from '../../ui/widgets/clock.ts';
	import { TimelineRows } from './timeline-rows.ts';
	import { EventExplainer } from '../explanation/event-explainer.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.time);
	const PAGE = 100;
	let shown = $state(PAGE);
	/** The event log. Only a new simulation or branch replaces it, so new events don't rebuild existing rows. */
	let log = $derived(session.facts.past);
	let ownSince = $derived(session.facts.past.ownSince);
	let rows = $derived(new TimelineRows(new EventExplainer(log.events, ownSince), settings.language));
	let table = $derived(rows.newest(shown, session.facts.past.events));
	/** Recompute the summary when new events arrive, but not on every clock tick. */
	let sentence = $derived.by(() => {
		const { timeline, cluster } = session.facts;
		const reign = timeline.currentTerm;
		return t.summary(
			formatClock(cluster.now),
			timeline.hadLeader ? (reign?.leader ?? '') : undefined,
			reign?.term ?? 0,
			timeline.commands,
			timeline.faults
		);
	});
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="text" role="region" aria-label={t.timeline} tabindex="0">
	<p>{sentence}</p>
	<table>
		<caption class="visually-hidden">{t.timeline}</caption>
		<thead>
			<tr>
				{#each t.head as head (head)}<th scope="col">{head}</th>{/each}
			</tr>
		</thead>
		<tbody>
			{#each table.rows as row (row.seq)}
				<tr class={row.kind}>
					<td><time>{formatClock(row.t)}</time></td>
					<th scope="row"><button onclick={() => session.selection.pin(row.seq)}>{row.text}</button></th>
					<td>{row.because}</td>
				</tr>
			{/each}
		</tbody>
	</table>
	{#if table.more}<button class="button small" onclick={() => (shown += PAGE)}>{t.older}</button>{/if}
</div>

<style>
	.text {
		flex: 1;
		align-self: stretch;
		min-width: 0;
		padding: 0.5rem 0.75rem;
		overflow: auto;
		background: var(--panel);
	}

	.text:focus-visible {
		outline-offset: -3px;
	}

	p {
		margin-bottom: 0.375rem;
		font-weight: 500;
	}

	table {
		width: 100%;
		border-collapse: collapse;
		font-size: 0.78125rem;
		line-height: 1.4;
	}

	th,
	td {
		padding: 0.1875rem 0.75rem 0.1875rem 0.375rem;
		border-bottom: 1px solid var(--line);
		font-weight: 500;
		text-align: left;
		vertical-align: top;
	}

	thead th {
		position: sticky;
		top: -0.5rem;
		background: var(--sunk);
		border-bottom-color: var(--line-2);
		font-weight: 600;
		white-space: nowrap;
	}

	time {
		font-family: var(--mono);
	}

	tbody button {
		min-height: max(1.5rem, calc(var(--hit) - 8px));
		font-weight: 600;
		text-align: left;
	}

	tbody button:hover {
		text-decoration: underline;
	}

	td:last-child {
		color: var(--ink-2);
	}

	.fault button {
		color: var(--bad-ink);
	}

	.text > .button {
		margin-top: 0.5rem;
	}
</style>
