<!-- @component The set-up's table of the machines' names and memory. -->
<script lang="ts">
	import type { EraId } from '../../../core/era/era.ts';
	import type { MachineShape } from '../../../core/world/cluster-shape.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import MachineInputs from './MachineInputs.svelte';
	import type { MachineFields, OwnMachine } from './own-machines.ts';
	import { SANDBOX_TEXTS } from './texts.ts';

	interface Props {
		/** What has been typed, by the names of `defaults`. */
		fields: Record<string, MachineFields>;
		defaults: readonly MachineShape[];
		machines: readonly OwnMachine[];
		era: EraId;
	}

	let { fields = $bindable(), defaults, machines, era }: Props = $props();
	const settings = useSettings();
	let t = $derived(SANDBOX_TEXTS[settings.language].machines);
	let managers = $derived(defaults.filter(({ role }) => role === 'manager').length);
</script>

<fieldset id="machine-names">
	<legend>{t.title}</legend>
	<p class="hint">{t.hint}</p>
	<div>
		{#each defaults as { name, role }, i (name)}
			{const row = $derived(role === 'manager' ? t.manager(i + 1) : t.worker(i + 1 - managers))}
			<span aria-hidden="true">{row}</span>
			<MachineInputs
				fields={fields[name] ?? { name: '', memory: '' }}
				machine={machines[i]!}
				{era}
				labels={{ name: t.nameOf(row), memory: t.memoryOf(row) }}
				onchange={(typed) => (fields[name] = typed)}
			/>
		{/each}
	</div>
</fieldset>

<style>
	fieldset {
		min-width: 0;
		margin: 1.75rem 0 0;
		padding: 0;
		border: 0;
	}

	legend {
		padding: 0;
		font-size: 0.875rem;
		font-weight: 600;
	}

	.hint,
	span {
		color: var(--ink-2);
		font-size: 0.8125rem;
	}

	/* A long list scrolls, with half a row in view to show that it does. The padding has room for focus rings. */
	div {
		display: grid;
		grid-template-columns: auto minmax(0, 1fr) 6.5rem;
		align-items: center;
		gap: 0.375rem 0.5rem;
		max-height: calc(6.6 * (max(2.25rem, var(--hit)) + 0.375rem));
		margin: 0.25rem -0.25rem 0;
		padding: 0.25rem;
		overflow-y: auto;
	}
</style>
