<!-- @component The fields for one machine's name and memory, and what's wrong with them. Their parent is a grid. -->
<script lang="ts">
	import type { EraId } from '../../../core/era/era.ts';
	import { eraOf } from '../../../core/era/eras.ts';
	import { bytesSize } from '../../../core/formats/go-units.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { MAX_NAME_LENGTH, type MachineFields, type OwnMachine } from './own-machines.ts';
	import { SANDBOX_TEXTS } from './texts.ts';

	interface Props {
		fields: MachineFields;
		machine: OwnMachine;
		era: EraId;
		/** The fields' accessible names. */
		labels: MachineFields;
		onchange: (fields: MachineFields) => void;
	}

	let { fields, machine, era, labels, onchange }: Props = $props();
	const id = $props.id();
	const settings = useSettings();
	let t = $derived(SANDBOX_TEXTS[settings.language].machines);
	let problems = $derived({ name: machine.nameProblem, memory: machine.memoryProblem });
	let suggested = $derived({
		name: machine.suggested.name,
		memory: bytesSize(machine.suggested.memoryBytes ?? eraOf(era).hardware.memoryBytes)
	});
	const KEYS = ['name', 'memory'] as const;
</script>

{#each KEYS as key (key)}
	<input
		name={key}
		value={fields[key]}
		placeholder={suggested[key]}
		autocomplete="off"
		autocapitalize="off"
		spellcheck="false"
		aria-label={labels[key]}
		aria-invalid={problems[key] !== undefined}
		aria-describedby={problems[key] && `${id}-${key}`}
		oninput={({ currentTarget }) => onchange({ ...fields, [key]: currentTarget.value })}
	/>
{/each}
{#each KEYS as key (key)}
	{const problem = $derived(problems[key])}
	{#if problem}<p id="{id}-{key}" role="alert">{t.problems[problem](machine.shape.name, MAX_NAME_LENGTH)}</p>{/if}
{/each}

<style>
	input {
		min-width: 0;
		height: max(2.25rem, var(--hit));
		padding: 0 0.625rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		color: var(--ink);
		font-family: var(--mono);
	}

	input::placeholder {
		color: var(--ink-2);
	}

	input[aria-invalid='true'] {
		border-color: var(--bad-ink);
	}

	p {
		grid-column: 1 / -1;
		color: var(--bad-ink);
		font-size: 0.8125rem;
		overflow-wrap: anywhere;
	}
</style>
