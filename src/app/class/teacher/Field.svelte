<!-- @component A labelled input in one of the teacher's forms. Other props go to the input. -->
<script lang="ts">
	import type { HTMLInputAttributes } from 'svelte/elements';

	let {
		label,
		value = $bindable(),
		...rest
	}: { label: string; value: string } & Omit<HTMLInputAttributes, 'value'> = $props();
</script>

<label><span>{label}</span><input class="field" bind:value {...rest} /></label>

<style>
	label {
		display: grid;
		gap: 0.25rem;
		width: min(28rem, 100%);
	}

	span {
		font-weight: 600;
	}

	input {
		min-width: 0;
	}
</style>
