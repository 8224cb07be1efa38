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
	p {
		position: absolute;
		right: 0;
		bottom: 0;
		display: none;
		flex-wrap: wrap;
		gap: 0 0.75rem;
		padding: 0.125rem 0.5rem;
		border-top-left-radius: 6px;
		background: var(--panel);
		color: var(--ink-2);
		font-size: 0.75rem;
		pointer-events: none;
	}

	:global(.focus:has(.rows [data-mark]:focus-visible)) + p {
		display: flex;
	}
</style>
