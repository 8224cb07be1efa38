<!--
	@component Draws each overlay network as a wire across the nodes, and each container once, connected to all of its
	networks. Containers on the same wire can reach each other, so a partitioned network has one wire per side, and a
	bridge network has one on each node. The networks' services are listed below.
-->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import type { NetworkMark, NetworksViewModel } from '../../../../core/view/networks.ts';
	import { letterOf } from '../../../../core/view/text/networks.ts';
	import { attachedTo, networksText, optionsOf } from '../../../../languages/narration/networks-text.ts';
	import { isUnnoticed } from '../../../../core/view/machine-mark.ts';
	import { NO_SUBJECT, type Subject } from '../../../../core/view/subject.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import MachineGlyph from '../../../ui/icons/MachineGlyph.svelte';
	import type { DrawingProps } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import { serviceStyle } from '../glyphs/service-style.ts';
	import { roving } from '../frame/roving.ts';
	import { availableSpace } from '../frame/size.svelte.ts';
	import SmallList from '../frame/SmallList.svelte';
	import LookupLine from './LookupLine.svelte';
	import NetworkMember from './NetworkMember.svelte';
	import NodeWires from './NodeWires.svelte';
	import { lineOf, WIRING, wiringOf, type Member, type Network } from './wires.ts';
	import { networksZoom } from './zoom.ts';

	interface Props extends DrawingProps<NetworksViewModel> {
		subject?: Subject | undefined;
	}

	let { view, now, size, language, subject = NO_SUBJECT, onfocus, onmenu }: Props = $props();
	const uid = $props.id();

	/** Maximum number of nodes shown side by side. Larger clusters have one row per node. */
	const MAX_COLUMNS = 9;
	const MAX_ROWS = 12;
	/** The width per node, in px, from which a box has room to name the network beside each address. */
	const NAMED_WIDTH = 290;
	/** The same for the interface's name alone. */
	const CARDS_WIDTH = 200;

	let texts = $derived(CLUSTER_TEXTS[language].networks);
	let machineTexts = $derived(CLUSTER_TEXTS[language].machine);
	let sentence = $derived(networksText(view, language).sentence);
	let inRows = $derived(size === 'phone' || view.nodes.length > MAX_COLUMNS);
	let sides = $derived(Math.max(1, view.sides.length));
	let hasOwn = $derived(view.networks.some(({ isIngress }) => !isIngress));

	/** Every container on an overlay network is also on docker_gwbridge. With several overlays, that's only listed as text. */
	let bridges = $derived(view.bridges.filter(({ name }) => !hasOwn || name !== 'docker_gwbridge'));
	// svelte-ignore state_referenced_locally
	const space = availableSpace(size, 0, 0);
	let networks = $derived<Network[]>([...view.networks, ...bridges]);
	let nodes = $derived(view.nodes.map((node) => ({ ...node, ...wiringOf(networks, node.key) })));
	let used = $derived(nodes.filter(({ members }) => members.length > 0));
	let serviceCount = $derived(view.networks.flatMap(({ services }) => services).length);
	let special = $derived(view.networks.filter((one) => one.encrypted || one.attachable || one.internal));
	let listLines = $derived(serviceCount + Math.min(1, special.length) + Number(view.lookup !== undefined));
	let zoom = $derived(
		space.isStage && !inRows && view.sides.length === 0 ? networksZoom(nodes, networks.length, listLines, space) : 1
	);
	let isNamed = $derived(inRows || space.width / zoom / nodes.length >= NAMED_WIDTH);
	let hasCards = $derived(inRows || space.width / zoom / nodes.length >= CARDS_WIDTH);

	const lacking = ({ isListed }: NetworkMark): string[] =>
		view.nodes.filter(({ key }) => isListed[key] === false).map(({ mark }) => mark.machine);
</script>

{#snippet box(member: Member)}<NetworkMember
		{member}
		{networks}
		{isNamed}
		isSubject={subject.services.includes(member.task?.service ?? '')}
		{hasCards}
		found={view.lookup?.addresses ?? []}
		{language}
	/>{/snippet}

{#snippet columns()}
	<!-- The list below repeats these options, but is often out of view. -->
	{#if special.length > 0}
		<p class="special" aria-hidden="true">
			{#each special as network (network.id)}
				<strong>{network.name}</strong>
				{#each optionsOf(network, language) as option (option)}<span class="option">{option}</span>{/each}
			{/each}
		</p>
	{/if}
	<div class="columns">
		<div class="names" aria-hidden="true">
			{#each networks as { name, isListed }, i (i)}
				<p style:line-height="{WIRING.wire * (isListed ? sides : 1)}px">{name}</p>
			{/each}
		</div>
		{#each nodes as node, i (node.key)}
			{const { key, mark, more } = $derived(node)}
			{const side = $derived(lineOf(view, mark.machine))}
			<div class="sheet" style:grid-column={i + 2}></div>
			<div
				class={['node cell', { far: mark.state === 'down' || isUnnoticed(mark) }]}
				style:grid-column={i + 2}
				data-mark="node {key}"
				data-machine={mark.machine}
				data-seq={mark.seq}
				tabindex="-1"
				role="group"
				aria-label={machineTexts.label(mark)}
			>
				<p><MachineGlyph {mark} /><strong>{mark.machine}</strong></p>
				<p>{machineTexts.head(mark)}</p>
				{#if view.sides.length > 0}<p>{texts.side(letterOf(side))}</p>{/if}
			</div>
			<div class="on" style:grid-column={i + 2} role="group" aria-label={mark.machine}>
				<NodeWires node={key} wiring={node} {networks} {sides} {side} {box} />
				{#if more > 0}<p class="none more">{texts.moreTasks(more)}</p>{/if}
			</div>
		{/each}
	</div>
{/snippet}

<!-- Rows have no wires, so they omit the nodes without containers. -->
{#snippet rows()}
	{#each used.slice(0, MAX_ROWS) as { key, mark, members, more } (key)}
		<div class="row" role="group" aria-label={mark.machine}>
			<p class="name">
				<MachineGlyph {mark} /><strong>{mark.machine}</strong>{#if view.sides.length > 0}<span>
						{texts.side(letterOf(lineOf(view, mark.machine)))}
					</span>{/if}
			</p>
			<div>
				{#each members as member (member.id)}{@render box(member)}{/each}
				{#if more > 0}<p class="none">{texts.moreTasks(more)}</p>{/if}
			</div>
		</div>
	{/each}
	{#if used.length > MAX_ROWS}<p class="none">{texts.moreNodes(used.length - MAX_ROWS)}</p>{/if}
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
					<i class={{ uses: (network.attached[key] ?? []).some(({ isRunning }) => isRunning) }}></i>
				{/each}
			</div>
		{/snippet}
	</SmallList>
{:else}
	<div style:zoom={zoom === 1 ? undefined : zoom}>
		<div
			class="networks page-sized {size}"
			style:--nodes={view.nodes.length}
			role="group"
			aria-label={texts.name}
			aria-describedby="{uid}-sentence"
			{@attach fromAction(roving, () => ({ onfocus, onmenu, stop: true }))}
		>
			<p class="visually-hidden" id="{uid}-sentence">{sentence}</p>
			{#if view.isOld}<p class="notice">{CLUSTER_TEXTS[language].replicas.old}</p>{/if}
			{#if view.sides.length > 0}<p class="notice">{texts.split(view.sides)}</p>{/if}
			{#if view.lookup}<LookupLine lookup={view.lookup} {now} {language} />{/if}
			{#if !inRows}{@render columns()}{/if}
			{#each view.networks as network (network.id)}
				<section data-network={network.name} aria-label={network.name}>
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
							{#if service.vip}<span>
									{texts.vip}
									<code class={{ found: view.lookup?.addresses.includes(service.vip) }}>{service.vip}</code>
								</span>{:else}<span>{texts.noVip}</span>{/if}
							{#if network.isIngress}
								<span>{texts.noDns}</span>
							{:else}
								<span>
									{texts.dns}
									{#each service.names as name, i (i)}{i > 0 ? texts.comma : ''}<code>{name}</code>{/each}
								</span>
								{#if !service.isRunning}<span>{texts.unknown}</span>{/if}
							{/if}
						</p>
					{:else}
						{#if attachedTo(network).length === 0}<p class="none">{texts.empty}</p>{/if}
					{/each}
					{#if network.isUnchecked}<p class="none">{texts.unchecked}</p>
					{:else if lacking(network).length > 0}<p class="none">
							{texts.missingOn(network.name, lacking(network))}
						</p>{/if}
				</section>
			{/each}
			{#each bridges as bridge (bridge.name)}
				<section data-bridge={bridge.name} aria-label={bridge.name}>
					<h2>{bridge.name}</h2>
					{#each bridge.subnets as subnet (subnet)}<code>{subnet}</code>{/each}
					<span class="option">{texts.separate}</span>
				</section>
			{/each}
			{#if inRows}{@render rows()}{/if}
			{#if !hasOwn && view.bridges.length === 0}<p class="notice">
					<code>docker network create -d overlay NAME</code>
					{texts.more}
				</p>{/if}
		</div>
	</div>
{/if}

<style>
	.networks {
		padding: 0.375rem 1rem;
	}

	/* There are no gaps between the columns, because the wires run through all of them. */
	.columns {
		display: grid;
		grid-template-columns: auto repeat(var(--nodes), minmax(min-content, 1fr));
		justify-content: start;
		margin-bottom: 0.375rem;
	}

	.networks :global(.found) {
		border-radius: 2px;
		outline: 1px solid var(--honey-ink);
		background: var(--honey-soft);
		font-weight: 600;
	}

	.special {
		display: flex;
		flex-wrap: wrap;
		align-items: baseline;
		gap: 0.125rem 0.375rem;
		margin-bottom: 0.25rem;
	}

	.special strong {
		font: 600 0.75rem var(--mono);
	}

	.special .option {
		background: var(--honey-soft);
	}

	.names {
		grid-area: 2 / 1;
		padding-right: 0.375rem;
		font: 600 0.75rem var(--mono);
		text-align: end;
		white-space: nowrap;
	}

	.sheet {
		grid-row: 1 / 3;
		margin: 0 3px;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
	}

	.on {
		grid-row: 2;
		min-width: 6.5rem;
		padding-bottom: 0.375rem;
	}

	.more {
		padding-left: 0.75rem;
	}

	.notice {
		margin-bottom: 0.25rem;
		line-height: 1.5;
	}

	:is(section, .row) + .notice {
		margin-top: 0.25rem;
		color: var(--ink-2);
	}

	.node {
		display: flex;
		flex-wrap: wrap;
		align-content: start;
		grid-row: 1;
		gap: 0 0.5rem;
		margin: 1px 4px 0;
		padding: 0.1875rem 0.375rem 0.125rem;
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
	.service:hover {
		background: var(--hover);
	}

	section {
		padding: 0.1875rem 0;
	}

	section + section {
		border-top: 1px solid var(--line-2);
	}

	section,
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

	.row {
		display: grid;
		grid-template-columns: minmax(4.25rem, auto) minmax(0, 1fr);
		gap: 0.375rem;
		align-items: start;
		padding: 0.25rem 0;
		border-top: 1px solid var(--line);
	}

	.row > div {
		display: flex;
		flex-wrap: wrap;
		gap: 0.25rem;
	}

	/* Without wires, an address needn't keep to one line. */
	.row :global(.address) {
		flex-wrap: wrap;
	}

	.name {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 0.375rem;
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
