<!-- @component The button below a sandbox's diagram that adds a machine. -->
<script lang="ts">
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import AddMachineDialog from './AddMachineDialog.svelte';
	import { SANDBOX_TEXTS } from './texts.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let isOpen = $state(false);
</script>

<button
	id="add-machine"
	class="button ghost small"
	aria-haspopup="dialog"
	disabled={session.phase !== 'live' || session.stopped !== undefined}
	onclick={() => (isOpen = true)}
>
	<Icon name="add" size={14} />{SANDBOX_TEXTS[settings.language].adding.title}
</button>
{#if isOpen}<AddMachineDialog {session} onclose={() => (isOpen = false)} />{/if}
