<!-- @component The editor's open files, and the button that opens another one. -->
<script lang="ts">
	import type { Attachment } from 'svelte/attachments';
	import { locationKey } from '../../core/world/file-inputs.ts';
	import Icon from '../ui/icons/Icon.svelte';
	import type { OpenFiles } from '../simulation/session/files.svelte.ts';
	import type { OpenFile } from '../simulation/session/open-file.svelte.ts';
	import { useSettings } from '../settings/settings.svelte.ts';
	import { useEditorTexts } from './texts.ts';
	import { shortPath } from '../../core/lesson/files/file-names.ts';

	let { files }: { files: OpenFiles } = $props();
	const settings = useSettings();
	const texts = useEditorTexts();
	let t = $derived(texts());

	/**
	 * Returns a tab's label: the short path, prefixed with the machine if the same path is also open on another machine.
	 */
	function labelOf({ machine, path }: OpenFile): string {
		const isAmbiguous = files.tabs.some((other) => other.path === path && other.machine !== machine);
		return (isAmbiguous ? `${machine}:` : '') + shortPath(path);
	}

	function show(tab: OpenFile | undefined): void {
		files.shown = tab;
		files.wantsFocus = !settings.hasTouch;
	}

	async function close(tab: OpenFile): Promise<void> {
		if (await files.close(tab)) files.wantsFocus = !settings.hasTouch;
	}

	const inView: Attachment<HTMLElement> = (tab) => {
		const row = tab.parentElement!;
		const observer = new ResizeObserver(() => {
			row.scrollLeft = Math.min(tab.offsetLeft, tab.offsetLeft + tab.offsetWidth - row.clientWidth);
		});
		observer.observe(row);
		return () => observer.disconnect();
	};
</script>

{#if files.tabs.length > 0}
	<ul aria-label={t.openFiles}>
		{#each files.tabs as tab (locationKey(tab))}
			{const isShown = $derived(tab === files.shown)}
			<li class={{ shown: isShown }} {@attach isShown && inView}>
				{#snippet label()}
					{labelOf(tab)}{#if tab.draft !== undefined && tab.refusal}<span class="unsaved">{t.notSaved}</span>{/if}
				{/snippet}
				{#if isShown && files.tabs.length === 1}
					<span class="name" title={locationKey(tab)}>{@render label()}</span>
				{:else}
					<button type="button" class="name" title={locationKey(tab)} aria-current={isShown} onclick={() => show(tab)}>
						{@render label()}
					</button>
				{/if}
				{#if isShown}
					<button
						type="button"
						class="icon-button recedes"
						aria-label={t.closeFile(tab.name)}
						onclick={() => close(tab)}
					>
						<Icon name="cross" size={12} />
					</button>
				{/if}
			</li>
		{/each}
	</ul>
	<button
		type="button"
		class="icon-button another"
		aria-label={t.another}
		title={t.another}
		aria-pressed={!files.shown}
		onclick={() => show(files.shown ? undefined : files.tabs.at(-1))}
	>
		<Icon name="add" />
	</button>
{:else}
	<h2>{t.choose.title}</h2>
{/if}

<style>
	ul {
		position: relative;
		display: flex;
		align-self: stretch;
		min-width: 0;
		overflow-x: auto;
		scrollbar-width: none;
	}

	li {
		position: relative;
		display: flex;
		flex: none;
		align-items: center;
	}

	.name {
		align-content: center;
		align-self: stretch;
		padding: 0 0.5rem;
		color: var(--ink-2);
		font: 400 0.75rem/1 var(--mono);
	}

	.name:hover {
		color: var(--ink);
	}

	button:focus-visible {
		outline-offset: -3px;
	}

	.shown {
		background: var(--term-bg);
	}

	/* A single file needs no marker, which would compete with the diagram's tab beside it. */
	.shown:not(:only-child)::before {
		content: '';
		position: absolute;
		inset: 0 0 auto;
		height: 4px;
		border: 0.75px solid var(--outline);
		background: var(--honey);
	}

	.shown .name {
		padding-right: 0.125rem;
		color: var(--ink);
		font-weight: 600;
	}

	.unsaved {
		margin-left: 0.5rem;
		color: var(--bad-ink);
		font: 600 0.75rem/1 var(--sans);
	}

	.another {
		flex: none;
	}

	h2 {
		padding: 0 0.75rem;
		font-size: inherit;
		font-weight: 600;
	}
</style>
