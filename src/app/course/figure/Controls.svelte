<!-- @component A figure's switches, sliders and buttons, and the button that plays it. -->
<script lang="ts">
	import type { FigureTexts } from '../../../languages/en/figure.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import Segmented from '../../ui/widgets/Segmented.svelte';
	import type { Player } from './player.svelte.ts';
	import Slider from './Slider.svelte';

	let { player, words }: { player: Player; words: FigureTexts } = $props();
	const TOGGLES = {
		still: { icon: 'play', word: 'play' },
		playing: { icon: 'pause', word: 'pause' },
		paused: { icon: 'play', word: 'resume' },
		ended: { icon: 'again', word: 'again' },
		failed: { icon: 'again', word: 'retry' }
	} as const;
	let toggle = $derived(TOGGLES[player.state === 'waiting' ? 'still' : player.state]);
</script>

{#each player.figure.controls as control (control.name)}
	{#if control.kind === 'button'}
		<button type="button" class="button primary" onclick={() => player.press(control.name)}>{control.label}</button>
	{:else}
		{const value = $derived(player.setting[control.name]!)}
		{const onchange = $derived((position: number) => player.choose(control.name, position))}
		<div class="dial">
			<span aria-hidden="true">{control.label}</span>
			{#if control.kind === 'slider'}
				<Slider dial={control} {value} {onchange} />
			{:else}
				<Segmented
					label={control.label}
					options={control.positions.map(({ label }, at) => ({ value: at, text: label }))}
					{value}
					{onchange}
				/>
			{/if}
		</div>
	{/if}
{/each}
<button type="button" class="button toggle" aria-label={words[toggle.word]} onclick={() => player.toggle()}>
	<Icon name={toggle.icon} size={14} />
	<!--
		Render all labels and hide the inactive ones, so that the button's width stays constant and the row doesn't rewrap.
	-->
	<span class="words">
		{#each Object.values(TOGGLES) as { word } (word)}<span class={{ other: word !== toggle.word }}>
				{words[word]}
			</span>{/each}
	</span>
</button>

<style>
	.dial {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 0.625rem;
		max-width: 100%;
	}

	.dial :global(.segmented) {
		flex-wrap: wrap;
	}

	.dial :global(.segmented > *) {
		flex: auto;
		font-weight: 500;
	}

	.toggle {
		margin-left: auto;
	}

	.words {
		display: grid;
		text-align: center;
	}

	.words > span {
		grid-area: 1 / 1;
	}

	.other {
		visibility: hidden;
	}

	@container figure (width < 600px) {
		.toggle {
			width: var(--hit);
			padding: 0;
		}

		.words {
			display: none;
		}
	}

	/* Put labels above their switches. This takes less space than wrapping the Play button onto its own row. */
	@container figure (350px <= width < 600px) {
		.dial:nth-last-child(2) {
			max-width: calc(100% - var(--hit) - 0.5rem);
		}

		.dial:nth-last-child(2) :global(.segmented > *) {
			padding-inline: 0.5625rem;
		}

		.toggle {
			align-self: end;
		}
	}

	@media print, (scripting: none) {
		.toggle {
			display: none;
		}

		/* Use an outline, because a filled button would look pressed in a static figure. */
		.button.primary {
			border: 1px dashed var(--line-2);
			background: none;
			color: var(--ink-3);
		}

		.dial,
		.button {
			pointer-events: none;
		}
	}
</style>
