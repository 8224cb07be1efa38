<!-- @component A part of the report that's only drawn when it's opened. -->
<script lang="ts" module>
	/** What's open in each report, so that it still is after a run has been watched. */
	const opened = new WeakMap<object, Record<string, boolean>>();
</script>

<script lang="ts">
	import type { Snippet } from 'svelte';

	interface Props {
		/** The same for all parts of a report. */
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
