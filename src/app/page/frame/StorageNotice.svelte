<!--
	@component Warns that work isn't saved, or that Safari may delete it, and offers the files that keep it. It has a row
	of its own, so that no other notice replaces it.
-->
<script lang="ts">
	import { PROGRESS_FILE } from '../../class/lazy.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { RECORDINGS } from '../../work/saving/lazy.ts';
	import type { SavedWorld } from '../../storage/world-store.ts';
	import { isEmbedded } from '../../routing/address.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { saveDrillStack, saveRecording, saveRecordingOf } from '../../state/recording-files.ts';

	const app = useApp();
	const { settings, course } = app;
	const { warnings } = app.saving;
	let t = $derived(settings.t);
	let { unsaved, expiring } = $derived(warnings);
	let hasSeveral = $derived((unsaved?.worlds.length ?? 0) > 1);

	function nameOf({ lesson, name }: SavedWorld): string {
		return course.lessons.find(({ id }) => id === lesson)?.title[settings.language] ?? (name || t.top.sandbox);
	}

	async function saveProgress(): Promise<void> {
		await (await PROGRESS_FILE.request()).saveProgress(app);
	}

	// Load the code for the files now, in case the network is gone by the time they're wanted.
	$effect(() => {
		if (unsaved) void [PROGRESS_FILE.current, RECORDINGS.current];
	});
</script>

{#snippet progress()}
	<button class="button small" onclick={() => void saveProgress()}>{t.contents.saveProgress}</button>
{/snippet}

{#snippet dismiss(onclick: () => void)}
	<button class="icon-button" aria-label={t.recording.dismiss} {onclick}><Icon name="cross" size={14} /></button>
{/snippet}

{#if unsaved}
	{const { why, worlds, hasProgress, hasStack } = $derived(unsaved)}
	<div class="note bad storage">
		<Icon name="save" size={18} />
		<p role="alert">
			<strong>{t.storage[why]}</strong>
			{worlds.length > 0 || hasProgress ? t.storage.saveFiles(isEmbedded) : t.storage.lost}
			{#if worlds.length > 0 && hasProgress}{t.storage.both}{/if}
			{#if worlds.length > 0}{t.top.hasOwnValues}{/if}
		</p>
		<div class="buttons">
			{#each worlds as world (world.id)}
				<button class="button small" onclick={() => void saveRecordingOf(app, world.id)}>
					{hasSeveral ? t.storage.recordingOf(nameOf(world)) : t.top.save}
				</button>
			{/each}
			{#if hasProgress}{@render progress()}{/if}
			{#if hasStack}<button class="button small" onclick={saveDrillStack}>{t.storage.saveStack}</button>{/if}
			{@render dismiss(() => warnings.dismiss())}
		</div>
	</div>
{:else if expiring === 'progress' || (expiring && app.session)}
	<div class="note storage">
		<Icon name="save" size={18} />
		<p role="status">
			<strong>{t.storage.sevenDays}</strong>
			{t.storage.beforeBreak[expiring]}
			{#if expiring !== 'progress'}{t.top.hasOwnValues}{/if}
		</p>
		<div class="buttons">
			{#if expiring === 'progress'}{@render progress()}{:else}
				<button class="button small" onclick={() => void saveRecording(app)}>{t.top.save}</button>
			{/if}
			{@render dismiss(() => warnings.dismissExpiry())}
		</div>
	</div>
{/if}

<style>
	.note {
		align-items: center;
		flex: none;
		flex-wrap: wrap;
		row-gap: 0.375rem;
		border-radius: 0;
		border-bottom: 1px solid var(--line);
	}

	p {
		flex: 1 1 18rem;
	}

	.buttons {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem;
	}

	@media (max-width: 639.98px) {
		.note > :global(svg) {
			display: none;
		}
	}
</style>
