<!-- @component Announces the lesson's goals, faults and other updates in the page's live region. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { checksOf } from '../../../core/lesson/lesson-types.ts';
	import { isRepair } from '../../../core/view/text/faults.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { speech } from '../../ui/dom/speech.svelte.ts';
	import { faultName } from './commands/fault-name.ts';
	import { messageHtml, moreHelp } from './goals/message-html.ts';
	import { textContentOf, type Announcer } from './announcer.svelte.ts';

	interface Props {
		session: Session;
		announcer: Announcer;
		/** The index of the last step that an embed shows. */
		last?: number | undefined;
	}

	let { session, announcer, last }: Props = $props();
	const { settings, lessonNav, workspace } = useApp();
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
	function announceNew(how: 'announce' | 'react', lines: () => Record<string, string>): void {
		let before: Record<string, string> = {};
		$effect(() => {
			const now = lines();
			for (const [key, line] of Object.entries(now)) if (!(key in before)) announcer[how](line);
			before = now;
		});
	}

	announceNew('announce', () =>
		Object.fromEntries(
			guide.faults.map(({ seq, text }) => [
				seq,
				t.command.caused(isRepair(text), faultName(text, lessonNav.lesson!).replaceAll('`', ''))
			])
		)
	);
	announceNew('react', () => {
		const reached = checks.flatMap(({ goal }, i) =>
			guide.state?.checks[i]?.passed && !guide.undone.includes(i)
				? [[i, t.live.goal(textContentOf(goal))] as const]
				: []
		);
		return Object.fromEntries(reached);
	});

	$effect(() => {
		const { step, nextIndex, isAtLastStep: isLast, isPractice, isSimulated } = lessonNav;
		if (!guide.canLeave) announcer.completions.clear();
		if (!isReady || !guide.isOver || (checks.length === 0 && !isLast)) return;
		if (isLast && !isPractice) return announcer.complete('step', t.goals.lessonDone);
		const hasNext = isSimulated && nextIndex !== undefined && step !== last;
		const text = hasNext ? `${t.goals.stepDone} ${t.live.next}` : t.goals.stepDone;
		// Wait for the text that the goals have revealed, so that the way on comes last.
		const timer = setTimeout(() => announcer.complete('step', text));
		return () => clearTimeout(timer);
	});

	/** The message below the goals, unless it's read out elsewhere or changes every second. */
	let missing = $derived.by(() => {
		const { message } = guide;
		if (session.facts.pastView) return '';
		const isNews = ['note', 'inVain', 'hint', 'card', 'open', 'run', 'left'].includes(message?.kind ?? '');
		const more = moreHelp(message, session, { lessonNav, workspace });
		const parts = [isNews && messageHtml(message, session, lessonNav, t.goals), more?.html, more && t.goals.moreHelp];
		return textContentOf(parts.filter(Boolean).join(t.goals.space));
	});
	let lastMissing = '';
	$effect(() => {
		const text = missing;
		const key = `${untrack(() => here)} ${text}`;
		// A reason would be out of date by the time that the running command's result has been read.
		if (text === '' || key === lastMissing || speech.isHeld) return;
		const timer = setTimeout(() => {
			lastMissing = key;
			announcer.react(text);
		}, DEBOUNCE_MS);
		return () => clearTimeout(timer);
	});
</script>
