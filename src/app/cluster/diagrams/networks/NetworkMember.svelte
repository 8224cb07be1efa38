<!-- @component Draws a task or a container once, with a line for its address on each of its networks. -->
<script lang="ts">
	import type { Language } from '../../../../core/locale/languages.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import { stateOf } from '../../../../languages/narration/networks-text.ts';
	import { serviceStyle } from '../glyphs/service-style.ts';
	import { WIRING, type Member, type Network } from './wires.ts';

	interface Props {
		member: Member;
		networks: readonly Network[];
		/** True for a task of the subject. */
		isSubject: boolean;
		/** True to name the network beside each address. */
		isNamed: boolean;
		/** True to name the container's interface beside each address. */
		hasCards: boolean;
		/** The addresses that the last lookup has found. */
		found: readonly string[];
		language: Language;
	}

	let { member, networks, isSubject, isNamed, hasCards, found, language }: Props = $props();
	let texts = $derived(CLUSTER_TEXTS[language].networks);
	let state = $derived(stateOf(member, language));
	let connections = $derived(
		member.connections.map(({ network, ...rest }) => ({ network: networks[network]!.name, ...rest }))
	);
</script>

<div
	class={['attached cell', { subject: isSubject, idle: !member.isRunning }]}
	aria-current={isSubject || undefined}
	style:--service={member.task ? serviceStyle(member.task.order).fill : 'var(--panel)'}
	data-mark="task {member.id}"
	data-seq={member.seq}
	data-machine={member.node}
	tabindex="-1"
	role="group"
	aria-label={texts.label(member, connections, state)}
>
	<p class="name">
		<strong>{member.name}</strong>
		{#if !member.task}<small>{texts.container}</small>{/if}
		{#if !member.isRunning}<small>{state}</small>{/if}
	</p>
	{#each connections as { network, address, card }, i (i)}
		<p class="address" style:line-height="{WIRING.address}px" data-address={address} data-of={network}>
			<span class={{ found: found.includes(address) }}>{address}</span>{#if card && hasCards}<small>
					{card}
				</small>{/if}{#if isNamed}<small>{network}</small>{/if}
		</p>
	{/each}
</div>

<style>
	.attached {
		padding: 1px 0.25rem 1px 0.5625rem;
		border: 1px solid var(--ink);
		border-radius: 4px;
		background: var(--panel);
		box-shadow: inset 5px 0 0 var(--service);
		cursor: pointer;
	}

	.attached:hover {
		background: var(--hover);
	}

	.subject:not(.idle) {
		box-shadow:
			inset 5px 0 0 var(--service),
			0 0 0 1.5px var(--ink);
	}

	.idle {
		border-style: dashed;
		border-color: var(--ink-3);
		box-shadow: none;
	}

	p {
		display: flex;
		align-items: baseline;
		gap: 0 0.5rem;
	}

	.name {
		flex-wrap: wrap;
	}

	strong {
		overflow-wrap: anywhere;
		font: 600 0.75rem/1.4 var(--mono);
	}

	.address {
		white-space: nowrap;
	}

	span {
		font-family: var(--mono);
		font-size: 0.75rem;
	}

	small {
		color: var(--ink-2);
		font-size: 0.71875rem;
		line-height: 1;
	}
</style>
