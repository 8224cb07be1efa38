<!--
	@component The banner shown after the simulation has crashed or hung. Offers to resume it or to save its recording.
-->
<script lang="ts">
	import { canReload } from '../../ui/loading/can-reload.ts';
	import { formatClock } from '../../ui/widgets/clock.ts';
	import type { AppState } from '../../state/app-state.svelte.ts';
	import { saveRecording } from '../../state/recording-files.ts';
	import { recoverSession } from '../../state/replay.ts';

	/** With `isOver`, the banner overlays the page instead of pushing it down. */
	let { app, isOver = false }: { app: AppState; isOver?: boolean } = $props();
	let t = $derived(app.settings.t);
	let session = $derived(app.session);
	let stopped = $derived(session?.stopped);
	/** Commands are truncated to this many characters. */
	const MAX_COMMAND_LENGTH = 120;

	async function resume(how: 'before' | 'again'): Promise<void> {
		const own = session!;
		await recoverSession(own, how, app);
		// Don't focus the terminal from an overlay banner, because an embedded lab may have no terminal.
		if (own === session && !own.stopped && !isOver) app.openTerminal(own.terminals.shown);
	}
</script>

{#if stopped && stopped.cause !== 'neighbour'}
	{const { cause, suspect } = $derived(stopped)}
	<div class={['stopped', { over: isOver }]} role="alert">
		<div class="words">
			{#if cause === 'worker'}
				<strong>{t.stopped.loading}</strong>
			{:else}
				<strong>{t.stopped.title(formatClock(stopped.at))}</strong>
			{/if}
			{#if cause === 'file'}
				<p>
					{t.fileMissing.title}
					{#await canReload() then can}{can ? t.fileMissing.text : t.fileMissing.offline}{/await}
				</p>
			{:else if cause === 'hang' || cause === 'crash'}
				<p>{t.stopped[cause]}</p>
			{:else}
				<p><code>{stopped.message}</code></p>
			{/if}
			{#if suspect}
				<p>
					{t.stopped.last(formatClock(suspect.t), suspect.machine)}
					{#if suspect.text}<code>
							{suspect.text.slice(0, MAX_COMMAND_LENGTH)}{suspect.text.length > MAX_COMMAND_LENGTH ? '…' : ''}
						</code>{/if}
				</p>
				<p>{t.stopped.text}</p>
			{/if}
			<p>{t.top.hasOwnValues}</p>
		</div>
		<div class="buttons">
			{#if suspect}
				<button class="button small primary" onclick={() => void resume('before')}>{t.stopped.before}</button>
			{/if}
			<button class="button small" onclick={() => void resume('again')}>{t.stopped.replay}</button>
			<button class="button small" onclick={() => void saveRecording(app)}>{t.stopped.save}</button>
		</div>
	</div>
{/if}

<style>
	.stopped {
		display: flex;
		flex: none;
		flex-wrap: wrap;
		gap: 0.5rem 1rem;
		align-items: center;
		padding: 0.625rem 0.875rem;
		border-bottom: 1px solid var(--bad-ink);
		background: var(--bad-soft);
		font-size: 0.84375rem;
		line-height: 1.5;
	}

	.over {
		position: fixed;
		z-index: 20;
		inset: 0 0 auto;
		max-height: 100%;
		border: 1px solid var(--bad-ink);
		border-radius: 8px 8px 0 0;
		overflow: auto;
	}

	.words {
		flex: 1 1 20rem;
		min-width: 0;
	}

	code {
		font-family: var(--mono);
		overflow-wrap: anywhere;
	}

	.buttons {
		display: flex;
		flex-wrap: wrap;
		gap: 0.5rem;
	}

	@media print {
		.stopped {
			display: none;
		}
	}
</style>
