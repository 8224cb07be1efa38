<!-- @component The lesson's ARIA live region. It announces goals, faults and other updates to screen readers. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { checksOf } from '../../../core/lesson/lesson-types.ts';
	import { isRepair } from '../../../core/view/text/faults.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../page/state/app-state.svelte.ts';
	import { noteFor } from './goals/reason.ts';
	import { todoText } from './goals/todo-text.ts';
	import { textContentOf, type Announcer } from './announcer.svelte.ts';

	let { session, announcer }: { session: Session; announcer: Announcer } = $props();
	const { settings, lessonNav } = useApp();
	const { guide } = lessonNav;
	let t = $derived(settings.t);
	let checks = $derived(checksOf(guide.step));

	/** Debounce delay before announcing why a goal hasn't been reached. */
	const DEBOUNCE_MS = 1500;

	let here = $derived(`${lessonNav.lesson?.id}/${lessonNav.lesson?.language}/${guide.step.id}`);
	let isReady = $derived(session.phase === 'live' && guide.state?.visited === true && !lessonNav.isSkipping);
	$effect.pre(() => {
		void here;
		announcer.reset();
		if (!isReady) return;
		const timer = setTimeout(() => (announcer.isEnabled = true), 100);
		return () => clearTimeout(timer);
	});

	/** Announces each entry of `lines` when its key first appears. */
	function announceNew(lines: () => Record<string, string>): void {
		let before: Record<string, string> = {};
		$effect(() => {
			const now = lines();
			for (const [key, line] of Object.entries(now)) if (!(key in before)) announcer.announce(line);
			before = now;
		});
	}

	announceNew(() =>
		Object.fromEntries(guide.faults.map(({ seq, text }) => [seq, t.command.caused(isRepair(text), text)]))
	);
	announceNew(() => {
		const reached = checks.flatMap(({ goal }, i) =>
			guide.state?.checks[i]?.passed && !guide.undone.includes(i)
				? [[i, t.live.goal(textContentOf(goal))] as const]
				: []
		);
		const isLast = lessonNav.step === (lessonNav.lesson?.steps.length ?? 0) - 1;
		const isOver = guide.isOver && (checks.length > 0 || isLast);
		return {
			...Object.fromEntries(reached),
			...(isOver && { over: isLast && !lessonNav.isPractice ? t.goals.lessonDone : t.goals.stepDone })
		};
	});

	/** The announcement for what's still missing. It only covers the first unreached goal. */
	let missing = $derived.by(() => {
		if (lessonNav.watch) return '';
		const open = guide.goals.find((i) => !guide.state?.checks[i]?.passed || guide.undone.includes(i));
		if (open === undefined)
			return guide.todo && 'action' in guide.todo
				? todoText(guide.todo, t.goals, guide.askedFor).replaceAll('`', '')
				: '';
		const reason = guide.isTried && !session.facts.pastView ? noteFor(session, lessonNav, open, t.goals.inVain) : '';
		return reason && `${t.goals.notYet} ${textContentOf(reason)}`;
	});
	let lastMissing = '';
	$effect(() => {
		const text = missing;
		const key = `${untrack(() => here)} ${text}`;
		if (text === '' || key === lastMissing) return;
		const timer = setTimeout(() => {
			lastMissing = key;
			announcer.announce(text);
		}, DEBOUNCE_MS);
		return () => clearTimeout(timer);
	});

	/** Moves the live region to `body`, so that it still works when a small screen hides the lesson pane. */
	function moveToBody(region: HTMLElement): () => void {
		document.body.append(region);
		return () => region.remove();
	}
</script>

<div hidden>
	<div id="lesson-news" class="visually-hidden" aria-live="polite" {@attach moveToBody}>
		{#each announcer.lines as line (line)}<p>{line.text}</p>{/each}
	</div>
</div>

<style>
	#lesson-news {
		position: fixed;
		top: 0;
	}
</style>
