<!--
	@component A placeholder prompt for a new sandbox, which accepts typing while the machines start. Calls `onend` when
	it can be removed.
-->
<script lang="ts">
	import { onMount } from 'svelte';
	import { EarlyTerminal } from '../../xterm/early/early-terminal.ts';
	import type { EarlyScreen } from '../../xterm/early/take-over.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';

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
	/* Cover the live terminal while it loads. */
	.first-screen {
		position: absolute;
		z-index: 1;
		inset: 0;
		background: var(--term-bg);
	}
</style>
