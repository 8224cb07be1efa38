<!--
	@component A button that fast-forwards to the next significant event. It's only shown while the learner is waiting
	for the cluster.
-->
<script lang="ts">
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { keepTypingFocus } from './keep-typing-focus.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.time);
	let isOffered = $derived(session.playback.isAwaiting && !session.facts.pastView);
	// Keep the button visible while it's hovered or focused, so that a second press doesn't hit another control.
	let isHovered = $state(false);
	let hasFocus = $state(false);
</script>

{#if isOffered || isHovered || hasFocus}
	<button
		class="button small skip-wait"
		title={t.skipWaitText}
		aria-disabled={!isOffered}
		onclick={() => isOffered && void session.playback.skipWait()}
		onpointerenter={() => (isHovered = true)}
		onpointerleave={() => (isHovered = false)}
		onfocus={({ currentTarget }) => (hasFocus = currentTarget.matches(':focus-visible'))}
		onblur={() => queueMicrotask(() => (hasFocus = false))}
		{@attach keepTypingFocus(session, settings)}
	>
		{t.skipWait}<span aria-hidden="true">»</span>
	</button>
{/if}

<style>
	button {
		flex: none;
		gap: 0.3125rem;
		white-space: nowrap;
	}
</style>
