<!-- @component What each manager holds for true, a card for each; what differs from the leader is set in bold. Takes `RaftViewModel`. -->
<script lang="ts">
	import type { RaftViewModel } from '../../core/view/raft.ts';
	import type { Words } from '../../languages/en/cluster.ts';
	import Machine from './glyphs/Machine.svelte';

	let { view, words, now }: { view: RaftViewModel; words: Words; now: number } = $props();
	let b = $derived(words.raft.belief);
	let newest = $derived(Math.max(0, ...view.beliefs.map(({ storeIndex }) => storeIndex)));
</script>

<div class="beliefs page-sized" role="group" aria-label={words.raft.seenBy}>
	{#each view.beliefs as belief, i (belief.machine)}
		{@const manager = view.managers[i]!}
		<table>
			<caption>
				<svg width="18" height="18" viewBox="-9 -9 18 18" aria-hidden="true">
					<Machine mark={{ ...manager.mark, shape: 'manager', leader: manager.role === 'leader' }} r={6} />
				</svg>
				<strong>{belief.machine}</strong>
				<span>{b.head(belief)}</span>
				{#if belief.isMinority}<em>{words.raft.minority}</em>{/if}
			</caption>
			<tbody>
				{#if belief.role !== 'stopped'}
					{@const leader = b.leader(belief, now)}
					{@const nodes = b.nodes(belief)}
					<tr class:differs={belief.differs.leader}
						><th scope="row">{b.rows.leader}</th><td>{leader[0]}</td><td>{leader[1]}</td></tr
					>
					<tr class:differs={belief.differs.nodes}
						><th scope="row">{b.rows.nodes}</th><td>{nodes[0]}</td><td>{nodes[1]}</td></tr
					>
					{#each belief.services.slice(0, 3) as service (service.name)}
						{@const cells = b.service(
							service.running,
							service.wanted,
							belief.storeIndex,
							belief.storeIndex < newest - 1
						)}
						<tr class:differs={belief.differs.services}
							><th scope="row">{service.name}</th><td>{cells[0]}</td><td>{cells[1]}</td></tr
						>
					{/each}
				{/if}
				{#each [b.change(belief.can)] as change (change[1])}
					<tr><th scope="row">{b.rows.change}</th><td>{change[0]}</td><td>{change[1]}</td></tr>
				{/each}
			</tbody>
		</table>
	{/each}
</div>

<style>
	.beliefs {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(min(100%, 19rem), 1fr));
		gap: 0.75rem;
		padding: 0 0.875rem 0.875rem;
	}

	table {
		display: block;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
	}

	caption {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		min-height: 2.125rem;
		padding: 0.25rem 0.75rem;
		border-bottom: 1px solid var(--line);
		text-align: left;
	}

	strong {
		font: 600 0.8125rem/1 var(--mono);
	}

	span {
		flex: 1;
		color: var(--ink-2);
		font-size: 0.78125rem;
		line-height: 1.3;
	}

	em {
		padding: 0.125rem 0.375rem;
		border-radius: 3px;
		background: var(--sunk);
		font-style: normal;
		font-size: 0.71875rem;
	}

	tbody {
		display: grid;
		grid-template-columns: auto auto 1fr;
		gap: 0.3125rem 1rem;
		padding: 0.5rem 0.75rem;
	}

	tr {
		display: contents;
	}

	th,
	td {
		padding: 0;
		font: 400 0.75rem/1.35 var(--mono);
		text-align: left;
	}

	th {
		font-weight: 400;
	}

	td:last-child {
		color: var(--ink-2);
		overflow-wrap: anywhere;
	}

	.differs td {
		color: var(--ink);
		font-weight: 600;
	}
</style>
