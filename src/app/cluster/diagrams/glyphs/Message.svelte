<!--
	@component The icon of a Raft message: a circle with a letter for the message type. Requests are filled, responses
	are hollow with + or −, and lost messages are crossed out.
-->
<script lang="ts">
	import type { MessageView } from '../../../../core/view/reducers/messages.ts';

	let {
		message,
		lost = false,
		r = 9.5
	}: { message: Pick<MessageView, 'kind' | 'reply'>; lost?: boolean; r?: number } = $props();
	let sign = $derived(message.reply === '-' ? '−' : message.reply);
</script>

<g class={['message', message.kind, { reply: message.reply !== '', lost }]}>
	<circle r={message.reply !== '' && !lost ? r - 0.6 : r} />
	{#if lost}
		<path d="M-3.4-3.4 3.4 3.4M3.4-3.4-3.4 3.4" />
	{:else}
		<text y="3.7">{message.kind}{sign}</text>
	{/if}
</g>

<style>
	.V {
		--kind: var(--d2);
		--letter: var(--on-honey);
	}

	.A {
		--kind: var(--d1);
		--letter: var(--on-msg);
	}

	.H {
		--kind: var(--ink-3);
		--letter: var(--on-msg);
	}

	.S {
		--kind: var(--d3);
		--letter: var(--on-honey);
	}

	.C {
		--kind: var(--d4);
		--letter: var(--on-honey);
	}

	.T {
		--kind: var(--d6);
		--letter: var(--on-honey);
	}

	circle {
		fill: var(--kind);
		stroke: var(--outline);
		stroke-width: 1.3;
	}

	text {
		fill: var(--letter);
		font: 600 11px/1 var(--sans);
		text-anchor: middle;
	}

	.reply circle {
		fill: var(--panel);
		stroke: var(--kind);
		stroke-width: 2.4;
	}

	.reply text {
		fill: var(--ink);
		letter-spacing: -0.02em;
	}

	.lost circle {
		fill: var(--paper);
		stroke: var(--ink-2);
		stroke-width: 1.3;
		stroke-dasharray: 2.6 2.2;
	}

	path {
		fill: none;
		stroke: var(--bad-ink);
		stroke-width: 2.2;
		stroke-linecap: round;
	}
</style>
