<!--
	@component The button that tests an incident's fix. It reads "I've fixed it", or "Test again" after a fix has passed.
-->
<script lang="ts">
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import { fixTestOf } from './fix-test.svelte.ts';
	import { incidentTexts } from './texts.ts';

	let { session, isRepeat = false }: { session: Session; isRepeat?: boolean } = $props();
	const settings = useSettings();
	let test = $derived(fixTestOf(session));
	let isBusy = $derived(test.isRunning || session.phase !== 'live');
</script>

<button
	class={['button', isRepeat ? 'ghost' : 'fixed', { primary: !isBusy && !isRepeat }]}
	aria-disabled={isBusy}
	onclick={() => void test.run()}
>
	{incidentTexts(settings)[isRepeat ? 'testAgain' : 'fixed']}
</button>

<style>
	.ghost {
		padding-inline: 0.625rem;
		line-height: 1.15;
		white-space: normal;
	}

	.fixed {
		flex: none;
		margin-left: auto;
		font-weight: 600;
		white-space: nowrap;
	}
</style>
