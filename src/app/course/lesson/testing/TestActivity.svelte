<!--
	@component Shows the current activity of a running test. It isn't announced to screen readers, because it changes too
	quickly.
-->
<script lang="ts">
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { TESTING_TEXTS } from './texts.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let text = $derived.by(() => {
		const texts = TESTING_TEXTS[settings.language].current?.testing.activities;
		const activity = session.playback.status.testing;
		return activity && texts?.[activity.kind](new Intl.ListFormat(settings.language).format(activity.machines));
	});
</script>

<div id="test-activity">{text}</div>

<style>
	div {
		min-height: 1lh;
		color: var(--ink-2);
		font-size: 0.8125rem;
	}
</style>
