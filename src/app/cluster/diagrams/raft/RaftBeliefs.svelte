<!-- @component A table with each manager's own view of the cluster. Values that differ from the leader's are bold. -->
<script lang="ts">
	import type { RaftViewModel } from '../../../../core/view/raft/raft.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Machine from '../glyphs/Machine.svelte';

	let { view, texts, now }: { view: RaftViewModel; texts: ClusterTexts; now: number } = $props();
	const MAX_SERVICES = 3;
	let b = $derived(texts.raft.belief);
	let newest = $derived(Math.max(0, ...view.beliefs.map(({ storeIndex }) => storeIndex)));
	let services = $derived(
		[...new Set(view.beliefs.flatMap(({ services }) => services.map(({ name }) => name)))].slice(0, MAX_SERVICES)
	);
</script>

{#snippet cell(head: string, [what, detail]: [string, string], differs = false)}
	<td class:differs data-head={head}><span>{what} <small>{detail}</small></span></td>
{/snippet}

<div class="beliefs page-sized">
	<table aria-label={texts.raft.seenBy}>
		<thead>
			<tr>
				{#each [b.columns.manager, b.columns.leader, b.columns.nodes, ...services, b.columns.change] as head, i (i)}
					<th scope="col">{head}</th>
				{/each}
			</tr>
		</thead>
		<tbody>
			{#each view.beliefs as belief, i (belief.machine)}
				{@const manager = view.managers[i]!}
				<tr>
					<th scope="row">
						<svg width="18" height="18" viewBox="-9 -9 18 18" aria-hidden="true">
							<Machine mark={{ ...manager.mark, shape: 'manager', leader: manager.role === 'leader' }} r={6} />
						</svg>
						{belief.machine}
					</th>
					{#if belief.role === 'stopped'}
						<td colspan={2 + services.length}><small>{b.head(belief)}</small></td>
					{:else}
						{@render cell(b.columns.leader, b.leader(belief, now), belief.differs.leader)}
						{@render cell(b.columns.nodes, b.nodes(belief), belief.differs.nodes)}
						{#each services as name, n (name)}
							{@const own = belief.services.find((service) => service.name === name)}
							{@const [what, upTo] = own
								? b.service(own.running, own.wanted, belief.storeIndex, belief.storeIndex < newest - 1)
								: ['–', '']}
							{@render cell(name, [what, n === services.length - 1 ? upTo : ''], belief.differs.services)}
						{/each}
					{/if}
					{@render cell(b.columns.change, b.change(belief.can))}
				</tr>
			{/each}
		</tbody>
	</table>
</div>

<style>
	.beliefs {
		container-type: inline-size;
		background: var(--panel);
	}

	table {
		width: 100%;
		border-spacing: 0;
		font-size: 0.75rem;
		font-variant-numeric: tabular-nums;
		line-height: 1.125rem;
	}

	th,
	td {
		padding: 0.1875rem 0 0.1875rem 0.875rem;
		border-top: 1px solid var(--line);
		text-align: left;
		vertical-align: top;
	}

	thead th {
		color: var(--ink-2);
		font-weight: 600;
	}

	tbody th {
		font-family: var(--mono);
		font-weight: 600;
		white-space: nowrap;
	}

	svg {
		display: inline;
		vertical-align: top;
	}

	small {
		margin-left: 0.125rem;
		color: var(--ink-2);
		font-size: inherit;
	}

	.differs span,
	.differs small {
		color: var(--ink);
		font-weight: 600;
	}

	/* In a narrow panel, show each manager as a block of labelled values instead of a table row. */
	@container (max-width: 36rem) {
		thead {
			display: none;
		}

		tr {
			display: block;
			padding: 0.375rem 0.875rem 0.375rem 0;
			border-top: 1px solid var(--line);
		}

		th,
		td {
			display: flex;
			gap: 0.5rem;
			padding-block: 0;
			border: 0;
		}

		td[data-head]::before {
			content: attr(data-head);
			flex: 0 0 7.5rem;
			color: var(--ink-2);
			overflow-wrap: anywhere;
		}
	}
</style>
