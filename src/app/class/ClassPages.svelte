<!-- @component Shows the teacher's page, a request for help, or the join page if the URL contains a class link. -->
<script lang="ts">
	import { useSettings } from '../settings/settings.svelte.ts';
	import { askToPersist } from '../storage/persist.ts';
	import ClassPage from './teacher/ClassPage.svelte';
	import { HELP_PREFIX } from './help/help-route.ts';
	import { OPEN_REQUEST } from './lazy.ts';
	import Join from './learner/Join.svelte';
	import { liveClass } from './live/lazy.ts';
	import { PLAN_PREFIX } from './ready-plans/plans.ts';
	import { roster } from './teacher/roster.svelte.ts';
	import { classTextsFor, provideTexts } from './texts.ts';

	let { link }: { /** The part of the URL after `#/class/`. */ link: string | undefined } = $props();
	const settings = useSettings();
	let texts = $derived(classTextsFor(settings.language));
	provideTexts(() => texts!);
	/** True while the URL contains the teacher's secret. `LiveNotes` removes the secret on load. */
	let isSecret = $derived(liveClass && link?.startsWith('teacher='));
	let planId = $derived(link?.startsWith(PLAN_PREFIX) ? link.slice(PLAN_PREFIX.length) : undefined);
	let helpId = $derived(liveClass && link?.startsWith(HELP_PREFIX) ? link.slice(HELP_PREFIX.length) : undefined);
	let classLink = $derived(planId ? undefined : link);

	$effect(() => {
		if (!classLink) void roster.restore();
	});
	$effect(() => {
		if (roster.reports.length > 0) askToPersist();
	});
</script>

{#if texts && !isSecret}
	{#if helpId !== undefined}
		{const request = $derived(OPEN_REQUEST.current)}
		{#if request}<request.default id={helpId} />{/if}
	{:else if classLink}<Join link={classLink} />{:else if roster.isRestored}<ClassPage {planId} />{/if}
{/if}
