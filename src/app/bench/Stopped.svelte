<!-- @component The simulation has stopped, by a fault of ours: what was broken, and its recording to play again or to keep. -->
<script lang="ts">
	import type { Session } from '../session.svelte.ts';
	import { useApp } from '../state.svelte.ts';

	let { stopped }: { stopped: NonNullable<Session['stopped']> } = $props();
	const app = useApp();
</script>

<div class="stopped" role="alert">
	{#if stopped.recording}
		<strong>{app.t.stopped.title(app.clock(stopped.at))}</strong>
		<p>{app.t.stopped.text}</p>
	{:else}
		<strong>{app.t.stopped.loading}</strong>
	{/if}
	{#if stopped.isFileMissing}
		<p>{app.t.fileMissing.title} {app.t.fileMissing.text}</p>
	{:else}
		<p class="message">{stopped.message}</p>
	{/if}
	{#if stopped.recording}
		<p class="buttons">
			<button class="button primary" onclick={() => void app.replayStopped()}>{app.t.stopped.replay}</button>
			<button class="button" onclick={() => void app.saveRecording()}>{app.t.stopped.save}</button>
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
