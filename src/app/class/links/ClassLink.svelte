<!-- @component Shows a shareable link, with a copy button and a QR code. -->
<script lang="ts">
	import type { encode } from 'uqr';
	import { copyText } from '../../ui/dom/copy-text.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { QR_CODES } from '../lazy.ts';
	import QrCode from './QrCode.svelte';

	let { link, label }: { link: string; label: string } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.stepLink);
	let isCopied = $state(false);
	let encoder = $state.raw<typeof encode | undefined>();
	let hasCode = $state(false);

	$effect(() => {
		void link;
		isCopied = false;
	});

	async function copy(): Promise<void> {
		isCopied = await copyText(link);
	}

	async function toggleCode(): Promise<void> {
		encoder ??= (await QR_CODES.request()).encode;
		hasCode = !hasCode;
	}
</script>

<div class="link">
	<input readonly value={link} aria-label={label} onfocus={({ currentTarget }) => currentTarget.select()} />
	<button class="button" onclick={() => void copy()}>
		<Icon name={isCopied ? 'check' : 'copy'} />{isCopied ? t.copied : t.copy}
	</button>
	<button class="button" aria-expanded={hasCode} onclick={() => void toggleCode()}>
		{hasCode ? t.hideQr : t.showQr}
	</button>
</div>
{#if hasCode && encoder}<QrCode text={link} label={t.qr} {encoder} />{/if}
<p class="visually-hidden" role="status">{isCopied ? t.copied : ''}</p>

<style>
	.link {
		display: flex;
		flex-wrap: wrap;
		gap: 0.5rem;
	}

	input {
		flex: 1 1 16rem;
		min-width: 0;
		min-height: var(--hit);
		padding: 0 0.625rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--sunk);
		font: 500 0.75rem var(--mono);
	}
</style>
