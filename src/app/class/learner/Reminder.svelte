<!-- @component Reminds a returning learner of work that they haven't handed in. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { askToPersist } from '../../storage/persist.ts';
	import { unsentSteps } from './assignment-progress.ts';
	import { classNow } from '../live/class-clock.svelte.ts';
	import { dueText } from '../time-text.ts';
	import { classTextsFor } from '../texts.ts';

	const app = useApp();
	const { course, notices, router, settings } = app;
	let isReady = $derived(course.entries.length > 0 && classTextsFor(settings.language) !== undefined);

	function remind(): void {
		const t = classTextsFor(settings.language)!.handIn;
		const unsent = unsentSteps(app);
		if (unsent === 0) return;
		askToPersist();
		// Skip the reminder on pages that already show the assignment's status.
		if (['home', 'contents', 'article', 'class'].includes(router.route.page)) return;
		const { due } = course.assignment!;
		const run = (): void => {
			notices.note = undefined;
			app.go({ page: 'home' });
		};
		notices.note ??= {
			tone: 'plain',
			title: t.reminder,
			text: (classNow() > due ? t.wasDue : t.due)(dueText(due, settings.language)),
			isAboutStep: true,
			action: { text: t.open, run }
		};
	}

	$effect(() => {
		if (isReady) untrack(remind);
	});
</script>
