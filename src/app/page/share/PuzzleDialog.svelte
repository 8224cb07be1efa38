<!-- @component Lets the user choose a puzzle's goals, describe its symptom, try it, and pass it on. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { isLocalAddress } from '../../../classroom/homework-link.ts';
	import { worded } from '../../../common/test-report.ts';
	import { MAX_SYMPTOM_LENGTH } from '../../../core/world/puzzle.ts';
	import { PUZZLE_TEXTS } from '../../playground/puzzle/texts.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { copyLater } from '../../ui/dom/copy-text.ts';
	import { download } from '../../ui/dom/download.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import Coded from '../../ui/widgets/Coded.svelte';
	import { MAX_LINK_LENGTH } from '../../work/links/link.ts';
	import { SHARE_TEXTS } from '../../work/links/texts.ts';
	import { serializeRecording } from '../../work/saving/serialize-recording.ts';
	import { puzzleEmbedCode } from './embed-code.ts';
	import { PuzzleForm } from './puzzle-form.svelte.ts';
	import ReplacedValues from './ReplacedValues.svelte';
	import type { RowProps } from './row-props.ts';

	let { session, shared, onclose }: Omit<RowProps, 'close'> & { onclose: () => void } = $props();
	const id = $props.id();
	const settings = useSettings();
	const form = untrack(() => new PuzzleForm(session, shared));
	let texts = $derived(PUZZLE_TEXTS[settings.language]);
	let t = $derived(texts.make);
	let share = $derived(SHARE_TEXTS[settings.language]);
	let isTooLong = $derived(form.link.length > MAX_LINK_LENGTH);
	let dialog: HTMLDialogElement;
	let field = $state<HTMLElement>();
	/** The result of the last click, until the puzzle changes. `text` is set if the browser wouldn't copy it. */
	let said = $derived.by((): { status: string; text?: string } | undefined => void form.recording);

	$effect(() => dialog.showModal());

	/** Returns false, and says why, if the form isn't complete. */
	function isComplete(): boolean {
		if (!form.recording) said = { status: t.needsGoal };
		else if (form.recording && form.symptom.trim() === '') {
			said = { status: t.needsSymptom };
			field?.focus();
		} else return true;
		return false;
	}

	async function copy(what: 'link' | 'embed'): Promise<void> {
		if (!isComplete()) return;
		const made = shared.mayLeave().then(async (may) => {
			const link = may ? await form.makeLink() : undefined;
			if (!link || link.length > MAX_LINK_LENGTH) return undefined;
			return what === 'link' ? link : puzzleEmbedCode(document.baseURI, link);
		});
		const isCopied = await copyLater(made);
		if (isCopied === undefined) return;
		const warning = isLocalAddress(form.link) ? ` ${share.unreachable(location.host)}` : '';
		said = isCopied ? { status: t.copied[what] + warning } : { status: share.copyEmbed.notCopied, text: (await made)! };
	}

	async function save(): Promise<void> {
		if (!isComplete() || !(await shared.mayLeave()) || !form.recording) return;
		download(serializeRecording({ recording: form.recording }), t.fileName);
		said = { status: share.saveAs.saved(t.fileName) };
	}
</script>

<dialog bind:this={dialog} aria-labelledby="{id}-title" {onclose}>
	<header>
		<h2 id="{id}-title">{t.title}</h2>
		<button class="icon-button" aria-label={t.close} onclick={() => dialog.close()}><Icon name="cross" /></button>
	</header>
	<p role="status">
		{#if form.hasFailed}{t.failed}{:else if !form.draft}{t.searching}{:else if form.draft.goals.length === 0}{t.nothing}{/if}
	</p>
	{#if form.draft?.goals.length && !form.hasFailed}
		<fieldset>
			<legend>{t.choose}</legend>
			{#each form.draft.goals as goal (goal)}
				<label class="goal">
					<input
						type="checkbox"
						checked={form.chosen.includes(goal)}
						onchange={({ currentTarget }) => form.choose(goal, currentTarget.checked)}
					/>
					<span><Coded text={worded(goal, texts.goals)} /></span>
				</label>
			{/each}
		</fieldset>
		<label class="symptom">
			{t.symptom}
			<input
				bind:this={field}
				bind:value={form.symptom}
				maxlength={MAX_SYMPTOM_LENGTH}
				placeholder={t.example}
				autocomplete="off"
			/>
		</label>
		<p>
			{t.hidden}
			{t.tryWhy}
			{#if form.link}<a href={form.link} target="_blank">{t.tryIt}</a>{/if}
		</p>
		{#if isTooLong}<p>{t.tooLong}</p>{/if}
		<div class="buttons">
			{#if isTooLong}
				<button class="button primary" onclick={() => void save()}><Icon name="save" />{t.file}</button>
			{:else}
				<button class="button primary" onclick={() => void copy('link')}><Icon name="link" />{t.link}</button>
				<button class="button" onclick={() => void copy('embed')}><Icon name="copy" />{t.embed}</button>
			{/if}
		</div>
		<p class="said" role="status">{said?.status}</p>
		{#if said?.text}
			<input readonly value={said.text} aria-label={t.link} onfocus={({ currentTarget }) => currentTarget.select()} />
		{/if}
	{/if}
	{#if form.draft?.goals.length !== 0}<div class="values"><ReplacedValues {shared} /></div>{/if}
</dialog>

<style>
	dialog {
		width: 34rem;
		padding-block: 0.75rem;
		font-size: 0.9375rem;
	}

	header {
		display: flex;
		align-items: center;
		justify-content: space-between;
		margin-right: -0.625rem;
	}

	p:not(:empty) {
		margin-block: 0.625rem;
		color: var(--ink-2);
		font-size: 0.875rem;
	}

	.said:not(:empty) {
		color: var(--ink);
		font-weight: 600;
	}

	fieldset {
		min-width: 0;
		margin-block: 0.25rem 0.75rem;
		padding: 0;
		border: 0;
	}

	legend {
		padding: 0 0 0.25rem;
	}

	.goal {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		min-height: var(--hit);
	}

	.goal input {
		flex: none;
	}

	input:not([type='checkbox']) {
		width: 100%;
		min-height: max(2.25rem, var(--hit));
		margin-top: 0.25rem;
		padding: 0 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		color: var(--ink);
	}

	.buttons {
		display: flex;
		flex-wrap: wrap;
		gap: 0.5rem;
	}

	.values {
		margin: 0.25rem -0.625rem 0;
		font-size: 0.875rem;
	}
</style>
