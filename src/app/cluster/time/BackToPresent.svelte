<!--
	@component The button that returns from history to the present. It's hidden while a test's copy of the cluster is
	shown, because that view has its own button.
-->
<script lang="ts">
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { keepTypingFocus } from './keep-typing-focus.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let texts = $derived(settings.t.timeMachine);
</script>

{#if !session.facts.isCopy}<button
		class="button small"
		{@attach keepTypingFocus(session, settings)}
		title={`${texts.toNow} (End)`}
		onclick={() => void session.time.toNow()}
	>
		{texts.toNow}
	</button>{/if}

<style>
	button {
		flex: none;
		white-space: nowrap;
	}
</style>
