<!-- @component A clickable card with a file's name and some of its lines. -->
<script lang="ts">
	import { shortPath } from '../../../../core/lesson/files/file-names.ts';
	import type { FileLocation } from '../../../../core/world/file-inputs.ts';
	import { firstClick } from '../../../ui/dom/first-click.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import FileLines from './FileLines.svelte';
	import type { ShownLine } from './shown-lines.ts';

	interface Props {
		place: FileLocation;
		lines: readonly ShownLine[];
		hint: string;
		isDone?: boolean;
		/** True if the card's lines are left out, and a press opens it. */
		isShrunk?: boolean;
		/** The error message if the card's action failed, or ''. */
		problem: string;
		/** The success message for screen readers. */
		said?: string;
		onpress: () => void;
		/** A button shown below the error message. */
		remedy?: { text: string; act: () => void } | undefined;
	}

	let { place, lines, hint, isDone = false, isShrunk = false, problem, said = '', onpress, remedy }: Props = $props();
	let below = $state<HTMLElement>();

	$effect(() => {
		if (problem) below?.scrollIntoView({ block: 'nearest' });
	});

	/** Handles a click on the lines, unless the user is selecting text to copy. */
	function pressLines(): void {
		if (getSelection()?.isCollapsed !== false) onpress();
	}
</script>

<div class="file-card">
	<div class="frame">
		<button class="head" aria-expanded={isShrunk ? false : undefined} onclick={firstClick(onpress)}>
			<span class="name" translate="no"><strong>{shortPath(place.path)}</strong> {place.machine}</span>
			<span class={['hint', { done: isDone }]}>
				{#if isDone}<Icon name="check" size={13} />{/if}{hint}{#if isShrunk}<Icon name="chevron-down" size={14} />{/if}
			</span>
		</button>
		{#if lines.length > 0}
			<!-- No key handler is needed, because the button above performs the same action. -->
			<div class="lines" role="presentation" onclick={firstClick(pressLines)}><FileLines {lines} /></div>
		{/if}
	</div>
	<div class={{ problem }} bind:this={below}>
		<p role="status">
			{#if problem}{problem}{:else}<span class="visually-hidden">{said}</span>{/if}
		</p>
		{#if problem && remedy}<button class="button small" onclick={remedy.act}>{remedy.text}</button>{/if}
	</div>
</div>

<style>
	.file-card {
		position: relative;
		width: 100%;
		min-width: 0;
	}

	.frame {
		border: 1px solid var(--line);
		border-radius: 6px;
		background: color-mix(in srgb, var(--sunk) 60%, var(--panel));
		transition: border-color var(--t-hover);
	}

	.frame:hover {
		border-color: var(--outline);
	}

	.head {
		display: flex;
		align-items: center;
		justify-content: space-between;
		gap: 0.75rem;
		width: 100%;
		min-height: max(1.8125rem, var(--hit));
		padding: 0.25rem 0.75rem;
		border-radius: 5px;
		background: var(--sunk);
		color: var(--ink-2);
		font-size: 0.75rem;
		text-align: left;
	}

	.head:not(:last-child) {
		border-radius: 5px 5px 0 0;
	}

	.name {
		font-family: var(--mono);
		overflow-wrap: anywhere;
	}

	strong {
		margin-right: 0.25rem;
		color: var(--ink);
		font-weight: 500;
	}

	.hint {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.3125rem;
	}

	.done {
		color: var(--ok-ink);
	}

	.lines {
		border-top: 1px solid var(--line);
		cursor: pointer;
	}

	p {
		margin: 0;
	}

	.button {
		margin-top: 0.375rem;
	}

	.problem {
		margin-top: 0.375rem;
		padding-left: 0.625rem;
		border-left: 2px solid var(--outline);
		color: var(--ink-2);
		font-size: 0.8125rem;
	}
</style>
