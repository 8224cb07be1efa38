<!-- @component A progress bar for the replay that restores a cluster after a reload. -->
<script lang="ts">
	import { useSettings } from '../../settings/settings.svelte.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
</script>

<label>
	<progress value={session.playback.status.now} max={session.initial?.recording.end}></progress>
	{settings.t.terminal.catchingUp}
</label>

<style>
	label {
		display: flex;
		align-items: center;
		gap: 0.625rem;
		padding: 0.25rem 0.75rem;
		color: var(--ink-2);
		font-size: 0.8125rem;
	}

	progress {
		flex: none;
		width: min(25%, 10rem);
		accent-color: var(--solid);
	}
</style>
