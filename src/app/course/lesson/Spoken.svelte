<!-- @component The lesson's live region. It tells of goals and faults, and of whatever else the voice is given. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { checksOf } from '../../../core/lesson/lesson-types.ts';
	import { isRepair } from '../../../core/view/text/faults.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../page/state/app-state.svelte.ts';
	import { reasonFor } from './reason.ts';
	import { todoText } from './todo-text.ts';
	import { wordsOf, type Voice } from './voice.svelte.ts';

	let { session, voice }: { session: Session; voice: Voice } = $props();
	const { settings, lessonNav } = useApp();
	const { guide } = lessonNav;
	let t = $derived(settings.t);
	let checks = $derived(checksOf(guide.step));

	/** Milliseconds for which a reason has to stay the same before it's worth saying. */
	const STEADY_MS = 1500;

	let here = $derived(`${lessonNav.lesson?.id}/${lessonNav.lesson?.language}/${guide.step.id}`);
	let isReady = $derived(session.phase === 'live' && guide.state?.visited === true && !lessonNav.isSkipping);
	$effect.pre(() => {
		void here;
		voice.forget();
		if (!isReady) return;
		const timer = setTimeout(() => (voice.isListening = true), 100);
		return () => clearTimeout(timer);
	});

	/** Says each line when it's new in the list. */
	function sayNew(lines: () => Record<string, string>): void {
		let before: Record<string, string> = {};
		$effect(() => {
			const now = lines();
			for (const [key, line] of Object.entries(now)) if (!(key in before)) voice.say(line);
			before = now;
		});
	}

	sayNew(() => Object.fromEntries(guide.faults.map(({ seq, text }) => [seq, t.command.caused(isRepair(text), text)])));
	sayNew(() => {
		const reached = checks.flatMap(({ goal }, i) =>
			guide.state?.checks[i]?.passed && !guide.undone.includes(i) ? [[i, t.live.goal(wordsOf(goal))] as const] : []
		);
		const isLast = lessonNav.step === (lessonNav.lesson?.steps.length ?? 0) - 1;
		const isOver = guide.isOver && (checks.length > 0 || isLast);
		return { ...Object.fromEntries(reached), ...(isOver && { over: isLast ? t.goals.lessonDone : t.goals.stepDone }) };
	});

	/** Only about the first goal that's open. */
	let missing = $derived.by(() => {
		const open = guide.goals.find((i) => !guide.state?.checks[i]?.passed || guide.undone.includes(i));
		if (open === undefined)
			return guide.todo?.kind === 'run' ? todoText(guide.todo, t.goals, guide.askedFor).replaceAll('`', '') : '';
		const reason =
			guide.isTried && !session.facts.pastView ? reasonFor(session, lessonNav.lesson!, lessonNav.step, open) : '';
		return reason && `${t.goals.notYet} ${wordsOf(reason)}`;
	});
	let lastMissing = '';
	$effect(() => {
		const text = missing;
		const key = `${untrack(() => here)} ${text}`;
		if (text === '' || key === lastMissing) return;
		const timer = setTimeout(() => {
			lastMissing = key;
			voice.say(text);
		}, STEADY_MS);
		return () => clearTimeout(timer);
	});

	/** On a small screen, the lesson is hidden while the terminal is in use. */
	function staysAudible(region: HTMLElement): () => void {
		document.body.append(region);
		return () => region.remove();
	}
</script>

<div hidden>
	<div id="lesson-news" class="visually-hidden" aria-live="polite" {@attach staysAudible}>
		{#each voice.lines as line (line)}<p>{line.text}</p>{/each}
	</div>
</div>

<style>
	#lesson-news {
		position: fixed;
		top: 0;
	}
</style>
