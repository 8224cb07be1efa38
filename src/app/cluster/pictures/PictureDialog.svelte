<!-- @component The dialog that saves a story, a figure or a diagram as a GIF, PNG or SVG, with Markdown for a post. -->
<script lang="ts">
	import { onMount } from 'svelte';
	import type { PictureTexts } from '../../../languages/en/picture.ts';
	import { download } from '../../ui/dom/download.ts';
	import Segmented from '../../ui/widgets/Segmented.svelte';
	import { draw, type Drawn } from './draw.ts';
	import { MAX_MEGABYTES, MAX_SCENES, TooLargeError } from './frames.ts';
	import HiddenValues from './HiddenValues.svelte';
	import MarkdownField from './MarkdownField.svelte';
	import type { Mask } from './mask/mask.ts';
	import Preview from './Preview.svelte';
	import SaveDialog from './SaveDialog.svelte';
	import type { PictureFormat, Subject } from './subject.ts';

	let { subject, t, onclose }: { subject: Subject; t: PictureTexts; onclose: () => void } = $props();
	let formats = $derived<PictureFormat[]>(subject.film ? ['gif', 'png', 'svg'] : ['png', 'svg']);
	let format = $derived(formats[0]!);
	let file = $derived(`${subject.name.replace(/[^\p{L}\d._-]+/gu, '-')}.${format}`);
	let drawn = $state.raw<Drawn>();
	let progress = $state(0);
	let failure = $state.raw<Error>();
	let isSaved = $state(false);
	/** What the pictures so far have hidden. It stays while the next one is drawn, so that the list keeps the focus. */
	let hidden = $state.raw<Pick<Mask, 'found' | 'hasOwnValues'>>();
	let shown = $state.raw<ReadonlySet<string>>(new Set());
	let job: AbortController | undefined;

	async function start(): Promise<void> {
		job?.abort();
		const { signal } = (job = new AbortController());
		drawn = failure = undefined;
		progress = 0;
		isSaved = false;
		try {
			const result = await draw(subject, format, {
				shown,
				signal,
				onprogress: (share) => !signal.aborted && (progress = share)
			});
			if (signal.aborted) return;
			drawn = result;
			const { found, hasOwnValues } = result.mask;
			hidden = { found: new Map([...(hidden?.found ?? []), ...found]), hasOwnValues };
		} catch (error) {
			if (!signal.aborted) failure = error instanceof Error ? error : new Error(String(error));
		}
	}

	onMount(() => {
		void start();
		return () => job?.abort();
	});

	function choose(chosen: PictureFormat): void {
		if (chosen === format) return;
		format = chosen;
		void start();
	}

	function show(values: ReadonlySet<string>): void {
		shown = values;
		void start();
	}

	function save(): void {
		if (!drawn) return;
		download(drawn.file, file, drawn.file.type);
		isSaved = true;
	}

	let status = $derived.by(() => {
		if (!drawn) return failure ? '' : t.drawing;
		const size = `${new Intl.NumberFormat(subject.language).format(Math.ceil(drawn.file.size / 1000))} kB`;
		return isSaved ? t.saved(file) : t.ready(size, drawn.ms && Math.round(drawn.ms / 1000));
	});
</script>

<SaveDialog
	title={t.title}
	language={subject.language}
	{status}
	closeText={drawn || failure ? t.close : t.cancel}
	saveText={t.save(format.toUpperCase())}
	canSave={drawn !== undefined}
	onsave={save}
	{onclose}
>
	{#snippet options()}
		<Segmented
			label={t.format}
			options={formats.map((value) => ({ value, text: t.formats[value] }))}
			value={format}
			onchange={choose}
		/>
	{/snippet}
	<div class="body">
		<div class="picture">
			{#if drawn}
				<Preview {drawn} {t} />
			{:else if failure instanceof TooLargeError}
				<p role="alert">{t.tooLarge(MAX_SCENES, MAX_MEGABYTES)}</p>
			{:else if failure}
				<p role="alert">{t.failed} <code>{failure.message}</code></p>
				<button class="button" onclick={() => void start()}>{t.retry}</button>
			{:else}
				<progress aria-label={t.drawing} value={progress}></progress>
			{/if}
		</div>
		<div class="side">
			{#if hidden}<HiddenValues values={[...hidden.found.values()]} {shown} t={t.hidden} onchange={show} />{/if}
			<MarkdownField {file} alt={drawn?.alt} link={subject.link} hasOwnValues={hidden?.hasOwnValues} {t} />
		</div>
	</div>
</SaveDialog>

<style>
	.button {
		color: var(--ink);
	}

	.body {
		display: grid;
		grid-template-columns: 22.5rem minmax(0, 1fr);
		grid-auto-rows: max-content;
		align-items: start;
		gap: 1rem;
		padding: 0 1rem 1rem;
		overflow-y: auto;
	}

	.picture {
		display: grid;
		place-content: center;
		place-items: center;
		gap: 0.5rem;
		min-height: 18rem;
		border-radius: 6px;
		background: var(--sunk);
	}

	.side {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		gap: 1rem;
	}

	.picture p {
		padding: 0 1rem;
	}

	progress {
		accent-color: var(--honey);
	}

	@media (width < 680px) {
		.body {
			grid-template-columns: minmax(0, 1fr);
		}
	}
</style>
