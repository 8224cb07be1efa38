<!-- @component Names a learner's open goal. Learners only send its number, so the text comes from the site's lesson. -->
<script lang="ts">
	import type { OpenGoal, Step } from '../../../classroom/live-protocol.ts';
	import { checksOf } from '../../../core/lesson/lesson-types.ts';
	import { lessons } from '../../catalog/site-index.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { useTexts } from '../texts.ts';

	let { lesson, step, goal }: Step & { goal: OpenGoal } = $props();
	const settings = useSettings();
	const texts = useTexts();
	let t = $derived(texts().live.goal);
	let entry = $derived(lessons.find(({ id }) => id === lesson));
	let loading = $derived(entry?.load(settings.lessonLanguage).catch(() => undefined));
</script>

<p class="goal">
	{#if typeof goal === 'string'}
		{t[goal]}
	{:else}
		{#await loading then loaded}
			{const found = $derived(loaded?.steps.find(({ id }) => id === step))}
			{const html = $derived(found && checksOf(found)[goal]?.goal)}
			<span>{t.open}</span>{#if html}{@html html}{:else}{goal + 1}{/if}
		{/await}
	{/if}
</p>

<style>
	p {
		overflow-wrap: anywhere;
		font-size: 0.875rem;
	}

	span {
		color: var(--ink-2);
	}
</style>
