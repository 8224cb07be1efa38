<!-- @component Says how many of the learner's values the Share menu replaces, and lets the learner choose. -->
<script lang="ts">
	import { useSettings } from '../../settings/settings.svelte.ts';
	import NeededValues from '../../work/cleaning/NeededValues.svelte';
	import { CLEANING_TEXTS } from '../../work/cleaning/texts.ts';
	import ValueName from '../../work/cleaning/ValueName.svelte';
	import type { SharedCopy } from './shared-copy.svelte.ts';

	let { shared }: { shared: SharedCopy } = $props();
	const settings = useSettings();
	let t = $derived(CLEANING_TEXTS[settings.language]);
	let values = $derived(shared.cleaned?.values);
	let replaced = $derived(values?.filter(({ value }) => !shared.kept.has(value)).length ?? 0);
	let question = $state<HTMLElement>();
	let summary = $state<HTMLElement>();

	$effect(() => {
		if (shared.refusals > 0) question?.focus();
	});

	function choose(isKept: boolean): void {
		// Move the focus first, because the buttons are about to be removed, and the menu closes without the focus.
		summary?.focus();
		shared.decide(shared.undecided, isKept);
	}
</script>

<div role="status">
	{#if shared.hasFailed}{:else if !values}<p>{t.searching}</p>{:else if values.length === 0}<p>{t.none}</p>{/if}
</div>
{#if values?.length}
	<details>
		<summary bind:this={summary}>{t.replaced(replaced, values.length)}</summary>
		<fieldset>
			<legend>{t.choose}</legend>
			{#each values as own (own.value)}
				<label>
					<input
						type="checkbox"
						checked={shared.kept.has(own.value)}
						onchange={({ currentTarget }) => shared.decide([own], currentTarget.checked)}
					/>
					<ValueName {own} {t} />
				</label>
			{/each}
		</fieldset>
	</details>
{/if}
{#if shared.undecided.length > 0}
	<div class="question" role="alert" tabindex="-1" bind:this={question}>
		<NeededValues values={shared.undecided} purpose="session" {t} onchoose={choose} />
	</div>
{/if}

<style>
	/* Both have the same height, so that the rows below stay in place when the search ends. */
	p,
	summary {
		min-height: var(--hit);
		padding: 0.25rem 0.625rem;
		align-content: center;
	}

	p,
	legend {
		color: var(--ink-2);
	}

	summary {
		border-radius: 6px;
		cursor: pointer;
	}

	fieldset {
		min-width: 0;
		margin: 0 0.625rem;
		padding: 0;
		border: 0;
	}

	legend {
		padding: 0 0 0.25rem;
	}

	label {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		min-height: var(--hit);
	}

	input {
		flex: none;
	}

	.question {
		margin-top: 0.25rem;
		padding: 0.5rem 0.625rem;
		border-radius: 6px;
		background: var(--honey-soft);
	}
</style>
