<!--
	@component Menu items that switch the diagrams between the cluster's actual state and a single manager's view of it.
-->
<script lang="ts">
	import { markOfMachine } from '../../../core/view/machine-mark.ts';
	import { raftView } from '../../../core/view/raft/raft.ts';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import MachineGlyph from '../../ui/icons/MachineGlyph.svelte';
	import { viewerOf } from '../../simulation/session/viewpoint.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(CLUSTER_TEXTS[settings.language].seenBy);
	let viewer = $derived(viewerOf(session.selection.seenBy, session.facts.cluster));
	let rows = $derived.by(() => {
		const texts = CLUSTER_TEXTS[settings.language].raft.belief;
		const { beliefs } = raftView(session.facts.cluster, (machine) => session.shapeOf(machine));
		return beliefs.map((belief) => ({
			machine: belief.machine,
			mark: markOfMachine(session.facts.cluster, belief.machine, 'manager'),
			believes: texts.head(belief)
		}));
	});
</script>

<div role="group" aria-label={t.label}>
	<p aria-hidden="true">{t.label}</p>
	<button
		class="row two"
		role="menuitemradio"
		aria-checked={viewer === undefined}
		onclick={() => (session.selection.seenBy = { kind: 'swarm' })}
	>
		<Icon name="eye" />
		<span class="what"><strong>{t.swarm}</strong><span>{t.swarmText}</span></span>
		{#if viewer === undefined}<Icon name="check" size={14} />{/if}
	</button>
	{#each rows as { machine, mark, believes } (machine)}
		<button
			class="row two"
			role="menuitemradio"
			aria-checked={viewer === machine}
			onclick={() => (session.selection.seenBy = { kind: 'manager', machine })}
		>
			<MachineGlyph {mark} />
			<span class="what"><code>{machine}</code><span>{believes}</span></span>
			{#if viewer === machine}<Icon name="check" size={14} />{/if}
		</button>
	{/each}
</div>

<style>
	p {
		padding: 0.125rem 0.625rem;
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	.two {
		min-width: 17rem;
		padding-block: 0.3125rem;
		text-align: left;
	}

	.what {
		display: grid;
		flex: 1;
		line-height: 1.35;
	}

	.what > span {
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	.row:hover .what > span,
	.row:focus-visible .what > span {
		color: inherit;
	}

	strong,
	code {
		font-weight: 600;
	}

	code {
		padding: 0;
		background: none;
		color: inherit;
	}
</style>
