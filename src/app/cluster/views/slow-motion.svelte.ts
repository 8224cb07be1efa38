import { untrack } from 'svelte';
import { on } from 'svelte/events';
import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import { isDrawn } from '../../../core/view/ingress/port-requests.ts';
import { upTo } from '../../../core/view/moments/request.ts';
import type { Beat, Topic } from '../../../core/view/slow-motion.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { useApp } from '../../state/app-state.svelte.ts';
import { diagramComponent } from '../diagrams/diagram.ts';
import { MotionState } from '../diagrams/frame/motion-state.svelte.ts';
import { followSubject } from './follow-subject.ts';

interface Picture {
	session: Session;
	name: DiagramName | undefined;
	element: Element | undefined;
	/** False if the picture only shows what one manager knows, or what an incident reveals. */
	isWhole: boolean;
}

const DIAGRAM_OF: Record<Topic, DiagramName> = { election: 'raft', change: 'raft', request: 'ingress' };

/**
 * Asks the worker for slow motion while somebody can watch it, and ends each beat once the picture has played it. Call it
 * during component initialisation.
 * @returns the beat that the picture is to draw
 */
export function playSlowMotion(picture: () => Picture): { readonly beat: Beat | undefined } {
	const app = useApp();
	const { settings, workspace, lessonNav } = app;
	const motion = new MotionState();
	const { session, name, element, isWhole } = $derived(picture());
	$effect(() => element && motion.observe(element));

	const isWanted = $derived(
		settings.hasSlowMotion &&
			motion.canAnimate(1) &&
			!settings.asText &&
			isWhole &&
			session.phase === 'live' &&
			!session.playback.isScripted &&
			!session.selection.still &&
			!(workspace.step() && lessonNav.guide.isAsked)
	);
	const isRaft = $derived(name === 'raft');
	$effect(() => {
		if (!isWanted) return;
		const { call } = session;
		// Elections and requests can bring their own diagrams, but a change can't.
		void call('setSlowMotion', isRaft ? ['election', 'request', 'change'] : ['election', 'request']);
	});
	$effect(() => {
		const { call } = session;
		return isWanted ? () => void call('setSlowMotion', []) : undefined;
	});

	// Every frame has a new object for the same beat.
	const id = $derived(session.playback.status.beat?.id);
	const beat = $derived(id === undefined ? undefined : untrack(() => session.playback.status.beat));
	$effect.pre(() => {
		if (beat?.topic !== 'request' || !isDrawn(beat.journey)) return;
		untrack(() => {
			session.facts.addPending(upTo(Infinity, beat.journey));
			followSubject(app, [beat.journey]);
		});
	});
	$effect(() => {
		if (!beat) return;
		const { call, playback } = session;
		const isShown = name === DIAGRAM_OF[beat.topic] && (beat.topic !== 'request' || isDrawn(beat.journey));
		if (!isShown) return void call('endBeat', beat.id, 'dropped');
		if (!diagramComponent(name)) return;
		const timer = setTimeout(() => void call('endBeat', beat.id, 'played'), beat.ms);
		playback.shownBeat = beat;
		return () => {
			clearTimeout(timer);
			playback.shownBeat = undefined;
		};
	});

	// The listeners only watch, so the key or the click still does what it always does.
	for (const type of ['keydown', 'pointerdown'])
		$effect(() =>
			on(
				window,
				type,
				() => {
					session.playback.isScripted = false;
					if (beat) void session.call('endBeat', beat.id, 'skipped');
				},
				{ capture: true }
			)
		);

	return {
		get beat() {
			return beat;
		}
	};
}
