<!-- @component The prompt of a new sandbox. It takes keys while the machines are starting. Takes the machine's name, and what removes it. -->
<script lang="ts">
	import { onMount } from 'svelte';
	import { EarlyTerminal } from '../xterm/early/early-terminal.ts';
	import type { EarlyScreen } from '../xterm/early/take-over.ts';
	import { useSettings } from '../../page/settings/settings.svelte.ts';

	let { machine, onend }: { machine: string; onend: () => void } = $props();
	const settings = useSettings();
	let label = $derived(settings.t.terminal.label(machine));
	let screen: EarlyScreen;
	onMount(() => {
		screen.early = new EarlyTerminal(screen, machine, label, onend);
	});
</script>

<div class="first-screen" role="group" aria-label={label} bind:this={screen}>
	<p aria-hidden="true"><b>root@{machine} $</b>{' '}<span></span><i>{' '}</i><span></span></p>
</div>

<style>
	/* The live terminal comes below it. */
	.first-screen {
		position: absolute;
		z-index: 1;
		inset: 0;
		background: var(--term-bg);
	}
</style>
