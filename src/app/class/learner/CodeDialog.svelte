<!-- @component A dialog that exports the learner's progress as a code, and imports a code from another browser. -->
<script lang="ts">
	import { copyText } from '../../ui/dom/copy-text.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { COURSE_TITLES } from '../../catalog/site-index.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { CodeError, codesIn, readCode, writeCode } from '../../../classroom/progress/code.ts';
	import { loadProgress } from '../../work/saving/load-progress.ts';
	import { signatureOf } from './save-progress.ts';
	import { stepIdsOf } from '../../catalog/step-ids.ts';
	import { classTextsFor } from '../texts.ts';

	let { onclose }: { onclose: () => void } = $props();
	const app = useApp();
	const { settings, saving } = app;
	let t = $derived({ ...settings.t.learner, ...classTextsFor(settings.language)!.code });
	let dialog: HTMLDialogElement;
	let steps = $derived(stepIdsOf(COURSE_TITLES.current?.course ?? []));
	let progress = $derived(saving.allProgress.all());
	let code = $derived(Object.keys(progress).length > 0 ? writeCode(progress, signatureOf(app), steps) : '');
	let isCopied = $state(false);
	let entered = $state('');
	let status = $state('');

	$effect(() => dialog.showModal());

	function load(event: SubmitEvent): void {
		event.preventDefault();
		const [found] = codesIn(entered);
		if (!found) return void (status = t.noCode);
		try {
			const read = readCode(found, steps);
			const { lessons, others } = loadProgress(
				read.lessons,
				read.signature.learner?.name,
				saving.allProgress,
				app.course.learner
			);
			status = others.length > 0 ? t.fromOthers(others) : t.loaded(lessons);
			entered = '';
		} catch (error) {
			if (!(error instanceof CodeError)) throw error;
			status = error.kind === 'newer' ? t.newCode : t.badCode;
		}
	}
</script>

<dialog bind:this={dialog} aria-labelledby="code-title" {onclose}>
	<h2 id="code-title" tabindex="-1" autofocus>{t.code}</h2>
	{#if code}
		<p>{t.codeLead}</p>
		{#if app.course.assignment}<p>{t.codeIsNoProof}</p>{/if}
		<textarea readonly rows="4" aria-label={t.code} onfocus={({ currentTarget }) => currentTarget.select()}
			>{code}</textarea
		>
		<button class="button primary" onclick={async () => (isCopied = await copyText(code))}>
			<Icon name={isCopied ? 'check' : 'copy'} />{isCopied ? t.copied : t.copy}
		</button>
	{/if}
	<form onsubmit={load}>
		<label>
			<span>{t.enter}</span>
			<textarea rows="2" bind:value={entered} oninput={() => (status = '')} required></textarea>
		</label>
		<button class="button">{t.load}</button>
	</form>
	<p role="status">{status}</p>
	<button class="button" onclick={() => dialog.close()}>{t.close}</button>
</dialog>

<style>
	dialog {
		width: 32rem;
	}

	h2:focus-visible {
		outline: none;
	}

	p {
		margin: 0.5rem 0;
		color: var(--ink-2);
	}

	textarea {
		display: block;
		width: 100%;
		margin: 0.5rem 0;
		padding: 0.5rem 0.625rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--sunk);
		font: 500 0.75rem/1.5 var(--mono);
		overflow-wrap: anywhere;
	}

	form {
		margin-top: 1.25rem;
		padding-top: 1rem;
		border-top: 1px solid var(--line);
	}

	span {
		font-weight: 600;
	}
</style>
