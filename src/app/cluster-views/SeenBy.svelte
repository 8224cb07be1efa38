<!-- @component Whose view of the cluster the diagrams show: the swarm's, each manager's, or that of one. Nothing to choose with one manager. -->
<script lang="ts">
	import { markOfMachine } from '../../core/view/machine-mark.ts';
	import { raftView } from '../../core/view/raft.ts';
	import { WORDS } from '../../core/view/words/words.ts';
	import Icon from '../icons/Icon.svelte';
	import MachineGlyph from '../icons/MachineGlyph.svelte';
	import Popover from '../widgets/Popover.svelte';
	import type { Session } from '../session/session.svelte.ts';
	import { useApp } from '../state/app-state.svelte.ts';
	import type { SeenBy } from '../session/seen-by.ts';

	interface Props {
		session: Session;
		seenBy: SeenBy;
	}

	let { session, seenBy }: Props = $props();
	const { settings, workspace } = useApp();
	let t = $derived(settings.t.seenBy);
	let open = $state(false);
	/** Cards are Raft's: the other diagrams show what is so. */
	let name = $derived(
		seenBy.kind === 'manager' ? seenBy.machine : seenBy.kind === 'each' && workspace.focus === 'raft' ? t.each : t.swarm
	);
	let managers = $derived.by(() => {
		void session.facts.version;
		return session.facts.cluster.managers().length > 1 ? session.facts.cluster.managers() : [];
	});
	let rows = $derived.by(() => {
		void session.facts.version;
		if (!open) return [];
		const words = WORDS[settings.language].raft.belief;
		const { beliefs } = raftView(session.facts.cluster, (machine) => session.shapeOf(machine));
		return beliefs.map((belief) => ({
			machine: belief.machine,
			mark: markOfMachine(session.facts.cluster, belief.machine, 'manager'),
			believes: words.head(belief)
		}));
	});

	function choose(chosen: SeenBy): void {
		session.selection.seenBy = chosen;
		if (chosen.kind === 'each') workspace.focus = 'raft';
		open = false;
	}
</script>

{#if managers.length > 0}
	<Popover bind:open label={t.label} align="end">
		{#snippet trigger(opens)}
			<button
				class="button ghost small seen"
				class:on={seenBy.kind === 'manager'}
				title={t.by(name)}
				aria-label={t.by(name)}
				{@attach opens}><Icon name="eye" /><span>{t.by(name)}</span><Icon name="chevron-down" size={14} /></button
			>
		{/snippet}
		{#each [{ kind: 'swarm', title: t.swarm, text: t.swarmText }, { kind: 'each', title: t.each, text: t.eachText }] as const as row (row.kind)}
			<button
				class="row two"
				role="menuitemradio"
				aria-checked={seenBy.kind === row.kind}
				data-first={seenBy.kind === row.kind ? '' : undefined}
				onclick={() => choose({ kind: row.kind })}
			>
				<span class="what"><strong>{row.title}</strong><span>{row.text}</span></span>
				{#if seenBy.kind === row.kind}<Icon name="check" size={14} />{/if}
			</button>
		{/each}
		<hr />
		{#each rows as { machine, mark, believes } (machine)}
			{@const here = seenBy.kind === 'manager' && seenBy.machine === machine}
			<button
				class="row two"
				role="menuitemradio"
				aria-checked={here}
				data-first={here ? '' : undefined}
				onclick={() => choose({ kind: 'manager', machine })}
			>
				<MachineGlyph {mark} />
				<span class="what"><code>{machine}</code><span>{believes}</span></span>
				{#if here}<Icon name="check" size={14} />{/if}
			</button>
		{/each}
	</Popover>
{/if}

<style>
	.seen {
		white-space: nowrap;
	}

	.seen.on {
		background: var(--honey-soft);
		color: var(--ink);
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

	hr {
		margin: 0.375rem 0;
		border: 0;
		border-top: 1px solid var(--line);
	}
</style>
