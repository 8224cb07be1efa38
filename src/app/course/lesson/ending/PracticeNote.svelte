<!--
	@component A note above each step of a practice session, explaining that it doesn't affect the learner's progress.
-->
<script lang="ts">
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import { PRACTICE_TEXTS } from '../../../catalog/practice-texts.ts';

	const settings = useSettings();
</script>

<p>{PRACTICE_TEXTS[settings.language].note}</p>

<style>
	p {
		margin-bottom: 0.75rem;
		color: var(--ink-2);
		font-size: 0.8125rem;
	}
</style>
