<!-- @component "I've fixed it", in the place of Next. -->
<script lang="ts">
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../../page/settings/settings.svelte.ts';
	import { fixTestOf } from './fix-test.svelte.ts';
	import { wordsIn } from './words.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let test = $derived(fixTestOf(session));
	let isBusy = $derived(test.isRunning || session.phase !== 'live');
</script>

<button class="button fixed" class:primary={!isBusy} aria-disabled={isBusy} onclick={() => void test.run()}
	>{wordsIn(settings).fixed}</button
>

<style>
	button {
		flex: none;
		margin-left: auto;
		font-weight: 600;
		white-space: nowrap;
	}
</style>
