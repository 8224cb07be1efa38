<!-- @component Shown while viewing history. Explains that typing will start a new branch. -->
<script lang="ts">
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import { formatClock } from '../../../ui/widgets/clock.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let texts = $derived(settings.t.timeMachine);
</script>

<div class="past">
	<div class="note current">
		<Icon name="branch" size={18} />
		<p><strong>{texts.looking(formatClock(session.now))}</strong> {texts.branches}</p>
		<button class="button small" onclick={() => void session.time.branchIfInPast()}>{texts.goOn}</button>
	</div>
</div>

<style>
	.note {
		flex-wrap: wrap;
	}

	/* Let the button wrap below the text on phones. */
	p {
		flex: 1 1 14rem;
	}

	.button {
		flex: none;
	}
</style>
