<!--
	@component Lets the learner download their project's files and commands as a ZIP archive, for use on real servers.
-->
<script lang="ts">
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { BlockProps } from '../blocks.ts';
	import { FOLDER_DIALOG } from './lazy-folder.ts';
	import { FILE_TEXTS } from './texts.ts';
	import { useLessonText } from '../lesson-text.ts';

	let { session, block }: BlockProps<'download'> = $props();
	const ownText = useLessonText();
	const { settings } = useApp();
	let t = $derived(FILE_TEXTS[settings.language].checklist);

	async function save(): Promise<void> {
		// The lazy loader shows its own notice if it fails.
		const module = await FOLDER_DIALOG.request().catch(() => undefined);
		module?.saveFolder(session, settings.language, block.markdown);
	}
</script>

<div class="card">
	<button class="button" aria-haspopup="dialog" disabled={session.phase !== 'live'} onclick={save}>
		<Icon name="save" />{t.folder}
	</button>
	<div class="prose small" {...ownText()}>{@html block.html}</div>
</div>

<style>
	.card {
		padding: 0.875rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		font-size: 0.875rem;
	}

	.prose {
		margin-top: 0.5rem;
	}

	.prose :global(p + p) {
		margin-top: 0.5rem;
	}
</style>
