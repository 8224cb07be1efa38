<!-- @component Shows what a report will say, offers the cleaned recording, and links to the new issue. -->
<script lang="ts">
	import type { FeedbackTexts } from '../../../../languages/en/feedback.ts';
	import Icon from '../../../ui/icons/Icon.svelte';

	interface Props {
		title: string;
		t: FeedbackTexts;
		/** The repository, as `OWNER/NAME`. */
		repository: string;
		url: string;
		details: string;
		fileName: string;
		/** Downloads the recording, and returns false if the learner has cancelled. Undefined if there's none. */
		onsave: (() => Promise<boolean>) | undefined;
		onclose: () => void;
	}

	let { title, t, repository, url, details, fileName, onsave, onclose }: Props = $props();
	const id = $props.id();
	let dialog: HTMLDialogElement;
	let status = $state('');

	$effect(() => dialog.showModal());

	async function save(): Promise<void> {
		try {
			status = t.saving;
			status = (await onsave!()) ? t.saved(fileName) : '';
		} catch (error) {
			console.error(error);
			status = t.notSaved;
		}
	}
</script>

<dialog bind:this={dialog} aria-labelledby="{id}-title" aria-describedby="{id}-intro" {onclose}>
	<h2 id="{id}-title">{title}</h2>
	<p id="{id}-intro">{t.intro(repository)}</p>
	<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
	<pre role="group" aria-label={t.details} tabindex="0">{details}</pre>
	{#if onsave}
		<p id="{id}-warning">{t.recording}</p>
		<button class="button" aria-describedby="{id}-warning" onclick={() => void save()}>
			<Icon name="save" />{t.save}
		</button>
		<p role="status">{status}</p>
	{/if}
	<div class="buttons">
		<button class="button" onclick={() => dialog.close()}>{t.close}</button>
		<a class="button primary" href={url} target="_blank" rel="noreferrer">{t.open}</a>
	</div>
</dialog>

<style>
	dialog {
		width: 34rem;
		overflow-wrap: anywhere;
	}

	p {
		margin-block: 0.5rem;
		color: var(--ink-2);
		font-size: 0.875rem;
	}

	pre {
		max-height: min(14rem, 26vh);
		margin-block: 0.75rem;
		padding: 0.5rem 0.75rem;
		overflow-y: auto;
		border-radius: 6px;
		background: var(--sunk);
		font: inherit;
		font-size: 0.8125rem;
		white-space: pre-wrap;
	}

	.buttons {
		display: flex;
		flex-wrap: wrap;
		justify-content: flex-end;
		gap: 0.5rem;
		margin-top: 0.75rem;
	}
</style>
