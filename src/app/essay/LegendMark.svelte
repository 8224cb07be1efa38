<!-- @component A letter-sized diagram symbol, shown inline before the word that it illustrates. -->
<script lang="ts">
	import Cylinder from '../cluster/diagrams/glyphs/Cylinder.svelte';
	import Machine from '../cluster/diagrams/glyphs/Machine.svelte';
	import type { LegendKind } from './legend.ts';

	let { kind }: { kind: LegendKind } = $props();
	let isManager = $derived(['manager', 'leader', 'candidate'].includes(kind));
</script>

{#if isManager || kind === 'worker' || kind === 'down'}
	<svg viewBox="-11 -11 22 22" aria-hidden="true">
		<Machine
			mark={{
				shape: isManager ? 'manager' : 'worker',
				condition: kind === 'down' ? 'off' : 'up',
				leader: kind === 'leader'
			}}
			candidate={kind === 'candidate'}
			r={kind === 'leader' ? 7.5 : 9}
		/>
	</svg>
{:else if kind === 'volume'}
	<svg viewBox="-9 -9 18 18" aria-hidden="true"><Cylinder volume={{ hasData: true, order: 0 }} /></svg>
{:else}
	<i class={kind}></i>
{/if}

<style>
	svg {
		display: inline-block;
		width: 1.1em;
		height: 1.1em;
		margin-right: 0.2em;
		vertical-align: -0.18em;
	}

	i {
		display: inline-block;
		width: 1.4em;
		height: 0.8em;
		margin-inline: 0.1em 0.3em;
		border: 1px solid var(--ink);
		border-radius: 3px;
		vertical-align: -0.05em;
		print-color-adjust: exact;
	}

	.container {
		border-color: var(--ink-3);
		background: var(--sunk);
	}

	.task {
		border-color: var(--d1);
		background: linear-gradient(90deg, var(--d1) 4px, var(--d1-soft) 4px);
	}

	.pending {
		border: 1px dashed var(--d1);
		background: var(--panel);
	}

	.failed {
		border-color: var(--bad-ink);
		background: var(--bad-soft);
	}

	.lost {
		border: 1px dashed var(--ink-3);
		background: linear-gradient(var(--ink-2), var(--ink-2)) center / 70% 1px no-repeat;
	}

	.old {
		background: color-mix(in srgb, var(--hatch) 55%, var(--panel));
	}

	.starting {
		background: repeating-linear-gradient(135deg, var(--d3) 0 1.8px, var(--panel) 1.8px 5px);
	}

	.stopping {
		background: repeating-linear-gradient(45deg, var(--hatch) 0 1.8px, var(--panel) 1.8px 5px);
	}

	.listening {
		background: var(--d1);
	}

	.ok,
	.error {
		width: 0.35em;
		height: 0.65em;
		border: 0;
		border-radius: 1px;
		background: var(--ok);
		vertical-align: 0.15em;
	}

	.error {
		background: var(--bad);
		vertical-align: -0.2em;
	}
</style>
