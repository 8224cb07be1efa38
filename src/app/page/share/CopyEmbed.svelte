<!--
	@component The Share menu's row for copying the HTML that embeds the current lesson, step or sandbox (see
	docs/embedding.md).
-->
<script lang="ts">
	import { isLocalAddress } from '../../../classroom/homework-link.ts';
	import { examplePostPage } from '../../../common/example-post.ts';
	import { copyLater } from '../../ui/dom/copy-text.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { MAX_LINK_LENGTH } from '../../work/links/link.ts';
	import { linkTo } from '../../work/links/make-link.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { embedCode, stepEmbedCode } from './embed-code.ts';
	import { SHARE_TEXTS } from '../../work/links/texts.ts';
	import type { RowProps } from './row-props.ts';

	let { session, shared }: RowProps = $props();
	const { settings, router, lessonNav } = useApp();
	let t = $derived(SHARE_TEXTS[settings.language].copyEmbed);
	const lesson = router.route.page === 'lesson' ? lessonNav.lesson?.id : undefined;
	const steps = lesson === undefined ? [] : lessonNav.lesson!.steps;
	const stepCode = steps.length > 1 && stepEmbedCode(document.baseURI, lesson!, steps[lessonNav.step]!.id);
	const site = new URL(document.baseURI);
	let wholeCode = '';
	/** The code that the reader has asked for. */
	let code = $state('');
	/** The part of the sandbox that didn't fit into the embed code, if any. */
	let lack = $state<'branches' | 'session' | undefined>();
	let isCopied = $state<boolean | undefined>();
	let made: Promise<void> = Promise.resolve();
	$effect(() => {
		isCopied = undefined;
		made = make(shared.result);
	});

	async function make(result: typeof shared.result): Promise<void> {
		let link = '';
		if (lesson === undefined) {
			const address = await result.then((cleaned) => linkTo(session, cleaned)).catch(() => undefined);
			if (result !== shared.result) return;
			// Limit the length, because the link becomes part of the iframe's URL, and servers only accept about 8,000
			// characters.
			if (address && address.length <= MAX_LINK_LENGTH) link = address;
			lack = link === '' ? 'session' : shared.cleaned?.leftOut ? 'branches' : undefined;
		}
		wholeCode = embedCode(document.baseURI, lesson, session.shape, link);
	}

	async function codeToCopy(chosen: string | undefined): Promise<string | undefined> {
		// If cleaning has failed, the code has no session.
		if (lesson === undefined && !(await shared.mayLeave().catch(() => true))) return undefined;
		await made;
		return (code = chosen ?? wholeCode);
	}

	async function copy(chosen?: string): Promise<void> {
		isCopied = await copyLater(codeToCopy(chosen));
	}
</script>

<button class="row" onclick={() => void copy()}>
	<Icon name="copy" />{t.copy}
</button>
{#if stepCode}<button class="row" onclick={() => void copy(stepCode)}><Icon name="copy" />{t.step}</button>{/if}
<p role="status">
	{isCopied ? t.copied : isCopied === false ? t.notCopied : t.help}
	{#if isCopied !== undefined && isLocalAddress(site.href)}<strong>{t.unreachable(site.host)}</strong>{/if}
</p>
{#if isCopied === false}
	<input readonly value={code} aria-label={t.copy} onfocus={({ currentTarget }) => currentTarget.select()} />
{/if}
{#if lack}<p>{SHARE_TEXTS[settings.language].embedLacks[lack]}</p>{/if}
<a class="row" href={examplePostPage(settings.language)} target="_blank" rel="noopener">
	<Icon name="play" />{t.example}
</a>

<style>
	p {
		padding: 0.25rem 0.625rem;
		color: var(--ink-2);
	}

	strong {
		display: block;
		font-weight: 600;
	}

	input {
		width: 100%;
		min-height: var(--hit);
		padding: 0 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		color: var(--ink);
	}
</style>
