<!-- @component The Share menu's row for copying a link to the current session. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { isLocalAddress } from '../../../classroom/homework-link.ts';
	import { formatClock } from '../../ui/widgets/clock.ts';
	import { copyLater } from '../../ui/dom/copy-text.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { MAX_LINK_LENGTH, WARN_LINK_LENGTH } from '../../work/links/link.ts';
	import { linkTo } from '../../work/links/make-link.ts';
	import { saveCleanedRecording } from '../../work/cleaning/save-cleaned.ts';
	import { saveRecording } from '../../state/recording-files.ts';
	import { SHARE_TEXTS } from '../../work/links/texts.ts';
	import ReplacedValues from './ReplacedValues.svelte';
	import type { RowProps } from './row-props.ts';

	let { session, shared, close }: RowProps = $props();
	const app = useApp();
	const { settings } = app;
	let t = $derived(SHARE_TEXTS[settings.language]);
	let number = $derived(new Intl.NumberFormat(settings.language));

	/** The link captures the session as it was when the menu opened. */
	const { pastView } = untrack(() => session.facts);
	const diagram = app.workspace.focus;
	let at = $state(0);
	let note = $state('');
	let link = $state('');
	let hasFailed = $state(false);
	/** Whether the last copy succeeded, or undefined if the current link hasn't been copied yet. */
	let isCopied = $state<boolean | undefined>();
	let made: Promise<void> = Promise.resolve();

	$effect(() => {
		isCopied = undefined;
		made = make(note, shared.result);
	});

	async function make(text: string, result: typeof shared.result): Promise<void> {
		try {
			const cleaned = await result;
			const address = await linkTo(session, cleaned, { note: text, openAt: pastView, diagram });
			if (text !== note || result !== shared.result) return;
			at = pastView?.t ?? cleaned.recording.end;
			link = address;
		} catch (error) {
			console.error(error);
			hasFailed = true;
		}
	}

	async function linkToCopy(): Promise<string | undefined> {
		if (!(await shared.mayLeave().catch(() => false))) return undefined;
		await made;
		// Don't read `isTooLong`, because the menu may have closed by now.
		return link && link.length <= MAX_LINK_LENGTH ? link : undefined;
	}

	async function copy(): Promise<void> {
		isCopied = await copyLater(linkToCopy());
	}

	function saveFile(): void {
		close();
		// If a link has failed, so would the cleaning of a file.
		if (hasFailed) void saveRecording(app);
		else void saveCleanedRecording(session, settings.t.recording.fileName, settings.language, shared.agreement);
	}

	let isTooLong = $derived(link.length > MAX_LINK_LENGTH);
	let size = $derived(`${number.format(Math.ceil(link.length / 100) / 10)} kB`);
	let refusal = $derived(
		hasFailed ? t.failed : isTooLong ? t.tooLong(number.format(link.length), number.format(MAX_LINK_LENGTH)) : ''
	);
</script>

{#snippet file()}
	<button class="row" data-first={refusal ? '' : undefined} onclick={saveFile}>
		<Icon name="save" />{hasFailed ? settings.t.top.save : t.file}
	</button>
{/snippet}

{#if refusal}
	<p role="status">{refusal}</p>
	{@render file()}
	<p>{hasFailed ? settings.t.top.hasOwnValues : ''} {t.fileHelp}</p>
{:else}
	<button class="row" data-first onclick={() => void copy()}>
		<Icon name="link" />{t.copy}
		{#if link}<small>{t.about(size, formatClock(at))}</small>{/if}
	</button>
	<label>
		<span>{t.note}</span>
		<input bind:value={note} maxlength="300" autocomplete="off" />
	</label>
	{#if shared.cleaned?.leftOut}
		<p>{t.oneBranch}</p>
		{@render file()}
	{/if}
	{#if link.length > WARN_LINK_LENGTH}<p>{t.long(number.format(WARN_LINK_LENGTH))}</p>{/if}
	<p role="status">
		{#if isCopied}<Icon name="check" size={14} />{t.copied(
				size,
				formatClock(at)
			)}{:else if isCopied === false}{t.notCopied}{/if}{#if isCopied !== undefined && isLocalAddress(link)}<strong>
				{t.unreachable(new URL(link).host)}
			</strong>{/if}
	</p>
	{#if isCopied === false}
		<input readonly value={link} aria-label={t.copy} onfocus={({ currentTarget }) => currentTarget.select()} />
	{/if}
{/if}
<ReplacedValues {shared} />

<style>
	small {
		margin-left: auto;
		font-size: 0.75rem;
		opacity: 0.85;
	}

	label {
		display: grid;
		gap: 0.25rem;
		padding: 0.375rem 0.625rem;
		color: var(--ink-2);
	}

	input {
		width: 100%;
		min-height: var(--hit);
		padding: 0 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		color: var(--ink);
	}

	p {
		padding: 0.25rem 0.625rem;
		color: var(--ink-2);
	}

	strong {
		display: block;
		font-weight: 600;
	}

	p:empty {
		display: none;
	}

	p > :global(svg) {
		display: inline;
		margin-right: 0.375rem;
		vertical-align: -2px;
		color: var(--ok-ink);
	}
</style>
