<!-- @component A modal confirmation dialog. -->
<script lang="ts">
	interface Props {
		title: string;
		text: string;
		yes: string;
		no: string;
		onyes: () => void;
		onclose: () => void;
	}

	let { title, text, yes, no, onyes, onclose }: Props = $props();
	let dialog: HTMLDialogElement;

	$effect(() => dialog.showModal());
</script>

<dialog bind:this={dialog} aria-labelledby="dialog-title" {onclose}>
	<h2 id="dialog-title">{title}</h2>
	<p>{text}</p>
	<div class="buttons">
		<button class="button" onclick={() => dialog.close()}>{no}</button>
		<button
			class="button primary"
			onclick={() => {
				dialog.close();
				onyes();
			}}
		>
			{yes}
		</button>
	</div>
</dialog>

<style>
	dialog {
		width: 27.5rem;
		padding: 1.5rem;
		overflow-wrap: anywhere;
	}

	h2 {
		line-height: 1.35;
	}

	p {
		margin: 0.5rem 0 1.25rem;
		color: var(--ink-2);
		font-size: 0.875rem;
	}

	.buttons {
		display: flex;
		flex-wrap: wrap;
		justify-content: flex-end;
		gap: 0.5rem;
	}
</style>
