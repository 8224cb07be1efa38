<!-- @component A drawn picture. A GIF can be stopped, and with reduced motion it only plays on request. -->
<script lang="ts">
	import type { PictureTexts } from '../../../languages/en/picture.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { svgAddress } from '../../ui/pictures/save-picture.ts';
	import type { Drawn } from './draw.ts';

	let { drawn, t }: { drawn: Drawn; t: PictureTexts } = $props();
	let isPlaying = $state(!matchMedia('(prefers-reduced-motion: reduce)').matches);
	/** The GIF as a data URL, because the Content Security Policy doesn't allow blob images. */
	let gif = $state<string>();

	$effect(() => {
		if (drawn.ms === undefined) return;
		const reader = new FileReader();
		reader.onload = () => (gif = reader.result as string);
		reader.readAsDataURL(drawn.file);
		return () => reader.abort();
	});
</script>

<div class="preview">
	<img src={isPlaying && gif ? gif : svgAddress(drawn.poster)} alt={drawn.alt.replaceAll('`', '')} />
	{#if drawn.ms !== undefined}
		<button class="button small" onclick={() => (isPlaying = !isPlaying)}>
			<Icon name={isPlaying ? 'pause' : 'play'} size={14} />{isPlaying ? t.stop : t.play}
		</button>
	{/if}
</div>

<style>
	.preview {
		display: grid;
		justify-items: center;
	}

	img {
		width: 22.5rem;
		max-width: 100%;
		border: 1px solid var(--line);
	}

	.button {
		margin: 0.375rem;
	}
</style>
