<!-- @component Lies over the terminals while they show the past: what happens if somebody types there. -->
<script lang="ts">
	import Icon from '../icons/Icon.svelte';
	import type { Session } from '../session/session.svelte.ts';
	import { useSettings } from '../settings/settings.svelte.ts';
	import { formatClock } from '../widgets/clock.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let words = $derived(settings.t.timeMachine);

	/** It lies where the terminal has printed nothing, if there's such a place. */
	let isBelow = $state(false);
	let place: HTMLElement;
	const ROW_PX = 19;
	$effect(() => {
		void session.facts.version;
		const machine = session.terminals.shown;
		const look = (): void => {
			const rows = session.terminals.screens.text(machine).split('\n').length;
			isBelow = (rows + 6) * ROW_PX * settings.scale < (place.parentElement?.clientHeight ?? 0);
		};
		// It's told about every line that scrolls by.
		let frame = 0;
		const lookSoon = (): void => {
			frame ||= requestAnimationFrame(() => {
				frame = 0;
				look();
			});
		};
		lookSoon();
		const stop = session.terminals.screens.onDrawn(machine, lookSoon);
		return () => {
			stop();
			cancelAnimationFrame(frame);
		};
	});
</script>

<div class="past" class:below={isBelow} bind:this={place}>
	<div class="note current">
		<Icon name="branch" size={18} />
		<p><strong>{words.looking(formatClock(session.now))}</strong> {words.branches}</p>
		<button class="button small" onclick={() => void session.time.here()}>{words.goOn}</button>
		<button class="button small" onclick={() => void session.time.toNow()}>{words.toNow}</button>
	</div>
</div>

<style>
	/* It takes no room, so the terminal keeps its size. */
	.past {
		position: relative;
		z-index: 3;
		height: 0;
	}

	.below {
		position: absolute;
		inset: auto 0 0;
		height: auto;
	}

	.note {
		flex-wrap: wrap;
		align-items: center;
		margin: 0;
		border-radius: 0;
	}

	/* On phones, the buttons stand below the text. */
	p {
		flex: 1 1 14rem;
		margin: 0;
	}

	.button {
		flex: none;
	}
</style>
