<!-- @component Shows the terminals' saved text and a progress bar while the session is replayed after a reload. -->
<script lang="ts">
	import type { Preview } from '../../simulation/session/preview.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import CatchUpBar from './CatchUpBar.svelte';
	import PreviewScreen from './PreviewScreen.svelte';

	interface Props {
		session: Session;
		preview: Preview;
		machines: readonly string[];
		/** False if the editor or another pane is shown instead of the terminals. */
		hasTerminals: boolean;
		onend: () => void;
	}

	let { session, preview, machines, hasTerminals, onend }: Props = $props();

	const POLL_MS = 20;
	let isOver = $state(false);
	$effect(() => {
		if (session.phase !== 'live') return;
		const { screens } = session.terminals;
		const timer = setInterval(() => (isOver = !hasTerminals || machines.every((one) => screens.isOpen(one))), POLL_MS);
		return () => clearInterval(timer);
	});

	/**
	 * The machines whose preview has handed input over to the live terminal. A preview waits for IME composition to end
	 * first.
	 */
	let ended = $state<Record<string, true>>({});
	$effect(() => {
		if (isOver && machines.every((machine) => ended[machine])) onend();
	});
</script>

<div id="catching-up">
	<div class="screens">
		{#each machines as machine (machine)}
			<PreviewScreen {session} {machine} {preview} {isOver} onend={() => (ended[machine] = true)} />
		{/each}
	</div>
	<CatchUpBar {session} />
</div>

<style>
	#catching-up {
		position: absolute;
		z-index: 10;
		inset: 0;
		display: flex;
		flex-direction: column;
		background: var(--term-bg);
	}

	.screens {
		display: flex;
		flex: 1;
		min-height: 0;
	}
</style>
