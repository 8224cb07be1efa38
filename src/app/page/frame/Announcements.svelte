<!-- @component Live regions that tell screen readers about commands, the cluster and the lesson. -->
<script lang="ts">
	import { isRepair } from '../../../core/view/text/faults.ts';
	import { ResultReader } from '../../simulation/session/result-reader.ts';
	import { altShortcut } from '../../ui/dom/keyboard.ts';
	import { REGIONS, speech } from '../../ui/dom/speech.svelte.ts';
	import { isEmbedded } from '../../routing/address.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { OUTPUT_DIALOG } from './lazy.ts';

	const app = useApp();
	let t = $derived(app.settings.t);
	let session = $derived(app.session);

	/** Undefined while the present isn't the learner's doing, so that only their own loss of a leader is announced. */
	let isLeaderless = $derived.by(() => {
		if (session?.phase !== 'live' || session.playback.status.replaying || app.lessonNav.isSkipping) return undefined;
		const { hadLeader, currentTerm } = session.facts.present.timeline;
		return session.facts.isCopy ? undefined : hadLeader && !currentTerm;
	});
	let wasLeaderless: boolean | undefined;
	$effect(() => {
		// Orca doesn't read a change of an alert's text, so this goes with the other announcements.
		if (isLeaderless && wasLeaderless === false) speech.react(t.live.noLeader);
		wasLeaderless = isLeaderless;
	});

	/** The announcement of the latest fault in a sandbox. Lessons announce their faults themselves. */
	let fault = $derived.by(() => {
		if (app.router.route.page !== 'sandbox' || session?.phase !== 'live') return '';
		const last = session.facts.present.timeline.moments.findLast(({ kind }) => kind === 'fault');
		return last && last.t >= session.arrival ? t.command.caused(isRepair(last.text), last.text) : '';
	});

	/** Pauses shorter than this aren't announced, because Undo and tests pause the simulation briefly. */
	const PAUSE_MS = 500;
	let isInView = $derived(session?.phase === 'live' && ['lesson', 'sandbox'].includes(app.router.route.page));
	// An embed also stops whenever it's scrolled out of view.
	let isPaused = $derived(!(isEmbedded ? session?.playback.shouldResume : session?.playback.isRunning));
	let time = $state<'paused' | 'resumed'>();
	$effect(() => {
		const next = isInView ? (isPaused ? 'paused' : 'resumed') : undefined;
		const timer = setTimeout(() => (time = next === 'resumed' && !time ? undefined : next), PAUSE_MS);
		return () => clearTimeout(timer);
	});

	$effect(() => {
		if (!session) return;
		const reader = new ResultReader(session, app.settings, speech, () => app.lessonNav.isSkipping);
		return () => reader.stop();
	});

	let isOutputOpen = $state(false);
	/** Handles Alt+R while capturing, so that it also works in a terminal. */
	function openOutput(event: KeyboardEvent): void {
		if (!session || altShortcut(event) !== 'R' || document.querySelector('dialog[open]')) return;
		event.preventDefault();
		event.stopPropagation();
		isOutputOpen = true;
	}
</script>

<svelte:window onkeydowncapture={openOutput} />

{#if session}
	<!-- This button is for screen readers on touch screens. Keyboards have the shortcut. -->
	<button class="visually-hidden" tabindex="-1" aria-keyshortcuts="Alt+R" onclick={() => (isOutputOpen = true)}>
		{t.live.output}
	</button>
	{#if isOutputOpen && OUTPUT_DIALOG.current}
		<OUTPUT_DIALOG.current.default {session} onclose={() => (isOutputOpen = false)} />
	{/if}
{/if}
<p class="visually-hidden" aria-live="polite" id="time-status">{time && t.live[time]}</p>
<p hidden id="leave-terminal">{t.live.leave}</p>
<p class="visually-hidden" aria-live="polite">{fault}</p>
<div class="visually-hidden" id="spoken">
	{#each { length: REGIONS }, i (i)}
		<div aria-live="polite">
			{#each speech.paragraphs.filter(({ region }) => region === i) as paragraph (paragraph)}<p>
					{paragraph.text}
				</p>{/each}
		</div>
	{/each}
</div>

<style>
	.visually-hidden {
		position: fixed;
		top: 0;
	}
</style>
