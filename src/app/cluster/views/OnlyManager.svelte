<!--
	@component Takes the place of Raft's thumbnail while the swarm has one manager, and so no votes or messages to draw.
	It's a button that opens the diagram.
-->
<script lang="ts">
	import type { ClusterView } from '../../../core/view/cluster.ts';
	import { conditionOf } from '../../../core/view/machine-mark.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import MachineGlyph from '../../ui/icons/MachineGlyph.svelte';

	interface Props {
		source: { readonly cluster: ClusterView };
		/** True if the line only has a thumbnail's width. */
		isShort: boolean;
		/** True to hide the manager's state, because it could give away a prediction's answer. */
		isVeiled: boolean;
		onopen: () => void;
	}

	let { source, isShort, isVeiled, onopen }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.diagram);
	let name = $derived(settings.t.diagramNames.raft[0]);
	let manager = $derived(source.cluster.managers()[0] ?? '');
	let leader = $derived(source.cluster.leader() !== undefined);
	let condition = $derived(conditionOf(source.cluster, manager));
	let text = $derived(isVeiled ? t.veiled : (isShort ? t.onlyManagerShort : t.onlyManager)(manager, leader));
</script>

<button
	class="only-manager"
	data-role={leader && !isVeiled ? 'leader' : undefined}
	title={t.focus(name)}
	onclick={onopen}
>
	<strong>{name}</strong>
	{#if !isVeiled}<MachineGlyph mark={{ shape: 'manager', leader, condition }} size={14} />{/if}
	<span>{text}</span>
	{#if !isShort}<Icon name="chevron-right" size={12} />{/if}
</button>

<style>
	button {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.375rem;
		min-height: 1.625rem;
		padding: 0 0.75rem;
		background: var(--paper);
		font-size: 0.78125rem;
		text-align: start;
	}

	button:hover {
		box-shadow: inset 0 0 0 1px var(--line-2);
	}

	button:focus-visible {
		outline-offset: -3px;
	}

	button > :global(svg) {
		flex: none;
	}

	strong {
		font-weight: 600;
	}

	span {
		color: var(--ink-2);
		overflow-wrap: anywhere;
	}
</style>
