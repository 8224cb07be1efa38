<!-- @component Renders either a diagram's drawing at the appropriate size, or its text alternative. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { TextAlternative } from '../../../../languages/narration/text-alternative.ts';
	import type { DiagramProps } from '../diagram.ts';
	import { TEXT_VIEW } from '../lazy.ts';
	import { useLastAction } from '../rows/last-action.svelte.ts';
	import type { DiagramSize } from '../diagram-props.ts';

	interface Props extends Pick<DiagramProps, 'form' | 'narrow' | 'onpick'> {
		/** Builds the diagram's text alternative. It's only called while the text is shown. */
		textAlternative: () => TextAlternative;
		drawn: Snippet<[size: DiagramSize]>;
	}

	let { form, narrow, onpick, textAlternative, drawn }: Props = $props();
	const action = useLastAction();
	const withAction = (text: TextAlternative): TextAlternative =>
		action ? { ...text, sentence: action.after(text.sentence) } : text;
</script>

{#if form === 'text'}
	{const text = $derived(TEXT_VIEW.current)}
	{#if text}<text.default content={withAction(textAlternative())} onfocus={onpick} />{/if}
{:else}
	{@render drawn(form === 'low' ? 'peek' : narrow ? 'phone' : 'focus')}
{/if}
