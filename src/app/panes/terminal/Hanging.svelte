<!-- @component Says why the command in a machine's terminal doesn't end, and offers Ctrl-C. -->
<script lang="ts">
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { HANG_NOTE } from './parts.ts';

	let { session, machine }: { session: Session; machine: string } = $props();
	let hang = $derived(session.facts.lookedAt ? undefined : session.playback.status.waits?.hangs[machine]);
</script>

<div class="hanging" role="status">
	{#if hang}
		{@const HangNote = HANG_NOTE.now?.default}
		{#if HangNote}<HangNote {session} {machine} {hang} />{/if}
	{/if}
</div>
