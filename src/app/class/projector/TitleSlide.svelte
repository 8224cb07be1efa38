<!-- @component The first slide of a part: the join code, an activity's title, or the homework. -->
<script lang="ts">
	import { inLanguage } from '../../../core/locale/languages.ts';
	import { assignmentOf, writePlan } from '../../../classroom/class-plan.ts';
	import { isLocalAddress, linkForHome } from '../../../classroom/homework-link.ts';
	import { FREE_PLAY } from '../../../classroom/live-protocol.ts';
	import { lessons } from '../../catalog/site-index.ts';
	import { writeRoute } from '../../routing/route.ts';
	import { siteAddress } from '../../routing/site-address.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import Coded from '../../ui/widgets/Coded.svelte';
	import { liveClass } from '../live/lazy.ts';
	import { dueText } from '../time-text.ts';
	import Card from './Card.svelte';
	import LargeLink from './LargeLink.svelte';
	import type { Part } from './parts.ts';
	import { useProjection } from './projection.svelte.ts';
	import { workingMinutes } from './slides.ts';

	let { part }: { part: Part } = $props();
	const settings = useSettings();
	const projection = useProjection();
	let { t } = $derived(projection);
	let { plan, learners } = $derived(projection.feed);
	const { show, feed } = projection;
	let { lesson } = $derived(show);
	let hasFilm = $derived(show.slides.some(({ kind }) => kind === 'watch'));
	let assignment = $derived(assignmentOf(plan));
	let classLink = $derived(siteAddress() + (plan ? writeRoute({ page: 'class', link: writePlan(plan) }) : ''));
	/** A live class takes everybody from its start page to the form for joining. */
	let joinLink = $derived(liveClass ? siteAddress() : classLink);
	let minutes = $derived(part.kind === 'activity' && part.minutes ? workingMinutes(part.minutes, show.slides) : 0);

	$effect(() => {
		if (part.kind === 'activity') feed.activity = part.sandbox ? FREE_PLAY : part.lesson;
		return () => (feed.activity = undefined);
	});

	const titleOf = (id: string): string =>
		inLanguage(lessons.find((one) => one.id === id)?.title ?? { en: id }, settings.lessonLanguage);
</script>

<Card topic={minutes > 0 ? settings.t.top.minutes(minutes) : ''}>
	{#if part.kind === 'activity'}
		<h1>{part.title}</h1>
		{#if lesson}
			<p><Coded text={lesson.summary} /></p>
			<p class="aside">{part.isAssigned ? t.assigned : (lesson.incident ?? lesson.project) ? t.solve : t.open}</p>
			{#if hasFilm}
				<p><button class="button" onclick={() => show.goTo(part.id, 'watch')}><Icon name="play" />{t.film}</button></p>
			{/if}
		{:else if part.sandbox}
			<p><Coded text={part.sandbox} /></p>
		{:else if part.lesson}
			<p role="alert">{t.notLoaded}</p>
		{/if}
	{:else if part.kind === 'join'}
		<LargeLink link={joinLink}>
			<h1>{plan?.name ?? t.parts.join}</h1>
			<p>{t.scan}</p>
			{#if learners}<p class="aside" role="status">{t.joined(learners.length)}</p>{/if}
		</LargeLink>
	{:else if plan && assignment}
		{const home = $derived(linkForHome(plan))}
		<LargeLink link={home ?? classLink}>
			<h1>{assignment.title || t.parts.homework}</h1>
			<p>
				{t.due(dueText(assignment.due, settings.language))}
			</p>
			<p class="aside">{assignment.lessons.map(titleOf).join(' · ')}</p>
			{#if !home && (liveClass || isLocalAddress(classLink))}<p class="aside">{t.onlyHere}</p>{/if}
		</LargeLink>
	{:else}
		<h1>{t.end}</h1>
	{/if}
</Card>

<style>
	.aside {
		color: var(--ink-2);
		font-size: max(1rem, 0.8em);
	}
</style>
