<!--
	@component Draws each overlay network as a horizontal line across the nodes, with its services above the line and its
	containers below. Containers on the same line can reach each other, so a partitioned network has one line per side,
	and a bridge network has one on each node.
-->
<script lang="ts">
	import type { Attached, NetworkMark, NetworksViewModel } from '../../../../core/view/networks.ts';
	import { letterOf } from '../../../../core/view/text/networks.ts';
	import { attachedTo, networksText, optionsOf, stateOf } from '../../../../languages/narration/networks-text.ts';
	import { isUnnoticed } from '../../../../core/view/machine-mark.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import MachineGlyph from '../../../ui/icons/MachineGlyph.svelte';
	import type { DrawingProps } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import { serviceStyle } from '../glyphs/service-style.ts';
	import { roving } from '../frame/roving.ts';
	import { availableSpace } from '../frame/size.svelte.ts';
	import SmallList from '../frame/SmallList.svelte';
	import { lineOf } from './wires.ts';
	import { networksZoom } from './zoom.ts';

	let { view, size, language, onfocus, onmenu }: DrawingProps<NetworksViewModel> = $props();
	const uid = $props.id();

	/** Maximum number of nodes shown side by side. Larger clusters have one row per node. */
	const MAX_COLUMNS = 9;
	/** Maximum number of containers shown per network on each node. */
	const MAX_TASKS = 6;
	const MAX_ROWS = 12;

	let texts = $derived(CLUSTER_TEXTS[language].networks);
	let machineTexts = $derived(CLUSTER_TEXTS[language].machine);
	let sentence = $derived(networksText(view, language).sentence);
	let inRows = $derived(size === 'phone' || view.nodes.length > MAX_COLUMNS);
	let lines = $derived([...(view.sides.length > 0 ? view.sides : [[]]).keys()]);
	let hasOwn = $derived(view.networks.some(({ isIngress }) => !isIngress));

	/** Every container on an overlay network is also on docker_gwbridge. With several overlays, that's only listed as text. */
	let bridges = $derived(view.bridges.filter(({ name }) => !hasOwn || name !== 'docker_gwbridge'));
	// svelte-ignore state_referenced_locally
	const space = availableSpace(size, 0, 0);
	let zoom = $derived(space.isStage && !inRows && view.sides.length === 0 ? networksZoom(view, bridges, space) : 1);

	type Network = Pick<NetworkMark, 'name' | 'attached'>;

	/** Returns the nodes to show for a network. The row layout omits nodes that have no containers on the network. */
	function nodesOf({ attached }: Network): NetworksViewModel['nodes'] {
		return inRows ? view.nodes.filter(({ key }) => (attached[key] ?? []).length > 0) : view.nodes;
	}

	const lacking = ({ isListed }: NetworkMark): string[] =>
		view.nodes.filter(({ key }) => isListed[key] === false).map(({ mark }) => mark.machine);
</script>

{#snippet wires(machine: string, attached: readonly Attached[], isListed: boolean | undefined)}
	{@const own = lineOf(view, machine)}
	<div class="wires" aria-hidden="true">
		{#each lines as line (line)}
			<span
				class="wire"
				class:absent={isListed === false}
				class:stop={line === own && attached.length > 0}
				class:off={!attached.some((one) => one.isRunning)}
			></span>
		{/each}
	</div>
{/snippet}

{#snippet box(one: Attached, network: Network)}
	{@const look = one.task && serviceStyle(one.task.order)}
	{@const state = stateOf(one, language)}
	<div
		class="attached cell"
		class:idle={!one.isRunning}
		style:--service={look?.fill ?? 'var(--panel)'}
		data-mark="task {one.id}"
		data-address={one.address}
		data-seq={one.seq}
		data-machine={one.node}
		tabindex="-1"
		role="group"
		aria-label={texts.label(one, network.name, state)}
	>
		<strong>{one.name}</strong>
		<span>{one.address}</span>
		{#if !one.task}<small>{texts.container}</small>{/if}
		{#if !one.isRunning}<small>{state}</small>{/if}
	</div>
{/snippet}

<!-- `listed` is undefined for a bridge network. -->
{#snippet containers(network: Network, listed: NetworkMark['isListed'] | undefined)}
	{@const used = nodesOf(network)}
	{@const isPartial = Object.values(listed ?? {}).includes(false)}
	{#if used.length > 0}
		<div class="columns">
			{#each inRows ? used.slice(0, MAX_ROWS) : used as { key, mark } (key)}
				{@const attached = network.attached[key] ?? []}
				{@const isListed = listed?.[key]}
				<div class="on" role="group" aria-label={mark.machine}>
					{#if inRows}<p class="name">
							<MachineGlyph {mark} /><strong>{mark.machine}</strong>{#if view.sides.length > 0}<span
									>{texts.side(letterOf(lineOf(view, mark.machine)))}</span
								>{/if}
						</p>
					{:else if listed}{@render wires(mark.machine, attached, isListed)}
					{:else if attached.length > 0}<div class="wires" aria-hidden="true">
							<span class="local stop"></span>
						</div>{/if}
					{#each attached.slice(0, MAX_TASKS) as one (one.id)}{@render box(one, network)}{/each}
					{#if attached.length > MAX_TASKS}<p class="none">{texts.moreTasks(attached.length - MAX_TASKS)}</p>
					{:else if attached.length === 0 && isPartial && isListed !== undefined}<p class="none">
							{isListed ? texts.listed : texts.notListed}
						</p>{/if}
				</div>
			{/each}
			{#if inRows && used.length > MAX_ROWS}<p class="none">{texts.moreNodes(used.length - MAX_ROWS)}</p>{/if}
		</div>
	{/if}
{/snippet}

{#if !view.inSwarm}
	<Empty title={texts.noSwarm.title} command="docker swarm init" text={texts.noSwarm.text} peek={size === 'peek'} />
{:else if size === 'peek'}
	<SmallList items={view.networks} itemHeight={36} label={sentence}>
		{#snippet item(network)}
			<strong class="network">{network.name}</strong>
			<span class="connected">{texts.connected(attachedTo(network).filter(({ isRunning }) => isRunning).length)}</span>
			<div class="nodes" aria-hidden="true">
				{#each view.nodes as { key } (key)}
					<i class:uses={(network.attached[key] ?? []).some(({ isRunning }) => isRunning)}></i>
				{/each}
			</div>
		{/snippet}
	</SmallList>
{:else}
	<div style:zoom={zoom === 1 ? undefined : zoom}>
		<div
			class="networks page-sized {size}"
			class:rows={inRows}
			style:--nodes={view.nodes.length}
			role="group"
			aria-label={texts.name}
			aria-describedby="{uid}-sentence"
			use:roving={{ onfocus, onmenu, stop: true }}
		>
			<p class="visually-hidden" id="{uid}-sentence">{sentence}</p>
			{#if view.isOld}<p class="notice">{CLUSTER_TEXTS[language].replicas.old}</p>{/if}
			{#if view.sides.length > 0}<p class="notice">{texts.split(view.sides)}</p>{/if}
			{#if !inRows}
				<div class="columns heads">
					{#each view.nodes as { key, mark } (key)}
						<div
							class="node cell"
							class:far={mark.state === 'down' || isUnnoticed(mark)}
							data-mark="node {key}"
							data-machine={mark.machine}
							data-seq={mark.seq}
							tabindex="-1"
							role="group"
							aria-label={machineTexts.label(mark)}
						>
							<p><MachineGlyph {mark} /><strong>{mark.machine}</strong></p>
							<p>{machineTexts.head(mark)}</p>
							{#if view.sides.length > 0}<p>{texts.side(letterOf(lineOf(view, mark.machine)))}</p>{/if}
						</div>
					{/each}
				</div>
			{/if}
			{#each view.networks as network (network.id)}
				<section data-network={network.name} aria-label={network.name}>
					<div class="about">
						<h2>{network.name}</h2>
						<code>{network.subnet}</code>
						{#each optionsOf(network, language) as option (option)}<span class="option">{option}</span>{/each}
						{#each network.services as service (service.id)}
							<p
								class="service cell"
								style:--service={serviceStyle(service.order).fill}
								data-mark="service {service.id}"
								data-seq={service.seq}
								tabindex="-1"
								role="group"
								aria-label={texts.service(service, network.isIngress)}
							>
								<strong>{service.name}</strong>
								{#if service.vip}<span>{texts.vip} <code>{service.vip}</code></span>{:else}<span>{texts.noVip}</span
									>{/if}
								{#if network.isIngress}
									<span>{texts.noDns}</span>
								{:else}
									<span
										>{texts.dns}
										{#each service.names as name, i (i)}{i > 0 ? texts.comma : ''}<code>{name}</code>{/each}</span
									>
									{#if !service.isRunning}<span>{texts.unknown}</span>{/if}
								{/if}
							</p>
						{:else}
							{#if attachedTo(network).length === 0}<p class="none">{texts.empty}</p>{/if}
						{/each}
						{#if inRows && lacking(network).length > 0}<p class="none">
								{texts.missingOn(network.name, lacking(network))}
							</p>{/if}
					</div>
					{@render containers(network, network.isListed)}
				</section>
			{/each}
			{#each bridges as bridge (bridge.name)}
				<section data-bridge={bridge.name} aria-label={bridge.name}>
					<div class="about">
						<h2>{bridge.name}</h2>
						{#each bridge.subnets as subnet (subnet)}<code>{subnet}</code>{/each}
						<span class="option">{texts.separate}</span>
					</div>
					{@render containers(bridge, undefined)}
				</section>
			{/each}
			{#if !hasOwn && view.bridges.length === 0}<p class="notice">
					<code>docker network create -d overlay NAME</code>
					{texts.more}
				</p>{/if}
		</div>
	</div>
{/if}

<style>
	.networks {
		min-width: calc(var(--nodes) * 7.25rem + 2rem);
		padding: 0.25rem 1rem 0.375rem;
	}

	.networks.rows {
		min-width: 0;
	}

	.columns {
		display: grid;
		grid-template-columns: repeat(var(--nodes), minmax(0, 1fr));
	}

	.rows .columns {
		display: block;
	}

	.notice {
		margin-bottom: 0.25rem;
		line-height: 1.5;
	}

	section + .notice {
		margin-top: 0.25rem;
		color: var(--ink-2);
	}

	.node {
		display: flex;
		flex-wrap: wrap;
		align-content: start;
		gap: 0 0.5rem;
		padding: 0.25rem 0.375rem;
		border-radius: 4px;
		cursor: pointer;
	}

	.node p {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		color: var(--ink-2);
		font-size: 0.75rem;
		line-height: 1.4;
	}

	.node strong,
	.name strong {
		color: var(--ink);
		font: 600 0.8125rem/1.4 var(--mono);
		overflow-wrap: anywhere;
	}

	.far strong {
		color: var(--ink-2);
	}

	.node:hover,
	.attached:hover,
	.service:hover {
		background: var(--hover);
	}

	section {
		padding: 0.3125rem 0;
		border-top: 1px solid var(--line-2);
	}

	.about,
	.service {
		display: flex;
		flex-wrap: wrap;
		align-items: baseline;
		gap: 0.125rem 0.75rem;
	}

	h2 {
		font: 600 0.875rem/1.5 var(--mono);
	}

	code {
		color: var(--ink);
		font-size: 0.78125rem;
		overflow-wrap: anywhere;
	}

	.option {
		padding: 0 0.375rem;
		border: 1px solid var(--line-2);
		border-radius: 3px;
		font-size: 0.75rem;
		line-height: 1.4;
	}

	.service {
		padding: 0 0.375rem 0 0.5rem;
		border-left: 5px solid var(--service);
		color: var(--ink-2);
		font-size: 0.78125rem;
		line-height: 1.5;
	}

	.service strong {
		color: var(--ink);
		font: 600 0.78125rem/1.5 var(--mono);
	}

	.none {
		color: var(--ink-2);
		font-size: 0.78125rem;
		line-height: 1.6;
	}

	.on {
		min-width: 0;
	}

	.wires {
		display: grid;
		gap: 4px;
		margin: 0.375rem 0 0.3125rem;
	}

	/* The network's line crosses every node, but only nodes with attached containers get a connection point. */
	.wire,
	.local {
		position: relative;
		height: 8px;
		border-block: 1px solid var(--line-2);
		background: color-mix(in srgb, var(--vx) 50%, transparent);
	}

	.absent {
		border-block-style: dashed;
		background: none;
	}

	.local {
		margin-right: 1.5rem;
		border: 1px solid var(--line-2);
		border-radius: 4px;
		background: var(--hatch);
	}

	.stop::after {
		content: '';
		position: absolute;
		top: -3px;
		left: 0.75rem;
		width: 12px;
		height: 12px;
		border: 2px solid var(--ink);
		border-radius: 50%;
		background: var(--ink);
	}

	.stop.off::after {
		background: var(--panel);
	}

	.attached {
		display: flex;
		flex-wrap: wrap;
		align-items: baseline;
		gap: 0 0.5rem;
		margin: 0 0.375rem 0.1875rem 0;
		padding: 0.0625rem 0.25rem 0.0625rem 0.5rem;
		border: 1.4px solid var(--ink);
		border-radius: 4px;
		background: var(--panel);
		box-shadow: inset 5px 0 0 var(--service);
		line-height: 1.35;
		cursor: pointer;
	}

	.attached strong,
	.attached span {
		overflow-wrap: anywhere;
		font: 600 0.75rem/1.4 var(--mono);
	}

	.attached span {
		font-weight: 400;
	}

	.attached small {
		color: var(--ink-2);
		font-size: 0.71875rem;
	}

	.idle {
		border-style: dashed;
		border-color: var(--ink-3);
		box-shadow: none;
	}

	.rows .on {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		margin-top: 0.375rem;
		padding-left: 7rem;
	}

	.name {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 0.375rem;
		width: 7rem;
		margin-left: -7rem;
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	/* Put the label of the partition's side on its own line, below the machine's name. */
	.name span {
		width: 100%;
		padding-left: 1.375rem;
	}

	.network {
		font-family: var(--mono);
		font-weight: 600;
	}

	.connected {
		color: var(--ink-2);
	}

	.nodes {
		display: flex;
		align-items: center;
		gap: 3px;
		width: 100%;
		height: 12px;
		background: linear-gradient(var(--line-2), var(--line-2)) center / 100% 1px no-repeat;
	}

	.nodes i {
		flex: 0 1 10px;
		height: 10px;
		border: 1px solid var(--line-2);
		border-radius: 2px;
		background: var(--paper);
	}

	.nodes .uses {
		border-color: var(--ink);
		background: var(--ink);
	}
</style>
