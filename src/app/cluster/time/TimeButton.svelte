<!-- @component The one time control that matters now, for the narrow layout: back to now, play, or skip the wait. -->
<script lang="ts">
	import { useSettings } from '../../settings/settings.svelte.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { watchPause } from './pause.svelte.ts';
	import SkipWait from './SkipWait.svelte';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	const pause = watchPause(() => session);
</script>

<div data-playing={session.playback.isRunning}>
	{#if session.facts.isCopy}
		<!-- The goals have the button that leaves a test's copy. -->
	{:else if session.facts.pastView}
		<button class="button small" onclick={() => void session.time.toNow()}>{settings.t.timeMachine.toNow}</button>
	{:else if pause.isShown}
		<button class="icon-button" aria-label={settings.t.time.play} onclick={session.playback.play}>
			<Icon name="play" size={14} />
		</button>
	{:else}
		<SkipWait {session} />
	{/if}
</div>

<style>
	div {
		flex: none;
	}

	div :global(.skip-wait span) {
		display: none;
	}
</style>
