<!-- @component Shows a link as a QR code, large enough to scan from the back of a classroom. -->
<script lang="ts">
	import type { encode } from 'uqr';

	let { text, label, encoder }: { text: string; label: string; encoder: typeof encode } = $props();
	/** The QR standard requires a margin of four cells. */
	let code = $derived(encoder(text, { ecc: 'L', border: 4 }));
	let cells = $derived(
		code.data.map((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')).join('')).join('')
	);
	let picture: SVGSVGElement;

	// Scroll the QR code into view, because a menu may be too short to show it.
	$effect(() => picture.scrollIntoView({ block: 'nearest' }));
</script>

<svg
	bind:this={picture}
	viewBox="0 0 {code.size} {code.size}"
	role="img"
	aria-label={label}
	shape-rendering="crispEdges"
>
	<path d={cells} />
</svg>

<style>
	/* Use a white background in every theme, because many scanners can't read inverted codes. */
	svg {
		width: min(22rem, 100%);
		aspect-ratio: 1;
		border: 1px solid var(--line);
		background: #fff;
		forced-color-adjust: none;
	}

	path {
		fill: #000;
	}
</style>
