<!-- @component Renders a sentence about an event and its causes, and shortens it until it fits. -->
<script lang="ts">
	import { flushSync } from 'svelte';
	import type { SeenEvent } from '../../../core/view/cluster.ts';
	import { useSettings } from '../../page/settings/settings.svelte.ts';
	import { formatClock } from '../../ui/widgets/clock.ts';
	import type { Explained } from './event-explainer.ts';
	import { SENTENCE_FORMS, shortened } from './shorten.ts';

	interface Props {
		explained: Explained;
		hasTime: boolean;
		oncause: (cause: SeenEvent) => void;
	}

	let { explained, hasTime, oncause }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.explanation);
	let room = $state.raw<DOMRectReadOnly>();
	let text: HTMLElement;

	/**
	 * Index of the current entry in `SENTENCE_FORMS`. It resets to the longest form when the sentence or the width
	 * changes.
	 */
	let tried = $derived.by(() => {
		void [explained, room?.width];
		return 0;
	});
	let form = $derived(SENTENCE_FORMS[tried]!);
	// Measure in an animation frame. That avoids forcing a layout now, and still happens before the next paint.
	$effect(() => {
		void [explained, room];
		const frame = requestAnimationFrame(() => {
			while (room && tried < SENTENCE_FORMS.length - 1 && text.offsetHeight > room.height + 1) flushSync(() => tried++);
		});
		return () => cancelAnimationFrame(frame);
	});

	/**
	 * Returns the separator to put before a text: nothing if the text starts with a Chinese character, and otherwise a
	 * space.
	 */
	const gap = (words: string): string => (/^\p{Script=Han}/u.test(words) ? '' : ' ');
</script>

<!-- Wrap hyphenated flags and names in a span, so that the browser doesn't break lines inside them. -->
{#snippet whole(words: string)}{#each words.split(/([\w.]{0,12}-[\w.-]{1,20})/) as piece, i (i)}{#if i % 2}<span
				class="word">{piece}</span
			>{:else}{piece}{/if}{/each}{/snippet}

<div class="sentence" bind:contentRect={room}>
	<p bind:this={text}>
		{#if hasTime}<time>{formatClock(explained.event.t)}</time>{/if}
		<strong>{@render whole(form.causes > 0 ? explained.text : shortened(explained.text, form.words))}</strong>
		{#if explained.causes.length > 0 && form.causes > 0}
			<span class="because"
				>{#each explained.causes.slice(0, form.causes) as cause, i (cause.event.seq)}{i > 0 ? t.after : t.because}{gap(
						cause.text
					)}<button class="jump" onclick={() => oncause(cause.event)}
						>{@render whole(shortened(cause.text, form.words))}</button
					>{/each}</span
			>
		{/if}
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

	strong {
		font-weight: 600;
	}

	.word {
		white-space: nowrap;
	}

	.because {
		color: var(--ink-2);
	}

	.jump {
		text-underline-offset: 2px;
	}

	.jump:focus-visible {
		outline-offset: 0;
	}
</style>
