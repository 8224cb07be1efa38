<!-- @component A menu of all machines, for clusters whose terminal tabs don't all fit. -->
<script lang="ts">
	import type { MachineMark } from '../../../core/view/machine-mark.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import MachineGlyph from '../../ui/icons/MachineGlyph.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Popover from '../../ui/widgets/Popover.svelte';

	interface Props {
		machines: readonly { name: string; mark: MachineMark; label: string }[];
		/** The machine whose terminal is visible. */
		shown: string;
		/** The number of machines that have no tab. */
		others: number;
		onopen: (machine: string) => void;
	}

	let { machines, shown, others, onopen }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.terminal);
	let open = $state(false);

	function choose(machine: string): void {
		open = false;
		onopen(machine);
	}
</script>

<Popover bind:open label={t.machines} align="end">
	{#snippet trigger(opens)}
		<button
			class={others > 0 ? 'button ghost small' : 'icon-button'}
			data-more-machines={others > 0 || undefined}
			aria-label={t.allMachines(machines.length)}
			title={t.allMachines(machines.length)}
			{@attach opens}
		>
			{#if others > 0}{t.allMachines(machines.length)}<Icon name="chevron-down" size={14} />{:else}<Icon
					name="list"
				/>{/if}
		</button>
	{/snippet}
	<div class="machines">
		{#each machines as { name, mark, label } (name)}
			<button
				class="row"
				role="menuitem"
				aria-current={name === shown}
				data-first={name === shown || undefined}
				data-menu-machine={name}
				aria-label={label}
				onclick={() => choose(name)}
			>
				<MachineGlyph {mark} size={15} /><span>{name}</span>
			</button>
		{/each}
	</div>
</Popover>

<style>
	.machines {
		width: 24rem;
		max-width: 100%;
		columns: 3 7rem;
		column-gap: 0.25rem;
		font-family: var(--mono);
	}

	.row {
		width: 100%;
		break-inside: avoid;
	}

	.row[aria-current='true'] {
		font-weight: 600;
		box-shadow: inset 3px 0 0 var(--honey);
	}
</style>
