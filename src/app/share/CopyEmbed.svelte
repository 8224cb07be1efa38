<!-- @component In the Share menu: the line that puts the lesson or the sandbox in view into another page (docs/bloggers.md). -->
<script lang="ts">
	import { copyText } from '../browser/copy-text.ts';
	import Icon from '../icons/Icon.svelte';
	import { useApp } from '../state/app-state.svelte.ts';
	import { embedCode } from './embed-code.ts';

	let { close: _close }: { close: () => void } = $props();
	const app = useApp();
	const { settings, router, walk } = app;
	let t = $derived(settings.t.copyEmbed);
	let code = $derived(
		embedCode(document.baseURI, router.route.page === 'lesson' ? walk.lesson?.id : undefined, app.session?.shape)
	);
	let isCopied = $state<boolean | undefined>();
</script>

<button class="row" onclick={async () => (isCopied = await copyText(code))}><Icon name="copy" />{t.copy}</button>
<p role="status">{isCopied ? t.copied : isCopied === false ? t.notCopied : t.help}</p>
{#if isCopied === false}
	<input readonly value={code} aria-label={t.copy} onfocus={({ currentTarget }) => currentTarget.select()} />
{/if}

<style>
	p {
		padding: 0.25rem 0.625rem;
		color: var(--ink-2);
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
