<!-- @component Asks about the values that a session needs, before anything is sent or saved. -->
<script lang="ts">
	import type { ComponentProps } from 'svelte';
	import NeededValues from './NeededValues.svelte';

	let { onchoose, onclose, ...rest }: ComponentProps<typeof NeededValues> & { onclose: () => void } = $props();
	const id = $props.id();
	let dialog: HTMLDialogElement;

	$effect(() => dialog.showModal());

	function choose(isKept: boolean): void {
		onchoose(isKept);
		dialog.close();
	}
</script>

<dialog bind:this={dialog} aria-labelledby={id} {onclose}>
	<h2 {id}>{rest.t.needed.title(rest.values.length)}</h2>
	<div>
		<NeededValues {...rest} onchoose={choose}>
			<button class="button" onclick={() => dialog.close()}>{rest.t.cancel}</button>
		</NeededValues>
	</div>
</dialog>

<style>
	dialog {
		width: 30rem;
		padding: 1.5rem;
	}

	div {
		margin-top: 0.5rem;
		font-size: 0.875rem;
	}
</style>
