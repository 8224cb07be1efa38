<!-- @component A tablet's row of the keys that a shell needs and that an on-screen keyboard lacks or hides. -->
<script lang="ts">
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { declineFocus } from '../../ui/dom/decline-focus.ts';
	import { DOWN, SIGNS, UP } from './extra-keys.ts';

	/** `onkey` gets the characters that the key sends to a terminal. */
	let { onkey }: { onkey: (sent: string) => void } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.terminal);
	let keys = $derived<{ label: string; name?: string; sent: string }[]>([
		{ label: 'Tab', sent: '\t' },
		{ label: '↑', name: t.earlier, sent: UP },
		{ label: '↓', name: t.later, sent: DOWN },
		{ label: '^C', sent: '\x03' },
		...SIGNS.map((sign) => ({ label: sign, sent: sign }))
	]);
</script>

<div class="keys">
	{#each keys as { label, name, sent } (label)}
		<button class="cap" aria-label={name} onmousedown={declineFocus} onclick={() => onkey(sent)}>{label}</button>
	{/each}
</div>

<style>
	.keys {
		display: grid;
		flex: none;
		grid-auto-columns: minmax(44px, 1fr);
		grid-auto-flow: column;
		border-block: 1px solid var(--line);
		background: var(--panel);
		overflow-x: auto;
		scrollbar-width: none;
	}

	.cap {
		min-height: 2.75rem;
		font: 400 0.875rem/1 var(--mono);
		text-align: center;
	}

	.cap + .cap {
		box-shadow: inset 1px 0 var(--line);
	}

	.cap:focus-visible {
		outline-offset: -3px;
	}

	.cap:active {
		background: var(--line);
	}
</style>
