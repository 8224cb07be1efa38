<!-- @component Runs time forward until something happens. It's only there while something is awaited. -->
<script lang="ts">
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../page/settings/settings.svelte.ts';
	import { backToTyping } from './back-to-typing.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.time);
	let isOffered = $derived(session.playback.isAwaiting && !session.facts.lookedAt);
	// It stays under the pointer and under the focus, so that one more press can't land on something else.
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
		{@attach backToTyping(session, settings)}>{t.skipWait}<span aria-hidden="true">»</span></button
	>
{/if}

<style>
	button {
		flex: none;
		gap: 0.3125rem;
		white-space: nowrap;
	}
</style>
