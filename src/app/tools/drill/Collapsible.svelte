<!-- @component A collapsible section of the report. Its content is only rendered while it's open. -->
<script lang="ts" module>
	/**
	 * Remembers which sections of each report are open, so that they're restored when the user returns from watching a
	 * test run.
	 */
	const opened = new WeakMap<object, Record<string, boolean>>();
</script>

<script lang="ts">
	import type { Snippet } from 'svelte';

	interface Props {
		/** An object that identifies the report. All sections of a report must pass the same object. */
		within: object;
		name: string;
		title: string;
		startsOpen?: boolean;
		children: Snippet;
	}

	let { within, name, title, startsOpen = false, children }: Props = $props();
	// svelte-ignore state_referenced_locally
	let open = $state(opened.get(within)?.[name] ?? startsOpen);
	$effect(() => void opened.set(within, { ...opened.get(within), [name]: open }));
</script>

<details bind:open data-fold={name}>
	<summary>{title}</summary>
	{#if open}{@render children()}{/if}
</details>

<style>
	summary {
		align-content: center;
		width: fit-content;
		min-height: var(--hit);
		font-weight: 600;
		cursor: pointer;
	}
</style>
