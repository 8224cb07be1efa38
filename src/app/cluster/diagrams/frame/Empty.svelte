<!-- @component The placeholder for a diagram that has nothing to draw yet. It can suggest a command to run. -->
<script lang="ts">
	import { useStage } from './stage.ts';

	interface Props {
		title: string;
		text: string;
		command?: string;
		peek?: boolean;
		/** False if the diagram draws something else as well. The stage then doesn't add the machines. */
		isAlone?: boolean;
	}

	let { title, text, command, peek = false, isAlone = true }: Props = $props();
	const stage = useStage();
	let machines = $derived(isAlone && !peek ? stage?.machines : undefined);
</script>

<p class={['empty page-sized', { peek, centred: machines }]}>
	<strong>{title}</strong>
	{#if !peek}<span>
			{#if command}<code>{command}</code>{' '}{/if}{text}
		</span>{/if}
</p>
{@render machines?.()}

<style>
	.empty {
		padding: 0.875rem 1rem;
		color: var(--ink-2);
		line-height: 1.5;
	}

	.centred {
		padding-top: 1.5rem;
		text-align: center;
	}

	.peek {
		padding: 0.5rem 0.75rem;
	}

	strong {
		margin-right: 0.375rem;
		color: var(--ink);
		font-weight: 600;
	}

	code {
		font-size: 0.78125rem;
		font-weight: 600;
		color: var(--ink);
	}
</style>
