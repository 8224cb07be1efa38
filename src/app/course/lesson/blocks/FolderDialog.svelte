<!-- @component The dialog that saves a project as a folder for real servers. It lists what's hidden, and what's left out. -->
<script lang="ts">
	import { SvelteSet } from 'svelte/reactivity';
	import type { Choices } from '../../../../core/lesson/export/folder/setup.ts';
	import type { Language } from '../../../../core/locale/languages.ts';
	import HiddenValues from '../../../cluster/pictures/HiddenValues.svelte';
	import SaveDialog from '../../../cluster/pictures/SaveDialog.svelte';
	import { pictureTexts } from '../../../cluster/pictures/texts.ts';
	import type { ZippedFolder } from '../../../simulation/worker/tools/zipped-folder.ts';
	import { download } from '../../../ui/dom/download.ts';

	interface Props {
		/** Builds the folder, with what the learner has chosen to leave in. */
		pack: (choices: Choices) => Promise<ZippedFolder>;
		language: Language;
		onclose: () => void;
	}

	let { pack, language, onclose }: Props = $props();
	let t = $derived(pictureTexts(language));
	/** The folder with all values hidden. */
	let folder = $state.raw<ZippedFolder>();
	let shown = $state.raw<ReadonlySet<string>>(new Set());
	const included = new SvelteSet<string>();
	let keepsComments = $state(false);
	let phase = $state<'packing' | 'ready' | 'saved' | 'failed'>('packing');

	async function attempt(job: () => Promise<'ready' | 'saved'>): Promise<void> {
		phase = 'packing';
		try {
			phase = await job();
		} catch (error) {
			console.error(error);
			phase = 'failed';
		}
	}

	const start = (): Promise<void> =>
		attempt(async () => {
			folder = await pack({});
			return 'ready';
		});

	const save = (): Promise<void> =>
		attempt(async () => {
			const hasChosen = shown.size > 0 || included.size > 0 || keepsComments;
			const { name, zip } = hasChosen
				? await pack({ shown: [...shown], included: [...included], keepsComments })
				: folder!;
			download(zip, name, 'application/zip');
			return 'saved';
		});

	void start();
	let status = $derived(phase === 'saved' ? t.saved(folder!.name) : phase === 'ready' ? '' : t.folder[phase]);
</script>

<SaveDialog
	title={t.folder.title}
	{language}
	{status}
	closeText={phase === 'packing' ? t.cancel : t.close}
	saveText={t.save('ZIP')}
	canSave={folder !== undefined && phase !== 'packing'}
	onsave={() => void save()}
	{onclose}
>
	<div class="body">
		{#if folder}
			{#if folder.unchecked.length > 0 || folder.hasComments}
				<fieldset>
					<legend>{t.folder.unchecked}</legend>
					<p>{t.folder.uncheckedHelp}</p>
					{#each folder.unchecked as { id, place } (id)}
						<label>
							<input
								type="checkbox"
								checked={included.has(id)}
								onchange={() => included.delete(id) || included.add(id)}
							/><code>{place}</code>
						</label>
					{/each}
					{#if folder.hasComments}
						<label><input type="checkbox" bind:checked={keepsComments} />{t.folder.comments}</label>
					{/if}
				</fieldset>
			{/if}
			<HiddenValues
				values={folder.hidden}
				{shown}
				t={{ ...t.hidden, ...t.folder.hidden }}
				onchange={(values) => (shown = values)}
			/>
		{:else if phase === 'failed'}
			<button class="button" onclick={() => void start()}>{t.retry}</button>
		{:else}
			<progress aria-label={t.folder.packing}></progress>
		{/if}
	</div>
</SaveDialog>

<style>
	.body {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		grid-auto-rows: max-content;
		justify-items: start;
		gap: 1rem;
		padding: 0 1rem 1rem;
		overflow-y: auto;
	}

	fieldset {
		min-width: 0;
		margin: 0;
		padding: 0;
		border: 0;
	}

	legend {
		padding: 0;
		font-weight: 600;
	}

	p {
		margin-block: 0.25rem;
		color: var(--ink-2);
	}

	label {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		min-height: var(--hit);
		overflow-wrap: anywhere;
	}

	input {
		flex: none;
	}

	progress {
		accent-color: var(--honey);
	}
</style>
