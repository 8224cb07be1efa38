<!-- @component Explains the diagram's keys while the keyboard is in it. Screen readers get that once per visit. -->
<script lang="ts" module>
	let hasSpoken = false;
</script>

<script lang="ts">
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { speech } from '../../ui/dom/speech.svelte.ts';

	const settings = useSettings();
	let t = $derived(CLUSTER_TEXTS[settings.language].play.keys);

	function explain({ target }: FocusEvent): void {
		if (hasSpoken || !(target instanceof Element) || !target.matches('#diagram .rows [data-mark]:focus-visible'))
			return;
		hasSpoken = true;
		speech.say(t.spoken);
	}
</script>

<svelte:window onfocusin={explain} />

<p aria-hidden="true">
	{#each t.brief as [keys, does] (keys)}<span><kbd>{keys}</kbd> {does}</span>{/each}
</p>

<style>
	/* The hint lies beside the last action, where it covers no mark. A phone's strip has no room for it. */
	p {
		position: absolute;
		top: 0;
		right: 0;
		display: none;
		gap: 0.75rem;
		padding: 0 0.5rem;
		border-bottom-left-radius: 6px;
		background: var(--panel);
		color: var(--ink-2);
		font-size: 0.75rem;
		pointer-events: none;
	}

	@media (min-width: 40rem) {
		:global(.focus:has(.rows [data-mark]:focus-visible)) + p {
			display: flex;
		}
	}
</style>
