<!-- @component Names one of the learner's values, with what stands before it. -->
<script lang="ts">
	import type { OwnValue } from '../../../core/cleaning/clean.ts';
	import type { CleaningTexts } from '../../../languages/en/cleaning.ts';

	let { own, t }: { own: OwnValue; t: CleaningTexts } = $props();
	const MAX_LENGTH = 80;

	const shortened = (text: string): string => (text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text);
	let remark = $derived(own.isFile ? t.unchecked : own.label.trim() && t.after(shortened(own.label.trim())));
</script>

<span>
	<code>{shortened(own.value)}</code>{#if remark}{' '}<small>{remark}</small>{/if}
</span>

<style>
	span {
		min-width: 0;
		overflow-wrap: anywhere;
	}

	small {
		color: var(--ink-2);
		font-size: inherit;
	}
</style>
