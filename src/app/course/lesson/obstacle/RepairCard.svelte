<!-- @component The command or fault that undoes what's in the learner's way, as a card. -->
<script lang="ts">
	import type { Action } from '../../../../core/lesson/lesson-types.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import Command from '../commands/Command.svelte';
	import FaultCommand from '../commands/FaultCommand.svelte';

	let { session, repair }: { session: Session; repair: Action } = $props();
</script>

<div class="repair" data-repair>
	{#if repair.type === 'command'}
		<Command {session} id="repair/{repair.text}" node={repair.node} text={repair.text} run={undefined} />
	{:else if repair.type === 'fault'}
		<FaultCommand {session} text={repair.text} done={undefined} />
	{/if}
</div>

<style>
	.repair {
		margin-top: 0.375rem;
	}
</style>
