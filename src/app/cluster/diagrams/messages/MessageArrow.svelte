<!--
	@component Draws a Raft message as an arrow. Responses are dashed, and undelivered messages stop short of their
	destination.
-->
<script lang="ts">
	import { isUndelivered } from '../../../../core/view/raft/messages.ts';
	import { straight } from '../layout/paths.ts';
	import { translate } from '../motion.ts';
	import type { Arrow } from './arrows.ts';

	let { arrow, label, peek }: { arrow: Arrow; label: string; peek: boolean } = $props();
	let { message, from, to } = $derived(arrow);
	let missed = $derived(isUndelivered(message));
	let line = $derived(straight([from, to]));
	let turn = $derived((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI);
</script>

<g
	class={['arrow', message.kind, { answer: message.reply !== '', missed }]}
	data-mark={peek ? undefined : `message ${message.id}`}
	data-seq={message.seq}
	data-fate={message.fate}
	tabindex="-1"
	role="graphics-symbol"
	aria-label={label}
>
	{#if !peek}<path class="around" d={line} />{/if}
	<path class="line" d={line} />
	{#if !missed && message.fate !== 'flying'}
		<path class="head" d="M0 0-8-3.5v7z" transform="{translate(to)} rotate({turn.toFixed(1)})" />
	{/if}
</g>

<style>
	.V {
		--kind: var(--d2);
	}

	.A {
		--kind: var(--d1);
	}

	.H {
		--kind: var(--ink-3);
	}

	.S {
		--kind: var(--d3);
	}

	.C {
		--kind: var(--d4);
	}

	.T {
		--kind: var(--d6);
	}

	path {
		fill: none;
	}

	.line {
		stroke: var(--kind);
		stroke-width: 1.8;
	}

	.answer .line {
		stroke-dasharray: 5 3;
	}

	.missed .line {
		stroke: var(--ink-3);
		stroke-dasharray: 1.5 3.5;
	}

	.head {
		fill: var(--kind);
	}

	/* An invisible, wider stroke makes the arrow easier to hover over. */
	.around {
		stroke: transparent;
		stroke-width: 12;
		pointer-events: stroke;
	}

	.arrow:hover .line,
	.arrow:focus .line {
		stroke-width: 3.2;
	}

	.arrow:focus-visible {
		outline: none;
	}

	.arrow:focus-visible .around {
		stroke: var(--focus);
		stroke-width: 8;
		opacity: 0.45;
	}
</style>
