<!-- @component Lists the values without which a session turns out differently, and asks whether they may go along. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { OwnValue } from '../../../core/cleaning/clean.ts';
	import type { CleaningTexts } from '../../../languages/en/cleaning.ts';
	import ValueName from './ValueName.svelte';

	interface Props {
		values: readonly OwnValue[];
		purpose: 'session' | 'work';
		t: CleaningTexts;
		onchoose: (isKept: boolean) => void;
		/** A further button, in front of the two. */
		children?: Snippet;
	}

	let { values, purpose, t, onchoose, children }: Props = $props();
</script>

<p>{t.needed[purpose](values.length)}</p>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<ul tabindex={values.length > 3 ? 0 : undefined}>
	{#each values as own (own.value)}<li><ValueName {own} {t} /></li>{/each}
</ul>
<div class="buttons">
	{@render children?.()}
	<button class="button" onclick={() => onchoose(false)}>{t.needed.withhold(values.length)}</button>
	<button class="button" onclick={() => onchoose(true)}>{t.needed.keep(values.length)}</button>
</div>

<style>
	ul {
		max-height: 9rem;
		margin-block: 0.5rem 0.75rem;
		overflow-y: auto;
	}

	.buttons {
		display: flex;
		flex-wrap: wrap;
		justify-content: flex-end;
		gap: 0.5rem;
	}
</style>
