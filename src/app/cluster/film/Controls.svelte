<!-- @component A film's controls: Play, a scrubber with the chapters, the remaining time, the speed, and the text version. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Player } from './player.svelte.ts';
	import Scrubber from './Scrubber.svelte';
	import { FILM_TEXTS } from './texts.ts';

	/** `children` are further buttons, which follow the film's own. */
	let { player, hasSpeed = true, children }: { player: Player; hasSpeed?: boolean; children?: Snippet } = $props();
	const settings = useSettings();
	const SPEEDS = [0.75, 1, 1.5, 2];
	let t = $derived(FILM_TEXTS[settings.language]);
	let action = $derived<'again' | 'pause' | 'play'>(player.isOver ? 'again' : player.isPlaying ? 'pause' : 'play');
	let seconds = $derived(Math.ceil((player.reel.ms - player.position) / player.speed / 1000));
	let remaining = $derived(`${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`);
</script>

<div class="controls" role="group" aria-label={t.controls}>
	<button
		class="icon-button"
		aria-label={t[action]}
		aria-keyshortcuts="Alt+P"
		title="{t[action]} (Alt+P)"
		onclick={() => player.toggle()}
	>
		<Icon name={action} size={20} />
	</button>
	<div class="scrubber"><Scrubber {player} label={t.position} /></div>
	<span class="remaining">{t.remaining(remaining)}</span>
	{#if hasSpeed}<select
			aria-label={t.speed}
			title={t.speed}
			bind:value={() => player.speed, (speed) => (player.speed = speed)}
		>
			{#each [...new Set([...SPEEDS, player.speed])] as speed (speed)}<option value={speed}>{speed}×</option>{/each}
		</select>{/if}
	<button
		class="icon-button text-version"
		aria-label={t.asText}
		aria-pressed={settings.asText}
		title={t.asText}
		onclick={() => settings.setAsText(!settings.asText)}
	>
		<Icon name="list" />
	</button>
	{@render children?.()}
</div>

<style>
	.controls {
		container: controls / inline-size;
		display: flex;
		flex: none;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 0.375rem;
		padding: 0.25rem 0.5rem;
		border-top: 1px solid var(--line);
		background: var(--panel);
	}

	.scrubber {
		flex: 1;
		min-width: 6rem;
	}

	.remaining {
		color: var(--ink-2);
		font-size: 0.8125rem;
		font-variant-numeric: tabular-nums;
		white-space: nowrap;
	}

	select {
		min-height: var(--hit);
		border: 0;
		background: var(--panel);
		color: inherit;
		font: inherit;
		font-size: 0.8125rem;
	}

	@container controls (width < 560px) {
		.scrubber {
			flex-basis: calc(100% - 6rem);
			order: -1;
			padding-inline: 0.5rem;
		}

		.remaining {
			order: -1;
			min-width: 4.5rem;
			text-align: end;
		}

		.text-version {
			margin-inline-end: auto;
		}
	}
</style>
