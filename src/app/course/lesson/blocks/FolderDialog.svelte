<!-- @component The dialog that saves a project as a folder for real servers. It lists what's hidden, and what's unchecked. -->
<script lang="ts">
	import type { Language } from '../../../../core/locale/languages.ts';
	import HiddenValues from '../../../cluster/pictures/HiddenValues.svelte';
	import SaveDialog from '../../../cluster/pictures/SaveDialog.svelte';
	import { pictureTexts } from '../../../cluster/pictures/texts.ts';
	import type { ZippedFolder } from '../../../simulation/worker/tools/zipped-folder.ts';
	import { download } from '../../../ui/dom/download.ts';

	interface Props {
		/** Builds the folder, and leaves the values in `shown` as they are. */
		pack: (shown: string[]) => Promise<ZippedFolder>;
		language: Language;
		onclose: () => void;
	}

	let { pack, language, onclose }: Props = $props();
	let t = $derived(pictureTexts(language));
	/** The folder with all values hidden. */
	let folder = $state.raw<ZippedFolder>();
	let shown = $state.raw<ReadonlySet<string>>(new Set());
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
			folder = await pack([]);
			return 'ready';
		});

	const save = (): Promise<void> =>
		attempt(async () => {
			const { name, zip } = shown.size > 0 ? await pack([...shown]) : folder!;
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
			<HiddenValues
				values={folder.hidden}
				{shown}
				t={{ ...t.hidden, ...t.folder.hidden }}
				onchange={(values) => (shown = values)}
			/>
			{#if folder.unchecked.length > 0}
				<details open>
					<summary>{t.folder.unchecked}</summary>
					<p>{t.folder.uncheckedHelp}</p>
					<ul>
						{#each folder.unchecked as place (place)}<li><code>{place}</code></li>{/each}
					</ul>
				</details>
			{/if}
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

	summary {
		font-weight: 600;
		cursor: pointer;
	}

	p {
		margin-block: 0.25rem;
		color: var(--ink-2);
	}

	ul {
		margin: 0;
		padding-inline-start: 1.25rem;
		list-style: disc;
	}

	progress {
		accent-color: var(--honey);
	}
</style>
