<!-- @component The frame of the dialogs that show what a picture or a download hides, and then save it. -->
<script lang="ts">
	import { onMount, type Snippet } from 'svelte';

	interface Props {
		title: string;
		language: string;
		status: string;
		closeText: string;
		saveText: string;
		canSave: boolean;
		onsave: () => void;
		onclose: () => void;
		/** Shown beside the title. */
		options?: Snippet;
		children: Snippet;
	}

	let { title, language, status, closeText, saveText, canSave, onsave, onclose, options, children }: Props = $props();
	const id = $props.id();
	let dialog: HTMLDialogElement;

	onMount(() => dialog.showModal());
</script>

<dialog bind:this={dialog} lang={language} aria-labelledby={id} {onclose}>
	<header>
		<h2 {id}>{title}</h2>
		{@render options?.()}
	</header>
	{@render children()}
	<footer>
		<p role="status">{status}</p>
		<button class="button" onclick={() => dialog.close()}>{closeText}</button>
		<button class="button primary" aria-disabled={!canSave} onclick={() => canSave && onsave()}>{saveText}</button>
	</footer>
</dialog>

<style>
	dialog {
		width: 47rem;
		max-height: calc(100% - 1rem);
		padding: 0;
		font-size: 0.875rem;
		overflow-wrap: anywhere;
	}

	dialog[open] {
		display: flex;
		flex-direction: column;
	}

	header,
	footer {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem;
		padding: 0.75rem 1rem;
	}

	h2,
	footer p {
		margin-inline-end: auto;
	}

	footer {
		justify-content: flex-end;
		border-top: 1px solid var(--line);
		color: var(--ink-2);
	}

	.button:not(.primary) {
		color: var(--ink);
	}

	[aria-disabled='true'] {
		opacity: 0.45;
		cursor: default;
	}

	@media (width < 680px) {
		footer p {
			flex-basis: 100%;
		}
	}
</style>
