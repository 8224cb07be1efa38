<!-- @component A link for the whole room: its QR code beside some text, and its address below. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { QR_CODES } from '../lazy.ts';
	import QrCode from '../links/QrCode.svelte';

	let { link, children }: { link: string; children: Snippet } = $props();
	const settings = useSettings();
	let site = $derived(link.split('#')[0]!);
</script>

<div class="halves">
	<div class="words">{@render children()}</div>
	{#if QR_CODES.current}<QrCode text={link} label={settings.t.stepLink.qr} encoder={QR_CODES.current.encode} />{/if}
</div>
<p class="address" translate="no"><strong>{site}</strong>{link.slice(site.length)}</p>

<style>
	.halves {
		display: grid;
		grid-template-columns: minmax(0, 1fr) min(12.5em, 48%);
		align-items: center;
		gap: 1em;
	}

	.words {
		display: grid;
		gap: 0.55em;
	}

	.address {
		font-family: var(--mono);
		word-break: break-all;
		font-size: 1rem;
	}

	strong {
		display: block;
		font-size: min(3rem, 5vw);
		font-weight: 600;
	}
</style>
