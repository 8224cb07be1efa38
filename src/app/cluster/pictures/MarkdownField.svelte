<!-- @component The Markdown for a picture. On a published site, it links the picture to its cluster or its figure. -->
<script lang="ts">
	import { onMount } from 'svelte';
	import type { PictureTexts } from '../../../languages/en/picture.ts';
	import { copyText } from '../../ui/dom/copy-text.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { publishedAddress } from '../../ui/pictures/credit.ts';
	import { MAX_LINK_LENGTH } from '../../work/links/link.ts';
	import { pictureMarkdown } from './markdown.ts';
	import type { Subject } from './subject.ts';

	interface Props {
		file: string;
		/** Undefined until the picture has been drawn. */
		alt: string | undefined;
		link: Subject['link'];
		/** True if a link to the session would give away a hidden value. Undefined until that's known. */
		hasOwnValues: boolean | undefined;
		t: PictureTexts;
	}

	let { file, alt, link, hasOwnValues, t }: Props = $props();
	let address = $state<string>();
	let whyNoLink = $state<keyof PictureTexts['noLink']>();
	let wantsLink = $state<boolean>();
	let isLinked = $derived(wantsLink ?? (link.to === 'figure' || hasOwnValues === false));
	let markdown = $derived(alt === undefined ? '' : pictureMarkdown(file, alt, isLinked ? address : undefined));
	let copied = $state.raw<{ markdown: string; hasWorked: boolean }>();

	onMount(() => {
		if (!publishedAddress()) whyNoLink = 'local';
		else
			link.address().then(
				(made) => {
					if (made === undefined) whyNoLink = 'passwords';
					else if (made.length > MAX_LINK_LENGTH) whyNoLink = 'long';
					else address = made;
				},
				() => (whyNoLink = 'failed')
			);
	});

	async function copy(text: string): Promise<void> {
		if (text) copied = { markdown: text, hasWorked: await copyText(text) };
	}
</script>

<div class="markdown">
	<label class="field">
		{t.markdown}
		<textarea readonly rows="4" value={markdown} onfocus={({ currentTarget }) => currentTarget.select()}></textarea>
	</label>
	{#if address}
		<label class="choice">
			<input type="checkbox" bind:checked={() => isLinked, (checked) => (wantsLink = checked)} />{t.link[link.to]}
		</label>
		{#if link.to === 'session'}<p class="warning">{t.linkHasInput}</p>{/if}
	{:else if whyNoLink}
		<p>{t.noLink[whyNoLink]}</p>
	{/if}
	<div class="choice">
		<button class="button" aria-disabled={!markdown} onclick={() => void copy(markdown)}>
			<Icon name="copy" />{t.copy}
		</button>
		<span aria-live="polite">{copied?.markdown === markdown ? (copied.hasWorked ? t.copied : t.notCopied) : ''}</span>
	</div>
</div>

<style>
	.markdown,
	.field {
		display: grid;
		gap: 0.5rem;
	}

	textarea {
		width: 100%;
		padding: 0.375rem 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--paper);
		color: var(--ink);
		font: 400 0.75rem/1.5 var(--mono);
		resize: vertical;
	}

	.choice {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		min-height: var(--hit);
	}

	.button {
		flex: none;
	}

	[aria-disabled='true'] {
		opacity: 0.45;
		cursor: default;
	}

	p {
		color: var(--ink-2);
	}

	.warning {
		padding: 0.375rem 0.5rem;
		border-radius: 6px;
		background: var(--honey-soft);
		color: var(--ink);
	}
</style>
