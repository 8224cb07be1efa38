<!-- @component Renders the sentence of the explanation line, and shortens it until it fits. -->
<script lang="ts">
	import { flushSync } from 'svelte';
	import { formatClock } from '../../ui/widgets/clock.ts';
	import { SENTENCE_FORMS, shortened } from './shorten.ts';

	interface Props {
		/** The main clause, which is shown in bold. */
		main: string;
		rest: string;
		/** The virtual time to show before the sentence, if any. */
		time: number | undefined;
		/** How long ago it happened, in words, if that's worth saying. */
		age?: string | undefined;
	}

	let { main, rest, time, age }: Props = $props();
	let wording = $derived([age, main, rest].join());
	let room = $state.raw<DOMRectReadOnly>();
	let text: HTMLElement;

	/**
	 * Index of the current entry in `SENTENCE_FORMS`. It resets to the longest form when the sentence or the width
	 * changes.
	 */
	let tried = $derived.by(() => {
		void [wording, room?.width];
		return 0;
	});
	let form = $derived(SENTENCE_FORMS[tried]!);
	// Measure in an animation frame. That avoids forcing a layout now, and still happens before the next paint.
	$effect(() => {
		void [wording, room];
		const frame = requestAnimationFrame(() => {
			while (room && tried < SENTENCE_FORMS.length - 1 && text.offsetHeight > room.height + 1) flushSync(() => tried++);
		});
		return () => cancelAnimationFrame(frame);
	});
</script>

<!-- Wrap hyphenated flags and names in a span, so that the browser doesn't break lines inside them. -->
{#snippet whole(words: string)}{#each words.split(/([\w.]{0,12}-[\w.-]{1,20})/) as piece, i (i)}{#if i % 2}<span
				class="word"
			>
				{piece}
			</span>{:else}{piece}{/if}{/each}{/snippet}

<div class="sentence" bind:contentRect={room}>
	<p bind:this={text}>
		{#if time !== undefined}<time>{formatClock(time)}</time>{/if}
		{#if age}<span class="age">{age}</span>{/if}
		<strong>{@render whole(shortened(main, form.words))}</strong>{#if rest && form.hasRest}<span class="rest">
				{@render whole(shortened(rest, form.words + 3))}
			</span>{/if}
	</p>
</div>

<style>
	.sentence {
		display: grid;
		flex: 1;
		grid-template: 100% / 100%;
		align-items: safe center;
		align-self: stretch;
		min-width: 0;
		overflow: clip;
	}

	p {
		line-height: 1.3;
		overflow-wrap: anywhere;
	}

	time {
		margin-right: 0.375rem;
		color: var(--ink-2);
		font: 400 0.75rem/1 var(--mono);
	}

	.age {
		margin-right: 0.25rem;
		padding: 0 0.3125rem;
		border-radius: 3px;
		background: var(--sunk);
		color: var(--ink-2);
		white-space: nowrap;
	}

	strong {
		font-weight: 600;
	}

	.word {
		white-space: nowrap;
	}

	.rest {
		color: var(--ink-2);
	}
</style>
