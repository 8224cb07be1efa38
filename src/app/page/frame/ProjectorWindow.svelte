<!-- @component The root of the projector's window. It lends the app's panes to the class's slides. -->
<script lang="ts">
	import { HELP_PREFIX } from '../../class/help/help-route.ts';
	import { liveClass } from '../../class/live/lazy.ts';
	import Projector from '../../class/projector/Projector.svelte';
	import { viewsFor } from '../../cluster/views/lazy.ts';
	import Lesson from '../../course/lesson/Lesson.svelte';
	import WithSession from '../../simulation/session/WithSession.svelte';
	import { provideApp, type AppState } from '../../state/app-state.svelte.ts';
	import Announcements from './Announcements.svelte';
	import { followLearner } from './layouts/follow-learner.svelte.ts';
	import ProjectorLayout from './layouts/ProjectorLayout.svelte';
	import { CLASS_PAGES } from './lazy.ts';
	import { shortcuts } from './shortcuts.ts';
	import Stopped from './Stopped.svelte';

	let { app }: { app: AppState } = $props();
	// svelte-ignore state_referenced_locally
	provideApp(app);
	// svelte-ignore state_referenced_locally
	followLearner(app);
	// Typing only reaches a terminal that has the focus, because a clicker's other buttons send "b" or ".".
	// svelte-ignore state_referenced_locally
	const onkeydown = shortcuts(app, () => false, false);
	let { route } = $derived(app.router);
	let hasLesson = $derived(route.page === 'lesson' && app.lessonNav.lesson !== undefined);
	let views = $derived(viewsFor(app.session, app.settings.language));
</script>

<svelte:window {onkeydown} />

<Projector>
	<Stopped {app} />
	<!-- All other class pages can have names on them. -->
	{#if liveClass && route.page === 'class' && route.link?.startsWith(HELP_PREFIX)}
		{const pages = $derived(CLASS_PAGES.current)}
		{#if pages}<pages.default link={route.link} />{/if}
	{/if}
	<WithSession session={app.session}>
		{#snippet children(session)}
			{#snippet lesson()}<Lesson {session} />{/snippet}
			<ProjectorLayout {session} lesson={hasLesson ? lesson : undefined} {views} />
		{/snippet}
	</WithSession>
</Projector>
<Announcements />
