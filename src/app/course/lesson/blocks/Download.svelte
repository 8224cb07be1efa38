<!--
	@component Lets the learner download their project's files and commands as a ZIP archive, for use on real servers.
-->
<script lang="ts">
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { BlockProps } from '../blocks.ts';
	import { saveFolder } from './save-folder.ts';
	import { FILE_TEXTS } from './texts.ts';

	let { session, block }: BlockProps<'download'> = $props();
	const { settings } = useApp();
	let t = $derived(FILE_TEXTS[settings.language].checklist);
	let status = $state<'packing' | 'failed'>();

	async function save(): Promise<void> {
		if (status === 'packing') return;
		status = 'packing';
		try {
			await saveFolder(session, settings.language, block.markdown);
			status = undefined;
		} catch (error) {
			console.error(error);
			status = 'failed';
		}
	}
</script>

<div class="card">
	<button class="button" disabled={session.phase !== 'live'} onclick={save}><Icon name="save" />{t.folder}</button>
	<p role="status">{status && t[status]}</p>
	<div class="prose small">{@html block.html}</div>
</div>

<style>
	.card {
		padding: 0.875rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		font-size: 0.875rem;
	}

	p {
		margin: 0.5rem 0;
	}

	.prose :global(p + p) {
		margin-top: 0.5rem;
	}
</style>
