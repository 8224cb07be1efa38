<!-- @component The stack file editor, with the list of additional files and the button that starts the fire drill. -->
<script lang="ts">
	import { onMount, untrack } from 'svelte';
	import { DEFAULT_ERA } from '../../../core/era/era.ts';
	import { eraOf } from '../../../core/era/eras.ts';
	import { MAX_FILE_LENGTH } from '../../../core/world/file-inputs.ts';
	import { firstClick } from '../../ui/dom/first-click.ts';
	import { stackCompletion } from '../../editor/completion.ts';
	import { findLookalikes } from '../../../core/formats/lookalikes.ts';
	import ProblemList from '../../editor/ProblemList.svelte';
	import { problemsOf } from '../../editor/problems.ts';
	import { TextEditor } from '../../editor/text-editor.ts';
	import { provideEditorTexts } from '../../editor/texts.ts';
	import { readPickedFiles } from '../../editor/file-import/import-files.ts';
	import { pickFiles } from '../../editor/file-import/pick-files.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { drillState, SWARM_SIZES } from './drill-state.svelte.ts';
	import type { ReportTexts } from './texts.ts';

	let { texts, onstart }: { texts: ReportTexts; onstart: () => void } = $props();
	const { settings, notices } = useApp();
	const hintId = $props.id();
	provideEditorTexts(() => texts.editor);
	let t = $derived(texts.drillPage);
	let place: HTMLElement;
	let editor = $state.raw<TextEditor>();
	let text = $derived(drillState.file.text);
	let isRunning = $derived(drillState.state === 'running');
	let isEmpty = $derived(text.trim() === '');
	// Check for invisible and lookalike characters, which are common in YAML copied from web pages.
	let odd = $derived(
		problemsOf(text, text.length <= 200_000 ? findLookalikes(text, 'yaml') : [], [], '', texts.editor)
	);

	export function showLine(line: number): void {
		editor?.mark([line]);
		place.scrollIntoView({ block: 'nearest' });
		if (!settings.hasTouch) editor?.focus();
	}

	export const write = (changed: string): void => editor?.change(changed);

	onMount(() => {
		const made = (editor = new TextEditor(place, text, undefined));
		return () => {
			editor = undefined;
			made.close();
		};
	});

	$effect(() => {
		const { editor: editorTexts } = texts;
		editor?.configure({
			kind: 'yaml',
			label: t.stackFile,
			describedBy: hintId,
			placeholder: t.paste,
			phrases: editorTexts.phrases,
			completion: stackCompletion(
				'compose.yaml',
				eraOf(DEFAULT_ERA).capabilities.compose.newest,
				editorTexts.ignoredShort
			),
			allows: (length) => length <= MAX_FILE_LENGTH || (notices.show(editorTexts.tooLong), false),
			onType: (typed) => drillState.edit(typed),
			onSave: () => {}
		});
	});

	$effect(() => {
		const shown = text;
		untrack(() => editor)?.show(shown);
	});

	/**
	 * Imports files that the user has picked or dropped.
	 * @param path if the user is supplying a missing file, the path by which the stack file refers to it
	 */
	async function importFiles(files: readonly File[] | Promise<readonly File[]>, path?: string): Promise<void> {
		// The user may leave the page while the file dialog is open, so nothing derived is read after it.
		const { editor: editorTexts, drillPage } = texts;
		const uploaded = await readPickedFiles(await files, settings.t.givenFiles);
		const problem =
			'problem' in uploaded
				? uploaded.problem
				: uploaded.files.some((file) => file.text.length > MAX_FILE_LENGTH) && editorTexts.tooLong;
		if (problem) notices.note = { tone: 'bad', title: drillPage.notOpened, text: problem };
		if (problem || !('files' in uploaded)) return;
		if (path !== undefined) return uploaded.files[0] && drillState.addExtraFile({ ...uploaded.files[0], name: path });
		const before = drillState.file.text;
		drillState.importFiles(uploaded.files);
		if (before !== '' && drillState.file.text !== before) write(drillState.file.text);
	}

	/**
	 * Handles dropped files in the capture phase. Otherwise, the editor would insert their content at the pointer's
	 * position.
	 */
	function drop(event: DragEvent): void {
		const files = [...(event.dataTransfer?.files ?? [])];
		if (files.length === 0) return;
		event.preventDefault();
		event.stopPropagation();
		void importFiles(files);
	}
</script>

<section aria-label={t.stackFile} ondragover={(event) => event.preventDefault()} ondropcapture={drop}>
	<div class="bar">
		<span class="name">{drillState.file.name}</span>
		<button class="button ghost" onclick={() => void importFiles(pickFiles())}><Icon name="open" />{t.open}</button>
		<button
			class={['button', { primary: !isRunning && !isEmpty }]}
			aria-disabled={isEmpty && !isRunning}
			onclick={firstClick(() => (isRunning ? drillState.stop() : isEmpty ? editor?.focus() : onstart()))}
		>
			{isRunning ? t.stop : drillState.state === 'idle' ? t.run : t.again}
		</button>
	</div>
	<div class="text" bind:this={place}></div>
	<p class="visually-hidden" id={hintId}>{texts.editor.leave}</p>
	<ProblemList
		problems={odd}
		isStack={false}
		onchoose={({ line }) => editor?.goTo(line)}
		onreplace={(problem) => editor?.replace(problem.odd ?? [])}
	/>
	<div class="foot">
		<label>
			{t.swarm}
			<select bind:value={drillState.swarm}>
				{#each SWARM_SIZES as [managers, workers], i (i)}<option value={i}>{t.size(managers, workers)}</option>{/each}
			</select>
		</label>
		{#each drillState.extraFiles as file (file.name)}
			<button
				class="button small"
				aria-label={t.remove(file.name)}
				onclick={() => (drillState.extraFiles = drillState.extraFiles.filter((other) => other !== file))}
			>
				{file.name}<Icon name="cross" size={12} />
			</button>
		{/each}
		{#each drillState.unmatchedPaths.filter((path) => !drillState.extraFiles.some(({ name }) => name === path)) as path (path)}
			<button class="button ghost small" onclick={() => void importFiles(pickFiles(), path)}>
				<Icon name="open" />{t.add(path)}
			</button>
		{/each}
	</div>
</section>

<style>
	section {
		--editor-size: 0.8125rem;

		display: flex;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
		border-right: 1px solid var(--line);
	}

	.bar {
		display: flex;
		align-items: center;
		gap: 0.25rem;
		padding: 0 0.5rem;
		border-bottom: 1px solid var(--line);
		background: var(--sunk);
	}

	.bar button {
		flex: none;
		margin: 0.25rem 0;
	}

	.name {
		align-self: stretch;
		align-content: center;
		overflow: hidden;
		margin: 0 auto -1px 0;
		padding: 0 0.75rem;
		border-top: 2px solid var(--honey);
		background: var(--term-bg);
		font: 600 0.8125rem/2.25rem var(--mono);
		text-overflow: ellipsis;
		white-space: nowrap;
	}

	.text {
		position: relative;
		flex: 1;
		min-height: 3rem;
		overflow: hidden;
	}

	.foot {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.375rem;
		padding: 0.375rem 0.75rem;
		border-top: 1px solid var(--line);
		color: var(--ink-2);
		font-size: 0.8125rem;
		overflow-wrap: anywhere;
	}

	select {
		min-height: var(--hit);
		margin-left: 0.25rem;
		padding: 0 0.375rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		color: var(--ink);
		font: inherit;
	}

	/* Use a larger font on touch screens, because phones zoom in on focused inputs with small text. */
	@media (pointer: coarse) {
		section {
			--editor-size: 1rem;
		}
	}

	@media (max-width: 799.98px) {
		section {
			height: 24rem;
			border-right: 0;
			border-bottom: 1px solid var(--line);
		}
	}
</style>
