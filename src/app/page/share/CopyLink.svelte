<!-- @component The Share menu's row for copying a link to the current session. -->
<script lang="ts">
	import { isLocalAddress } from '../../../classroom/homework-link.ts';
	import { formatClock } from '../../ui/widgets/clock.ts';
	import { copyText } from '../../ui/dom/copy-text.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { MAX_LINK_LENGTH, WARN_LINK_LENGTH } from '../../work/links/link.ts';
	import { fittingLink } from '../../work/links/make-link.ts';
	import { saveRecording } from '../../state/recording-files.ts';
	import { SHARE_TEXTS } from '../../work/links/texts.ts';
	import type { RowProps } from './row-props.ts';

	let { session, close }: RowProps = $props();
	const valuesId = $props.id();
	const app = useApp();
	const { settings } = app;
	let t = $derived(SHARE_TEXTS[settings.language]);
	let number = $derived(new Intl.NumberFormat(settings.language));

	/** The link captures the session as it was when the menu opened. */
	const captured = capture();
	const diagram = app.workspace.focus;
	let at = $state(0);
	let note = $state('');
	let link = $state('');
	/** The number of branches that were omitted to keep the link short enough. */
	let leftOut = $state(0);
	let hasFailed = $state(false);
	/** Whether the last copy succeeded, or undefined if the current link hasn't been copied yet. */
	let isCopied = $state<boolean | undefined>();
	let made: Promise<void> = Promise.resolve();

	$effect(() => {
		const text = note;
		isCopied = undefined;
		made = make(text);
	});

	async function capture() {
		await session.started();
		const { pastView } = session.facts;
		return { ...(await session.call('moment')), pastView };
	}

	async function make(text: string): Promise<void> {
		try {
			const { recording, hash, pastView } = await captured;
			const fitting = await fittingLink(session, { recording, hash }, { note: text, openAt: pastView, diagram });
			if (text !== note) return;
			at = pastView?.t ?? recording.end;
			({ link, leftOut } = fitting);
		} catch (error) {
			console.error(error);
			hasFailed = true;
		}
	}

	async function copy(): Promise<void> {
		await made;
		// Don't read `isTooLong`, because the menu may have closed by now.
		if (link && link.length <= MAX_LINK_LENGTH) isCopied = await copyText(link);
	}

	let isTooLong = $derived(link.length > MAX_LINK_LENGTH);
	let size = $derived(`${number.format(Math.ceil(link.length / 100) / 10)} kB`);
	let refusal = $derived(
		hasFailed ? t.failed : isTooLong ? t.tooLong(number.format(link.length), number.format(MAX_LINK_LENGTH)) : ''
	);
</script>

{#snippet file()}
	<button
		class="row"
		data-first={refusal ? '' : undefined}
		onclick={() => {
			close();
			void saveRecording(app);
		}}
	>
		<Icon name="save" />{t.file}
	</button>
{/snippet}

{#if refusal}
	<p role="status">{refusal}</p>
	{@render file()}
	<p>{settings.t.top.hasOwnValues} {t.fileHelp}</p>
{:else}
	<button class="row" data-first aria-describedby={valuesId} onclick={() => void copy()}>
		<Icon name="link" />{t.copy}
		{#if link}<small>{t.about(size, formatClock(at))}</small>{/if}
	</button>
	<p id={valuesId}>{t.linkHasValues}</p>
	<label>
		<span>{t.note}</span>
		<input bind:value={note} maxlength="300" autocomplete="off" />
	</label>
	{#if leftOut > 0}
		<p>{t.oneBranch}</p>
		{@render file()}
		<p>{settings.t.top.hasOwnValues}</p>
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
