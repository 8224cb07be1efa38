<!-- @component Imports the progress files and codes that the teacher drops, pastes or chooses. -->
<script lang="ts">
	import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
	import { codesIn, type Steps } from '../../../classroom/progress/code.ts';
	import { MAX_REPORT_BYTES } from '../../../classroom/uploads/report.ts';
	import type { DroppedFile } from '../../ui/dom/folders.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { showConfirmDialog } from '../../ui/widgets/confirm-dialog.ts';
	import { useTexts } from '../texts.ts';
	import { chosenFiles, droppedFiles } from './import-files.ts';
	import { roster } from './roster.svelte.ts';

	interface Props {
		steps: Steps;
		/** True to fold the controls away, because progress arrives by itself. Dropping and pasting still work. */
		isLive: boolean;
		onfiles: () => void;
		/** Called with a spreadsheet that has no progress codes. */
		onsheet: (file: File) => void;
	}

	let { steps, isLive, onfiles, onsheet }: Props = $props();
	const texts = useTexts();
	let t = $derived(texts());
	let codes = $state('');
	let isOver = $state(false);
	let fileButton: HTMLInputElement;
	let folderButton: HTMLInputElement;

	export function chooseFiles(): void {
		fileButton.click();
	}

	function add(files: readonly DroppedFile[]): void {
		if (files.length === 1 && /\.(csv|tsv|xlsx?|ods|numbers)$/i.test(files[0]!.path)) {
			void addSheet(files[0]!);
			return;
		}
		onfiles();
		void roster.addFiles(files, steps);
	}

	/**
	 * Imports the progress codes in a spreadsheet, such as a form's export. A spreadsheet without codes is opened as a
	 * list of names.
	 */
	async function addSheet(dropped: DroppedFile): Promise<void> {
		const text = legacyHookDecode(await dropped.file.slice(0, MAX_REPORT_BYTES).arrayBuffer());
		if (codesIn(text).length > 0) return roster.addFiles([dropped], steps);
		onsheet(dropped.file);
	}

	function choose(event: Event & { currentTarget: HTMLInputElement }): void {
		if (event.currentTarget.files) add(chosenFiles(event.currentTarget.files));
		event.currentTarget.value = '';
	}

	async function drop(event: DragEvent): Promise<void> {
		event.preventDefault();
		isOver = false;
		if (!event.dataTransfer) return;
		const text = event.dataTransfer.getData('text/plain');
		const files = await droppedFiles(event.dataTransfer);
		if (files.length > 0) add(files);
		else if (text) roster.addText(text, steps);
	}

	/** Imports files or progress codes that are pasted outside a text field. */
	function paste(event: ClipboardEvent): void {
		const data = event.clipboardData;
		if (!data || (event.target as HTMLElement).matches('input, textarea')) return;
		if (data.files.length > 0) add(chosenFiles(data.files));
		else if (!roster.addText(data.getData('text/plain'), steps)) return;
		event.preventDefault();
	}

	async function clear(): Promise<void> {
		if (!isLive || (await showConfirmDialog(t.clearing))) roster.clear();
	}

	let found = $state<boolean | undefined>();
	function addCodes(): void {
		found = roster.addText(codes, steps);
		if (found) codes = '';
	}
</script>

<svelte:window
	onpaste={paste}
	ondragover={(event) => {
		event.preventDefault();
		isOver = true;
	}}
	ondragleave={(event) => {
		// `relatedTarget` is only null when the drag leaves the window.
		if (!event.relatedTarget) isOver = false;
	}}
	ondrop={(event) => void drop(event)}
/>

{#snippet controls()}
	<section class={['drop', { over: isOver }]} aria-label={t.addFiles}>
		<p><Icon name="lesson" size={18} />{roster.reports.length > 0 ? t.dropMore : t.drop}</p>
		<label>
			<span class="visually-hidden">{t.paste}</span>
			<textarea rows="1" placeholder="swarmlab-…" bind:value={codes} oninput={() => (found = undefined)}></textarea>
		</label>
		<button class="button" disabled={codes.trim() === ''} onclick={addCodes}>{t.pasteAdd}</button>
		{#if isLive}<button class="button" onclick={chooseFiles}><Icon name="open" />{t.addFiles}</button>{/if}
		<button class="button ghost" onclick={() => folderButton.click()}>{t.addFolder}</button>
		{#if roster.reports.length + roster.refused.length > 0}
			<button class="button ghost" onclick={() => void clear()}>{isLive ? t.clearFiles : t.clear}</button>
		{/if}
		<p role="status" class="status">
			{#if roster.reading}{t.reading(roster.reading.done, roster.reading.of)}{:else if found === false}{t.aside
					.noCode}{/if}
		</p>
	</section>
{/snippet}

{#if isLive}
	<details class={{ over: isOver }}>
		<summary>{roster.reading ? t.reading(roster.reading.done, roster.reading.of) : t.fromElsewhere}</summary>
		{@render controls()}
	</details>
{:else}
	{@render controls()}
{/if}

<input
	bind:this={fileButton}
	type="file"
	multiple
	accept=".json,.zip,.tar,.gz,.tgz,.txt,application/json,application/zip,text/plain"
	class="visually-hidden"
	tabindex="-1"
	aria-label={t.addFiles}
	onchange={choose}
/>
<input
	bind:this={folderButton}
	type="file"
	webkitdirectory
	class="visually-hidden"
	tabindex="-1"
	aria-label={t.addFolder}
	onchange={choose}
/>

<style>
	details {
		margin: 0.75rem 0;
	}

	summary {
		padding: 0.375rem 0;
		color: var(--ink-2);
		cursor: pointer;
	}

	.drop {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem 0.75rem;
		margin: 1rem 0;
		padding: 0.5rem 1rem;
		border: 1px dashed var(--line-2);
		border-radius: 8px;
	}

	.over {
		outline: 1px solid var(--ink);
		background: var(--honey-soft);
	}

	.drop p:first-child {
		display: flex;
		flex: 1 1 16rem;
		align-items: center;
		gap: 0.75rem;
		color: var(--ink-2);
		font-size: 0.84375rem;
	}

	.status {
		flex-basis: 100%;
	}

	.status:empty {
		display: none;
	}

	textarea {
		display: block;
		width: 12rem;
		height: var(--hit);
		padding: 0.4375rem 0.625rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		font: 500 0.75rem var(--mono);
	}
</style>
