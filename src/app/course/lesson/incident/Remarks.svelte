<!--
	@component Lists the risks that remain after an incident's fix. They are computed on a copy of the cluster at the
	time of the last passing test.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import { escapeText } from '../../../../core/formats/html.ts';
	import type { Risk } from '../../../../core/lesson/incident/remarks.ts';
	import type { Lesson } from '../../../../core/lesson/lesson-types.ts';
	import { useSettings } from '../../../page/settings/settings.svelte.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useTool } from '../../../simulation/worker-client/client.ts';
	import Prose from '../Prose.svelte';
	import { bringIntoView } from '../scrolling.ts';
	import { incidentTexts } from './texts.ts';

	interface Props {
		session: Session;
		lesson: Lesson;
		/** True if the learner has just repeated the test. The results are then scrolled into view. */
		isNews: boolean;
	}

	let { session, lesson, isNews }: Props = $props();
	const settings = useSettings();
	let t = $derived(incidentTexts(settings));
	const found = untrack(async () => useTool('findRisks', session.initial!.lesson!, await session.recording()));

	function appear(box: HTMLElement): void {
		const show = (): void => bringIntoView(box);
		if (isNews) found.then(show, show);
	}

	function htmlOf(risk: Risk): string {
		if (!risk.names) return lesson.incident?.remarks?.find(({ id }) => id === risk.id)?.say ?? '';
		const names = risk.names.map((name) => `<code>${escapeText(name)}</code>`);
		return t.risks[risk.id](new Intl.ListFormat(settings.language).format(names));
	}
</script>

<div id="remarks" aria-live="polite" {@attach appear}>
	{#await found}
		<p>{t.findingRisks}</p>
	{:then risks}
		{#if risks.length > 0}<h3>{t.remarks}</h3>{:else}<p>{t.noRisks}</p>{/if}
		{#each risks as risk, i (i)}<Prose html="<p>{htmlOf(risk)}</p>" />{/each}
	{:catch}
		<p>{t.risksUnknown}</p>
	{/await}
</div>

<style>
	div {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.375rem;
		padding-left: 0.625rem;
		border-left: 2px solid var(--line-2);
	}

	h3 {
		margin: 0;
		font-size: 0.875rem;
		font-weight: 600;
	}

	p {
		color: var(--ink-2);
	}
</style>
