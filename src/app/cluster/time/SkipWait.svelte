<!-- @component Runs time forward until something happens. It's only there while something is awaited. -->
<script lang="ts">
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../page/settings/settings.svelte.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.time);
</script>

{#if session.playback.isAwaiting && !session.facts.lookedAt}
	<button class="button small skip-wait" title={t.skipWaitText} onclick={() => void session.playback.skipWait()}
		>{t.skipWait}<span aria-hidden="true">»</span></button
	>
{/if}

<style>
	button {
		flex: none;
		gap: 0.3125rem;
		white-space: nowrap;
	}
</style>
