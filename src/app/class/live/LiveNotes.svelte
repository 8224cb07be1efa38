<!-- @component Connects the page to its live class, and shows the class's notices below the top bar. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { COURSE_TITLES, headOf } from '../../catalog/site-index.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { readPlan } from '../../../classroom/class-plan.ts';
	import { FREE_PLAY } from '../../../classroom/live-protocol.ts';
	import { currentLearner } from '../../storage/progress/learner.ts';
	import type { Route } from '../../routing/route.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { storage } from '../../storage/storage.ts';
	import { classTextsFor } from '../texts.ts';
	import AskForHelp from '../help/AskForHelp.svelte';
	import CopyNote from '../help/CopyNote.svelte';
	import { downloadProgress } from '../learner/save-progress.ts';
	import { LiveLearner } from './live-learner.svelte.ts';
	import { preload } from './preload.ts';
	import { room } from './room-activity.svelte.ts';
	import Vote from './Vote.svelte';
	import { teaching } from './live-teacher.svelte.ts';

	const app = useApp();
	const { settings, router, course, lessonNav } = app;
	const liveLearner = new LiveLearner(app);
	const { homework } = liveLearner;
	let t = $derived(classTextsFor(settings.language)?.live);
	let page = $derived(router.route.page);
	let plan = $derived(liveLearner.news?.plan);
	let name = $derived(readPlan(plan ?? '')?.name ?? '');
	/** True if this page acts as a learner. A teacher can also join as a learner, to see the learners' view. */
	let isLearner = $derived(liveLearner.key !== '' || teaching.secret === '');
	/** The learner's key, or '' until they've confirmed who they are, so that nothing is sent in another's name. */
	let activeKey = $derived(app.visit.isConfirmed ? liveLearner.key : '');
	let offered = $derived.by(() => {
		const { offer } = liveLearner;
		const entry = COURSE_TITLES.current?.course.find(({ id }) => id === offer?.lesson);
		if (!offer || !entry) return undefined;
		const { title, steps } = headOf(entry, settings.lessonLanguage);
		return { ...offer, title, stepTitle: steps.find(({ id }) => id === offer.step)?.title ?? title };
	});
	/** The room's activity, once the learner has opened or dismissed it. */
	let closedActivity = $state<string>();
	let activityTitle = $derived.by(() => {
		const entry = course.entries.find(({ id }) => id === room.activity);
		return entry && headOf(entry, settings.lessonLanguage).title;
	});

	function openActivity(): void {
		if (room.activity === FREE_PLAY) app.go({ page: 'start' });
		else app.lessons.resume(room.activity!);
	}

	function replace(route: Route): void {
		router.write(route, 'replace');
		void router.follow(route);
	}

	// Remove the teacher's secret from the address bar, which may be visible on a projector.
	$effect(() => {
		const secret = router.route.page === 'class' && /^teacher=([\w-]*)/.exec(router.route.link ?? '');
		if (!secret) return;
		teaching.secret = secret[1]!;
		untrack(() => replace({ page: 'class' }));
	});

	$effect(() => {
		const key = activeKey;
		return isLearner ? untrack(() => liveLearner.connect(key)) : undefined;
	});

	// Redirect new learners from the home page to the join page, but only once.
	let hasCheckedJoin = false;
	$effect(() => {
		const link = plan;
		if (hasCheckedJoin || !link) return;
		hasCheckedJoin = true;
		if (page === 'home' && !liveLearner.key) untrack(() => replace({ page: 'class', link }));
	});

	$effect(() => {
		const { offer, step } = liveLearner;
		if (offer && offer.lesson === step?.lesson && offer.step === step.step) liveLearner.closeOffer();
	});

	$effect(() => {
		room.activity = activeKey ? liveLearner.news?.activity : undefined;
	});

	$effect(() => {
		const own = page === 'start' || page === 'sandbox' ? FREE_PLAY : liveLearner.step?.lesson;
		if (!room.activity || room.activity === own) closedActivity = room.activity;
	});

	// A lesson that has become homework keeps running while the learner is in it.
	$effect(() => {
		if (page !== 'lesson') untrack(() => activeKey && homework.isLessonStale && homework.closeLesson());
		void course.assignment;
	});

	function openHomework(): void {
		homework.news = undefined;
		if (homework.isLessonStale) app.lessons.switchTo('');
		else app.go({ page: 'home' });
	}

	if (!isSecureContext) void preload();
</script>

<!-- Reload the learner when another tab changes it, so that leaving the class applies to all tabs. -->
<svelte:window
	onstorage={({ key }) => {
		if (storage.keyOf(key ?? '') === 'learner') course.learner = currentLearner();
	}}
/>

{#snippet dismiss(onclick: () => void)}
	<button class="icon-button" aria-label={settings.t.recording.dismiss} {onclick}>
		<Icon name="cross" size={14} />
	</button>
{/snippet}

<div id="live" role="status">
	{#if t && lessonNav.helpRequest}
		<CopyNote id={lessonNav.helpRequest} {t} />
	{:else if t && isLearner}
		{#if activeKey}<AskForHelp learner={liveLearner} t={t.ask} />{/if}
		<!-- Hide the teacher's invitation on the join page, so that latecomers enter their name first. -->
		{#if offered && page !== 'class'}
			{const { lesson, step } = $derived(offered)}
			<div class="note current">
				<Icon name="flag" size={18} />
				<p>{t.offer(offered.title, offered.stepTitle)}</p>
				<button class="button small" onclick={() => app.go({ page: 'lesson', lesson, step })}>{t.go}</button>
				{@render dismiss(() => liveLearner.closeOffer())}
			</div>
		{:else if room.activity !== closedActivity && (activityTitle || room.activity === FREE_PLAY) && page !== 'class'}
			<div class="note current">
				<Icon name="flag" size={18} />
				<p>{activityTitle ? t.activity(activityTitle) : t.freePlay}</p>
				<button class="button small" onclick={openActivity}>{t.openActivity}</button>
				{@render dismiss(() => (closedActivity = room.activity))}
			</div>
		{/if}
		{#if activeKey && page !== 'class'}
			{#if liveLearner.news?.poll}<Vote learner={liveLearner} poll={liveLearner.news.poll} t={t.vote} />{/if}
			{#each homework.unsent as link (link)}
				<div class="note">
					<Icon name="save" size={18} />
					<p>{t.unsent(readPlan(link)?.title ?? name)}</p>
					<button class="button small" onclick={() => void downloadProgress(app, link)}>{t.saveFile}</button>
					{@render dismiss(() => homework.dismissUnsent(link))}
				</div>
			{/each}
			{#if homework.isLessonStale}
				<div class="note current">
					<Icon name="flag" size={18} />
					<p>{t.nowHomework}</p>
					<button class="button small" onclick={openHomework}>{t.startHomework}</button>
				</div>
			{:else if homework.news === 'changed' || (homework.news && homework.unsent.length === 0)}
				<div class="note">
					<Icon name="list" size={18} />
					<p>{t[homework.news]}</p>
					{#if course.assignment}<button class="button small" onclick={openHomework}>{t.open}</button>{/if}
					{@render dismiss(() => (homework.news = undefined))}
				</div>
			{/if}
		{/if}
		{#if liveLearner.failure}
			<div class="note">
				<Icon name="cut" size={18} />
				<p>{liveLearner.failure === 'changed' ? t.changed : t.trouble[liveLearner.failure]}</p>
			</div>
		{:else if plan && page !== 'class'}
			{#if !liveLearner.key}
				<div class="note">
					<Icon name="list" size={18} />
					<p>{t.outside(name)}</p>
					<button class="button small" onclick={() => app.go({ page: 'class', link: plan })}>{t.join}</button>
				</div>
			{:else if page === 'home' || page === 'contents' || page === 'article'}
				<div class="note">
					<Icon name="eye" size={18} />
					<p>{t.inside(name)} <a class="jump" href="#/class/learners">{t.more}</a></p>
				</div>
			{/if}
		{/if}
	{/if}
</div>

<style>
	#live {
		flex: none;
	}

	#live :global(.note) {
		flex-wrap: wrap;
		align-items: center;
		border-radius: 0;
		border-bottom: 1px solid var(--line);
	}

	#live :global(p) {
		flex: 1 1 11rem;
		overflow-wrap: anywhere;
	}
</style>
