<!--
	@component Live regions for screen readers. Announces failed commands, the loss of the leader and, if enabled,
	terminal output.
-->
<script lang="ts">
	import Icon from '../ui/icons/Icon.svelte';
	import { useApp } from '../page/state/app-state.svelte.ts';

	const app = useApp();
	const { settings } = app;
	let session = $derived(app.session);
	let ended = $derived.by(() => {
		const last = session?.facts.cluster.commands.findLast((command) => command.code !== undefined);
		return last?.code ? settings.t.live.ended(last.machine, last.code) : '';
	});
	let alarm = $derived(
		session?.facts.timeline.hadLeader && !session.facts.timeline.currentTerm ? settings.t.live.noLeader : ''
	);
</script>

<button
	class="button"
	aria-pressed={settings.screenReader}
	onclick={() => settings.setScreenReader(!settings.screenReader)}
>
	{#if settings.screenReader}<Icon name="check" size={14} />{/if}{settings.t.terminal.readAloud}
</button>
<p hidden id="leave-terminal">{settings.t.terminal.leave}</p>
<p class="visually-hidden" role="status">{ended}</p>
<p class="visually-hidden" role="alert">{alarm}</p>
<div class="visually-hidden" aria-live="polite">
	{#if session?.terminals.spoken.text}
		{#key session.terminals.spoken}
			{#each session.terminals.spoken.text.split('\n') as line, i (i)}<p>{line}</p>{/each}
			{#if session.terminals.spoken.more > 0}<p>{settings.t.terminal.more(session.terminals.spoken.more)}</p>{/if}
		{/key}
	{/if}
</div>

<style>
	.button {
		position: absolute;
		z-index: 60;
		top: 0.25rem;
		left: 0.25rem;
	}

	.button:not(:focus-visible) {
		width: 1px;
		height: 1px;
		min-height: 0;
		padding: 0;
		overflow: hidden;
		clip-path: inset(50%);
	}
</style>
