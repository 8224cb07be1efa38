<!-- @component The simulation has stopped, by a fault of ours: what was broken, and its recording to play again or to keep. -->
<script lang="ts">
	import { formatClock } from '../widgets/clock.ts';
	import type { Session } from '../session/session.svelte.ts';
	import { useApp } from '../state/app-state.svelte.ts';
	import { saveRecording } from '../state/recording-files.ts';
	import { replayStopped } from '../state/replay.ts';

	let { stopped }: { stopped: NonNullable<Session['stopped']> } = $props();
	const app = useApp();
	const { settings } = app;
</script>

<div class="stopped" role="alert">
	{#if stopped.recording}
		<strong>{settings.t.stopped.title(formatClock(stopped.at))}</strong>
		<p>{settings.t.stopped.text}</p>
	{:else}
		<strong>{settings.t.stopped.loading}</strong>
	{/if}
	{#if stopped.isFileMissing}
		<p>{settings.t.fileMissing.title} {settings.t.fileMissing.text}</p>
	{:else}
		<p class="message">{stopped.message}</p>
	{/if}
	{#if stopped.recording}
		<p class="buttons">
			<button class="button primary" onclick={() => void replayStopped(app.session!)}
				>{settings.t.stopped.replay}</button
			>
			<button class="button" onclick={() => void saveRecording(app)}>{settings.t.stopped.save}</button>
		</p>
	{/if}
</div>

<style>
	.stopped {
		position: absolute;
		z-index: 10;
		inset: 4rem auto auto 50%;
		width: min(28rem, calc(100% - 2rem));
		padding: 1rem 1.25rem;
		border: 1px solid var(--bad-ink);
		border-radius: 8px;
		background: var(--bad-soft);
		translate: -50%;
	}

	.stopped p {
		margin-top: 0.375rem;
	}

	.message {
		font-family: var(--mono);
		font-size: 0.75rem;
		overflow-wrap: anywhere;
	}

	.buttons {
		display: flex;
		gap: 0.5rem;
		padding-top: 0.375rem;
	}
</style>
