<!--
	@component Draws one node's part of the networks' wires, and its containers below them. From each wire that the node
	uses, a drop runs down past the containers, with a branch to every address on that network.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { dropX, presenceOf, WIRING, type Member, type Network, type NodeWiring } from './wires.ts';

	interface Props {
		node: string;
		wiring: NodeWiring;
		networks: readonly Network[];
		/** The number of wires per overlay network, which is one for each side of a partition. */
		sides: number;
		/** The side that this node is on. */
		side: number;
		box: Snippet<[Member]>;
	}

	let { node, wiring, networks, sides, side, box }: Props = $props();
	let drops = $derived(wiring.drops.map((drop, i, all) => ({ ...drop, x: dropX(i, all.length) })));
	let indent = $derived(dropX(0, drops.length) + WIRING.drop);
	/** The distance from the bottom of a box to its last address: the border and the padding, in px. */
	const FOOT = 2;

	/** Returns the y coordinate of the wire that this node is connected to. Overlays come first, with a wire per side. */
	function wireY(network: number): number {
		const above = networks.slice(0, network).reduce((sum, { isListed }) => sum + (isListed ? sides : 1), 0);
		return (above + (networks[network]!.isListed ? side : 0) + 0.5) * WIRING.wire;
	}
</script>

<div class="wires" style:--row="{WIRING.wire}px" aria-hidden="true">
	{#each networks as network, i (i)}
		{#if network.isListed}
			{const presence = $derived(presenceOf(network, node))}
			{#each { length: sides }, line (line)}
				<div>
					<span class="wire {line === side ? presence : 'passing'}"></span>
					{#if line === side && presence === 'unknown'}<b>?</b>{/if}
				</div>
			{/each}
		{:else}
			<div>
				{#if network.attached[node]?.length}<span class="local"></span>{/if}
			</div>
		{/if}
	{/each}
	{#each drops as { network, last, isLive, x } (network)}
		{#if last >= 0}<i class="drop" style:left="{x}px" style:top="{wireY(network)}px"></i>{/if}
		<i class={['stop', { off: !isLive }]} style:left="{x}px" style:top="{wireY(network)}px"></i>
	{/each}
</div>
{#each wiring.members as member, m (member.id)}
	<div class="member" style:padding-left="{indent}px">
		{#each drops as { network, last, x } (network)}
			{const index = $derived(member.connections.findIndex((one) => one.network === network))}
			{const bottom = $derived(`${FOOT + (member.connections.length - index - 0.5) * WIRING.address}px`)}
			{#if m <= last}<i class="drop" style:left="{x}px" style:bottom={m === last ? bottom : undefined}></i>{/if}
			{#if index >= 0}<i class="branch" style:left="{x}px" style:width="{indent - x}px" style:bottom></i>{/if}
		{/each}
		{@render box(member)}
	</div>
{/each}

<style>
	.wires,
	.member {
		position: relative;
	}

	.wires > div {
		position: relative;
		display: grid;
		align-items: center;
		height: var(--row);
	}

	.member {
		padding: 4px 8px 0 0;
	}

	.present,
	.absent,
	.local {
		height: 8px;
		border-block: 1px solid var(--line-2);
	}

	.present {
		background: color-mix(in srgb, var(--vx) 50%, var(--panel));
	}

	.absent {
		border-block-style: dashed;
	}

	/* A thin line claims nothing about this node: the wire only leads on to the next one. */
	.unknown,
	.passing {
		border-top: 1px solid var(--line-2);
	}

	b {
		position: absolute;
		left: calc(50% - 0.5rem);
		width: 1rem;
		background: var(--panel);
		color: var(--ink-2);
		font-size: 0.75rem;
		line-height: 1;
		text-align: center;
	}

	.local {
		margin: 0 8px 0 5px;
		border: 1px solid var(--line-2);
		border-radius: 4px;
		background: var(--hatch);
	}

	i {
		position: absolute;
		background: var(--ink-2);
	}

	.drop {
		top: 0;
		bottom: 0;
		width: 1px;
	}

	.branch {
		height: 1px;
	}

	.stop {
		width: 9px;
		height: 9px;
		margin: -4.5px -4px;
		border: 1.5px solid var(--ink);
		border-radius: 50%;
		background: var(--ink);
	}

	.off {
		background: var(--panel);
	}
</style>
