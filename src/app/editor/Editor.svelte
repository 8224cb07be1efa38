<!-- @component The editor's toolbar, with the current file or the file chooser below it. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { download } from '../ui/dom/download.ts';
	import { FILE_IMPORT } from './file-import/lazy.ts';
	import { droppedFiles, type PickedFiles } from './file-import/pick-files.ts';
	import Icon from '../ui/icons/Icon.svelte';
	import type { Session } from '../simulation/session/session.svelte.ts';
	import { useSettings } from '../settings/settings.svelte.ts';
	import FileChooser from './FileChooser.svelte';
	import FileTabs from './FileTabs.svelte';
	import FileText from './FileText.svelte';
	import { useEditorTexts } from './texts.ts';

	interface Props {
		session: Session;
		isAlone: boolean;
	}

	/** Minimum interval between reads of the displayed file, in real ms. */
	const READ_MS = 200;
	/** Minimum editor width, in pixels, for including the machine name in the status text. */
	const MIN_WIDTH_FOR_MACHINE = 360;

	let { session, isAlone }: Props = $props();
	const settings = useSettings();
	const texts = useEditorTexts();
	let t = $derived(texts());
	let files = $derived(session.files);
	let file = $derived(files.shown);
	let draft = $derived(file && files.draftOf(file));
	/** The text to edit, or undefined if no editable file is open. */
	let text = $derived.by(() => {
		const seen = file?.seen;
		return draft ?? (seen?.kind === 'text' ? seen.text : seen?.kind === 'missing' ? '' : undefined);
	});
	/**
	 * The machine whose files the chooser lists. Defaults to the visible terminal's machine, unless the lesson only has
	 * files on other machines.
	 */
	let machine = $derived.by(() => {
		const { shown } = session.terminals;
		const files = session.shape?.files ?? [];
		return files.some((one) => one.machine === shown) ? shown : (files[0]?.machine ?? shown);
	});
	let box = $state.raw<DOMRectReadOnly>();
	let isNarrow = $derived(box !== undefined && box.width < MIN_WIDTH_FOR_MACHINE * settings.scale);
	let isDraggedOver = $state(false);
	/** The error message for a failed drop or paste. */
	let importError = $state('');

	let status = $derived.by(() => {
		if (!file || text === undefined || (file.refusal && draft !== undefined)) return '';
		if (session.facts.pastView) return file.seen?.kind === 'missing' ? t.notThereYet : t.asItWas;
		if (file.vi && (draft !== undefined || file.seen?.kind === 'missing')) return t.notWritten;
		if (draft !== undefined) return t.saving;
		const { machine } = file;
		if (file.seen?.kind === 'missing') return isNarrow ? t.isNewShort : t.isNew(machine);
		return isNarrow ? t.savedShort : t.saved(machine);
	});
	let refusal = $derived.by(() => {
		if (!file?.refusal || text === undefined || session.facts.pastView) return '';
		const { code, text: why } = file.refusal;
		return code === 'off' ? t.off(file.machine) : t.refused(file.machine, why, code === 'ENOSPC');
	});

	/** Gets a new value when the file may have changed. That includes time, because containers can change files silently. */
	let revision = $derived([file, session.now, session.phase]);
	let lastRead = $state.raw<unknown>();
	$effect(() => files.watch(() => (lastRead = undefined)));
	/** True during a read and the pause after it. */
	let isBusy = $state(false);
	$effect(() => {
		if (isBusy || revision === lastRead) return;
		lastRead = revision;
		isBusy = true;
		untrack(() => void read().then(() => setTimeout(() => (isBusy = false), READ_MS)));
	});

	async function read(): Promise<void> {
		// Ignore errors: a stopped simulation is reported elsewhere.
		if (file && session.phase === 'live') await files.refresh(file).catch(() => {});
	}

	async function addFiles(picked: PickedFiles): Promise<void> {
		if (picked.length === 0) return;
		const target = file?.machine ?? machine;
		const { importFiles: giveFiles } = await FILE_IMPORT.request();
		const problem = await giveFiles(session, target, picked, settings.t.givenFiles);
		importError = problem?.text ?? '';
		session.files.wantsFocus = !problem && !settings.hasTouch;
	}

	function drag(event: DragEvent): void {
		if (!event.dataTransfer?.types.includes('Files')) return;
		// Prevent the browser from navigating to the file, and CodeMirror from inserting it as UTF-8.
		event.preventDefault();
		event.stopPropagation();
		isDraggedOver = event.type === 'dragover';
		if (event.type === 'drop') void addFiles(droppedFiles(event.dataTransfer));
	}

	function paste(event: ClipboardEvent): void {
		const picked = [...(event.clipboardData?.files ?? [])];
		// Treat rich text as text, even though word processors also put an image of it on the clipboard.
		if (picked.length === 0 || event.clipboardData?.types.includes('text/html')) return;
		event.preventDefault();
		event.stopPropagation();
		void addFiles(picked);
	}

	/** Stops typing from triggering the page's shortcuts. Alt combinations and function keys still propagate. */
	function keepKey(event: KeyboardEvent): void {
		const isTyping = (event.target as Element).closest('.cm-editor, input, select') !== null;
		if (isTyping && (event.defaultPrevented || (!event.altKey && !/^F\d/.test(event.key)))) event.stopPropagation();
	}

	function hide(): void {
		files.hide();
		if (!settings.hasTouch) session.terminals.screens.focus(session.terminals.shown);
	}
</script>

<section
	id="editor"
	class={{ touch: settings.touch, dragged: isDraggedOver }}
	aria-label={settings.t.editor.name}
	bind:contentRect={box}
	ondragovercapture={drag}
	ondragleavecapture={drag}
	ondropcapture={drag}
	onpastecapture={paste}
	{@attach (section) => section.addEventListener('keydown', keepKey)}
>
	<div class="bar reveals">
		<FileTabs {files} />
		<span class="status">{status}</span>
		{#if file && text}
			{const { name } = $derived(file)}
			<button
				type="button"
				class="icon-button recedes"
				aria-label={t.download(name)}
				title={t.download(name)}
				onclick={() => download(text, name, 'application/octet-stream')}
			>
				<Icon name="save" />
			</button>
		{/if}
		{#if !isAlone}
			<button type="button" class="icon-button" aria-label={t.close} title={t.close} onclick={hide}>
				<Icon name="cross" />
			</button>
		{/if}
	</div>
	<div role="alert">
		{#if importError}
			<p class="warning">
				<span>{importError}</span>
				<button type="button" class="button small" onclick={() => (importError = '')}>{t.dismiss}</button>
			</p>
		{/if}
		{#if file && refusal}
			{const shown = $derived(file)}
			<p class="warning">
				<span>{refusal}</span>
				{#if draft !== undefined}
					<button type="button" class="button small" onclick={() => files.discard(shown)}>{t.discard}</button>
				{/if}
			</p>
		{/if}
	</div>
	{#if !file}
		{#if session.phase === 'live'}<FileChooser {session} bind:machine ongive={addFiles} />{/if}
	{:else if text !== undefined}
		{#key file}<FileText {session} {file} {text} ontoolong={() => (importError = t.tooLong)} />{/key}
	{:else if file.seen}
		{const seen = $derived(file.seen)}
		<p class="instead" role="status">
			{#if seen.kind === 'unreadable'}
				{t.unreadable(file.path, seen.why)}
			{:else if seen.kind === 'folder' || seen.kind === 'binary' || seen.kind === 'large'}
				{t.cannotShow[seen.kind](file.path)}
			{/if}
		</p>
	{/if}
</section>

<style>
	section {
		--editor-size: 0.8125rem;

		position: relative;
		display: flex;
		flex-direction: column;
		height: 100%;
		min-width: 0;
		min-height: 0;
		background: var(--term-bg);
	}

	/* Use 16px text, because phones zoom in on a focused field with a smaller font. */
	.touch {
		--editor-size: 1rem;
	}

	@media (pointer: coarse) {
		section {
			--editor-size: 1rem;
		}
	}

	.dragged::after {
		content: '';
		position: absolute;
		inset: 3px;
		border: 2px dashed var(--focus);
		pointer-events: none;
	}

	.bar {
		display: flex;
		flex: none;
		align-items: center;
		height: var(--tab-height, 2.125rem);
		padding-right: 0.25rem;
		background: var(--sunk);
	}

	.bar :global(.icon-button) {
		flex: none;
		width: calc(var(--hit) - 0.25rem);
		height: calc(var(--hit) - 0.25rem);
		max-height: 100%;
	}

	/* Hide the whole status text when the file tabs need its space, by letting it wrap out of view. */
	.status::before {
		content: '';
		height: 100%;
	}

	.status {
		display: flex;
		flex: 1 1 0;
		flex-wrap: wrap;
		justify-content: end;
		height: 1.25rem;
		overflow: hidden;
		padding: 0 0.375rem;
		color: var(--ink-2);
		font-size: 0.75rem;
		line-height: 1.25rem;
		white-space: nowrap;
	}

	.warning {
		display: flex;
		align-items: center;
		justify-content: space-between;
		gap: 0.5rem;
		padding: 0.375rem 0.75rem;
		border-bottom: 1px solid var(--line);
		background: var(--bad-soft);
		overflow-wrap: anywhere;
	}

	.warning .button {
		flex: none;
	}

	.instead {
		padding: 0.75rem;
		color: var(--ink-2);
		overflow-wrap: anywhere;
	}
</style>
