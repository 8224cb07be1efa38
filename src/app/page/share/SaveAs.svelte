<!--
	@component The Share menu's "Save as" rows. They export the session as a script, transcript or asciicast, a project as
	a folder, and the diagram as a picture.
-->
<script lang="ts">
	import type { ExportFormat } from '../../../core/lesson/export/export-session.ts';
	import { titlesOf } from '../../../core/lesson/export/titles.ts';
	import { download } from '../../ui/dom/download.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { SESSION_PICTURE } from '../../cluster/pictures/lazy.ts';
	import { FOLDER_DIALOG } from '../../course/lesson/blocks/lazy-folder.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { useTool } from '../../simulation/worker-client/client.ts';
	import { SHARE_TEXTS } from '../../work/links/texts.ts';
	import type { RowProps } from './row-props.ts';

	// The menu stays open, because the user may want several files.
	let { session, shared, close }: RowProps = $props();
	const app = useApp();
	const { settings } = app;
	let t = $derived(SHARE_TEXTS[settings.language].saveAs);
	let isOpen = $state(false);
	let isWorking = $state(false);
	let said = $state('');

	/** The form for real machines. Classic Swarm has none, because its sessions can't be repeated there. */
	let real = $derived<'folder' | 'sh' | undefined>(
		session.shape?.classic !== undefined ? undefined : session.initial?.lesson?.project ? 'folder' : 'sh'
	);
	const helpId = $props.id();
	const fileName = (): string => session.initial?.lesson?.id ?? 'swarmlab';

	/** @param make saves a file, and returns its name */
	async function save(make: () => Promise<string>): Promise<void> {
		if (isWorking) return;
		// The menu may be closed before the file is ready.
		const { working, saved, failed } = t;
		isWorking = true;
		said = working;
		try {
			said = (await shared.mayLeave()) ? saved(await make()) : '';
		} catch (error) {
			console.error(error);
			said = failed;
		}
		isWorking = false;
	}

	const plain = (html: string): string => new DOMParser().parseFromString(html, 'text/html').body.textContent;

	/** Exports the session by replaying it in a separate worker, and returns the file's name. */
	async function written(form: ExportFormat): Promise<string> {
		const { recording } = await shared.result;
		const end = session.facts.pastView?.t ?? recording.end;
		const inView = { ...recording, inputs: recording.inputs.filter((input) => input.t <= end), end };
		const lesson = session.initial?.lesson;
		const titles = lesson ? titlesOf(lesson, plain) : { title: 'Swarmlab', summary: '', steps: {} };
		const name = `${fileName()}.${form}`;
		download(await useTool('exported', inView, form, titles), name, 'text/plain');
		return name;
	}

	async function openFolder(): Promise<void> {
		close();
		const module = await FOLDER_DIALOG.request().catch(() => undefined);
		module?.saveFolder(session, settings.language);
	}

	async function openPicture(): Promise<void> {
		// Close the menu first, so that the dialog gives the focus back to the Share button.
		close();
		// The lazy loader shows its own notice if it fails.
		const [module] = await Promise.all([SESSION_PICTURE.request().catch(() => undefined), session.started()]);
		module?.saveSessionPicture(session, app);
	}
</script>

<button class="row" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}><Icon name="save" />{t.saveAs}</button>
{#if isOpen}
	<div class="forms">
		{#if real}
			<button
				class="row"
				aria-disabled={isWorking}
				aria-describedby={helpId}
				aria-haspopup={real === 'folder' ? 'dialog' : undefined}
				onclick={() => void (real === 'sh' ? save(() => written('sh')) : openFolder())}
			>
				{t[real]}
			</button>
			<p class="help" id={helpId}>{t.help[real]}</p>
		{/if}
		{#each ['md', 'cast'] as const as form (form)}
			<button class="row" aria-disabled={isWorking} onclick={() => void save(() => written(form))}>
				{t[form]}
			</button>
		{/each}
		<button class="row" aria-haspopup="dialog" onclick={() => void openPicture()}>{t.diagram}</button>
	</div>
{/if}
<p role="status">{said}</p>

<style>
	.forms {
		padding-left: 1.625rem;
	}

	p {
		padding: 0.25rem 0.625rem;
		color: var(--ink-2);
	}

	.help {
		padding-top: 0;
		font-size: 0.8125rem;
	}

	p:empty {
		display: none;
	}
</style>
