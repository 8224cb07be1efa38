<!-- @component The way back from the past. A test's copy has its own way back, below the goals. -->
<script lang="ts">
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../page/settings/settings.svelte.ts';
	import { backToTyping } from './back-to-typing.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let words = $derived(settings.t.timeMachine);
</script>

{#if !session.facts.isCopy}<button
		class="button small"
		{@attach backToTyping(session, settings)}
		title={`${words.toNow} (End)`}
		onclick={() => void session.time.toNow()}>{words.toNow}</button
	>{/if}

<style>
	button {
		flex: none;
		white-space: nowrap;
	}
</style>
