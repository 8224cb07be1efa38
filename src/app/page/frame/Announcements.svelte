<!-- @component Live regions that announce cluster and terminal events to screen readers. -->
<script lang="ts">
	import { isRepair } from '../../../core/view/text/faults.ts';
	import { useApp } from '../state/app-state.svelte.ts';

	const app = useApp();
	let t = $derived(app.settings.t);
	let session = $derived(app.session);

	// The alert that the swarm has lost its leader. It's announced once, not on every frame.
	let alarm = $state('');
	$effect(() => {
		const timeline = session?.facts.timeline;
		alarm = timeline?.hadLeader && !timeline.currentTerm ? t.live.noLeader : '';
	});

	/** The announcement of the latest fault in a sandbox. Lessons announce their faults themselves. */
	let fault = $derived.by(() => {
		if (app.router.route.page !== 'sandbox' || session?.phase !== 'live') return '';
		const last = session.facts.present.timeline.moments.findLast(({ kind }) => kind === 'fault');
		return last ? t.command.caused(isRepair(last.text), last.text) : '';
	});

	/** Pauses shorter than this aren't announced, because Undo and tests pause the simulation briefly. */
	const PAUSE_MS = 500;
	let isInView = $derived(session?.phase === 'live' && ['lesson', 'sandbox'].includes(app.router.route.page));
	let isPaused = $derived(!session?.playback.isRunning);
	let time = $state<'paused' | 'resumed'>();
	$effect(() => {
		const next = isInView ? (isPaused ? 'paused' : 'resumed') : undefined;
		const timer = setTimeout(() => (time = next === 'resumed' && !time ? undefined : next), PAUSE_MS);
		return () => clearTimeout(timer);
	});

	let ended = $state('');
	$effect(() => {
		const last = session?.facts.cluster.commands.findLast((command) => command.code !== undefined);
		if (last?.code) ended = t.live.ended(last.machine, last.code);
		else if (last) ended = '';
	});
</script>

<p class="visually-hidden" role="status">{ended}</p>
<p class="visually-hidden" aria-live="polite" id="time-status">{time && t.live[time]}</p>
<p hidden id="leave-terminal">{t.terminal.leave}</p>
<p class="visually-hidden" aria-live="polite">{fault}</p>
<div class="visually-hidden" aria-live="polite" id="spoken">
	{#if session?.terminals.spoken.text}
		{#key session.terminals.spoken}
			{#each session.terminals.spoken.text.split('\n') as line, i (i)}<p>{line}</p>{/each}
			{#if session.terminals.spoken.more > 0}<p>{t.terminal.more(session.terminals.spoken.more)}</p>{/if}
		{/key}
	{/if}
</div>
<p class="visually-hidden" role="alert">{alarm}</p>
