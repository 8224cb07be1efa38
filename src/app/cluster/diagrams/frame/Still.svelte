<!--
	@component Shows a diagram that was rendered at build time. CSS selects the wide or narrow version and scales it, so
	no JavaScript is needed.
-->
<script lang="ts">
	import { STILL_WIDTHS, type StillPicture } from './still.ts';

	let { picture }: { picture: StillPicture } = $props();
</script>

<div class="still">
	{#each ['wide', 'narrow'] as const as form (form)}
		<!-- eslint-disable-next-line svelte/no-at-html-tags -- our own diagrams, which escape all text -->
		<div data-still={form} style:width="{STILL_WIDTHS[form]}px">{@html picture[form]}</div>
	{/each}
</div>

<style>
	.still {
		container: still / inline-size;
		width: 100%;
		overflow: clip;
	}

	[data-still] {
		margin-inline: auto;
		pointer-events: none;
	}

	[data-still='narrow'] {
		display: none;
	}

	@container still (width < 798px) {
		[data-still='wide'] {
			zoom: 0.9;
		}
	}

	@container still (width < 718px) {
		[data-still='wide'] {
			zoom: 0.82;
		}
	}

	@container still (width < 654px) {
		[data-still='wide'] {
			zoom: 0.75;
		}
	}

	@container still (width < 600px) {
		[data-still='wide'] {
			display: none;
		}

		[data-still='narrow'] {
			display: block;
		}
	}

	@container still (width < 356px) {
		[data-still='narrow'] {
			zoom: 0.89;
		}
	}

	@container still (width < 316px) {
		[data-still='narrow'] {
			zoom: 0.78;
		}
	}
</style>
