<!-- @component Manages the popover for a clicked glossary term, and the dialog that lists all terms. -->
<script lang="ts">
	import type { Term } from '../../../../core/lesson/lesson-types.ts';
	import { LESSON_EXTRAS } from '../lazy.ts';

	let { terms }: { terms: Term[] } = $props();
	let shown = $state.raw<{ term: Term; anchor: HTMLElement } | undefined>();
	let isListOpen = $state(false);
	let extras = $derived(shown || isListOpen ? LESSON_EXTRAS.current : undefined);

	export function toggle(anchor: HTMLElement): void {
		const term = terms.find(({ id }) => id === anchor.dataset['term']);
		shown = term && shown?.anchor !== anchor ? { term, anchor } : undefined;
	}
</script>

{#if extras && shown}
	<extras.TermPopover
		term={shown.term}
		anchor={shown.anchor}
		onall={() => {
			shown = undefined;
			isListOpen = true;
		}}
		onclose={() => (shown = undefined)}
	/>
{/if}
{#if extras && isListOpen}<extras.Glossary {terms} onclose={() => (isListOpen = false)} />{/if}
