<!-- @component A film's position, on a track with one part for each chapter. The arrow keys go from chapter to chapter. -->
<script lang="ts">
	import type { Player } from './player.svelte.ts';

	let { player, label }: { player: Player; label: string } = $props();
	let { reel, film } = $derived(player);
	let chapters = $derived(
		film.chapters.map(({ title }, index) => {
			const start = reel.startOf(index);
			return { title, start, ms: reel.startOf(index + 1) - start };
		})
	);
	let current = $derived(player.shot.chapter);
	let second = $derived(player.isOver ? Math.ceil(reel.ms / 1000) : Math.floor(player.position / 1000));
	/** How far into a chapter the left arrow key still goes to the one before, in ms. */
	const JUST_BEGUN_MS = 2000;

	function onkeydown(event: KeyboardEvent): void {
		const by = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 }[event.key];
		if (by === undefined || event.altKey || event.metaKey) return;
		event.preventDefault();
		const isUnderWay = player.position - reel.startOf(current) > JUST_BEGUN_MS;
		player.seek(reel.startOf(by < 0 && isUnderWay ? current : current + by));
	}
</script>

<div class="scrubber">
	<input
		type="range"
		aria-label={label}
		aria-valuetext={chapters[current]?.title}
		max={Math.ceil(reel.ms / 1000)}
		value={second}
		oninput={({ currentTarget }) => player.seek(currentTarget.valueAsNumber * 1000)}
		{onkeydown}
	/>
	<!-- The slider does the same for keyboards and screen readers. -->
	<ol aria-hidden="true">
		{#each chapters as { title, start, ms }, index (index)}
			<li style:flex-grow={ms} class:current={index === current}>
				<span class="track" style:--played={Math.max(0, Math.min(1, (second * 1000 - start) / ms))}></span>
				<button tabindex="-1" {title} onclick={() => player.seek(start)}>{title}</button>
			</li>
		{/each}
	</ol>
</div>

<style>
	.scrubber {
		--slider: 1.5rem;

		position: relative;
	}

	input {
		position: absolute;
		z-index: 1;
		inset: 0 -7px auto;
		width: calc(100% + 14px);
		height: var(--slider);
		margin: 0;
		background: none;
		cursor: pointer;
		appearance: none;
	}

	input::-webkit-slider-thumb {
		width: 14px;
		height: 14px;
		border-radius: 50%;
		background: var(--solid);
		appearance: none;
	}

	input::-moz-range-thumb {
		width: 14px;
		height: 14px;
		border: 0;
		border-radius: 50%;
		background: var(--solid);
	}

	ol {
		display: flex;
		margin: 0;
		padding: 0;
		list-style: none;
	}

	li {
		flex-basis: 0;
		min-width: 0;
	}

	.track {
		display: block;
		height: 4px;
		margin: calc(var(--slider) / 2 - 2px) 1.5px;
		border-radius: 2px;
		background: linear-gradient(to right, var(--solid) calc(var(--played) * 100%), var(--hatch) 0);
	}

	button {
		display: block;
		width: 100%;
		height: 1.5rem;
		margin-top: -0.25rem;
		padding: 0 0.25rem 0 2px;
		overflow: hidden;
		border: 0;
		background: none;
		color: var(--ink-3);
		font-size: 0.75rem;
		text-align: start;
		text-overflow: ellipsis;
		white-space: nowrap;
		cursor: pointer;
	}

	.current button,
	button:hover {
		color: var(--ink);
		font-weight: 650;
	}

	@container controls (width < 800px) {
		.scrubber {
			--slider: var(--hit);
		}

		button {
			display: none;
		}
	}
</style>
