<!--
	@component Lists the risks that remain after an incident's fix. They are computed on a copy of the cluster at the
	time of the last passing test.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import { escapeText } from '../../../../core/formats/html.ts';
	import type { Risk } from '../../../../core/lesson/incident/remarks.ts';
	import type { Lesson } from '../../../../core/lesson/lesson-types.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useTool } from '../../../simulation/worker-client/client.ts';
	import Prose from '../Prose.svelte';
	import { incidentTexts } from './texts.ts';

	let { session, lesson }: { session: Session; lesson: Lesson } = $props();
	const settings = useSettings();
	let t = $derived(incidentTexts(settings));
	const found = untrack(async () => useTool('findRisks', session.initial!.lesson!, await session.recording()));

	function htmlOf(risk: Risk): string {
		if (!risk.names) return lesson.incident?.remarks?.find(({ id }) => id === risk.id)?.say ?? '';
		const names = risk.names.map((name) => `<code>${escapeText(name)}</code>`);
		return t.risks[risk.id](new Intl.ListFormat(settings.language).format(names));
	}
</script>

<div id="remarks">
	{#await found}
		<p>{t.findingRisks}</p>
	{:then risks}
		{#if risks.length > 0 && session.isCauseHidden}
			<!-- A remark could answer the question about the cause. -->
			<p><b>{t.remarks(risks.length)}</b> {t.risksLater}</p>
		{:else if risks.length > 0}
			<details open>
				<summary>{t.remarks(risks.length)}</summary>
				{#each risks as risk, i (i)}<Prose html="<p>{htmlOf(risk)}</p>" small />{/each}
			</details>
		{/if}
	{:catch}
		<p>{t.risksUnknown}</p>
	{/await}
</div>

<style>
	div {
		font-size: 0.875rem;
		line-height: 1.45;
	}

	p {
		color: var(--ink-2);
	}

	b,
	summary {
		color: var(--ink);
		font-weight: 600;
	}

	summary {
		min-height: 1.5rem;
		cursor: pointer;
	}

	details > :global(div + div) {
		margin-top: 0.375rem;
	}
</style>
