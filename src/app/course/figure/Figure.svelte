<!--
	@component An interactive figure driven by the simulation. It doesn't depend on the app's state, and supports server
	rendering. Recreate the component to change the figure or language.
-->
<script lang="ts">
	import { onMount } from 'svelte';
	import type { Figure, Outcome } from '../../../core/lesson/figure/figure.ts';
	import type { FigureTexts } from '../../../languages/en/figure.ts';
	import type { Language } from '../../../core/locale/languages.ts';
	import Commands from './Commands.svelte';
	import Controls from './Controls.svelte';
	import Foot from './Foot.svelte';
	import Frame from './Frame.svelte';
	import { inView } from './in-view.ts';
	import { Player } from './player.svelte.ts';
	import Results from './Results.svelte';
	import Stage from './Stage.svelte';
	import type { Still } from './still.ts';
	import TextVersion from './TextVersion.svelte';

	interface Props {
		figure: Figure;
		language: Language;
		words: FigureTexts;
		/** The prerendered final frame. If absent, the browser computes it. */
		still?: Still | undefined;
		/** The name that other sites use to embed this figure, or undefined if it can't be embedded. */
		name?: string | undefined;
		onresult?: (outcome: Outcome) => void;
	}

	let { figure, language, words, still, name, onresult }: Props = $props();
	// svelte-ignore state_referenced_locally
	const player = new Player(figure, language, still?.outcome, (outcome) => onresult?.(outcome));

	async function autoplay(): Promise<void> {
		// Compute the final frame before playing, because it determines the diagram's height.
		if (!still) await player.shownRun();
		player.playOnce();
	}

	onMount(() => {
		if (!still) void player.shownRun();
		return () => player.close();
	});
</script>

<Frame
	caption={figure.caption}
	data-state={player.isStarting ? 'starting' : player.state}
	{@attach inView(
		(isInView) => player.setInView(isInView),
		() => void autoplay()
	)}
>
	{#snippet controls()}<Controls {player} {words} />{/snippet}
	<Commands {player} {words} />
	<Stage {player} {still} />
	<Results {player} {words} />
	<Foot {player} {words} {name}><TextVersion {player} {words} still={still?.text} /></Foot>
</Frame>
