import { untrack } from 'svelte';
import { lastAction } from '../../../core/view/requests/current-request.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { useApp } from '../../state/app-state.svelte.ts';
import { speech } from '../../ui/dom/speech.svelte.ts';
import { explainerFor } from './event-explainer.ts';
import { NewsSpeaker, type Milestone } from './news-speaker.ts';
import { milestoneOf } from './spoken-news.ts';

/**
 * Reads the explanation line out to screen readers. Call it during component initialisation.
 * @param line returns what the line says about the present
 */
export function announceLine(getSession: () => Session, line: () => string | Milestone): void {
	const { settings, lessonNav } = useApp();
	/** The session, unless it's showing the past or a copy, playing steps by itself, or hiding an incident's cause. */
	const live = $derived.by(() => {
		const session = getSession();
		const { phase, playback, facts, isCauseHidden } = session;
		const isPresent = phase === 'live' && !playback.status.replaying && !facts.pastView && !facts.isCopy;
		return isPresent && !isCauseHidden && !lessonNav.isSkipping ? session : undefined;
	});
	const action = $derived.by(() => {
		const { cluster } = getSession().facts.present;
		return Math.max(lastAction(cluster)?.seq ?? 0, cluster.lastFaultSeq);
	});

	$effect(() => {
		if (!live) return;
		const { facts } = live;
		const speaker = new NewsSpeaker((text) => speech.say(text), untrack(line));
		$effect(() => {
			void action;
			speaker.noteAction();
		});
		$effect(() => speaker.hold(speech.isHeld));
		$effect(() => speaker.show(line()));
		const stopWatching = facts.watch((events) => {
			for (const event of events) {
				const milestone = milestoneOf(event, facts.cluster);
				if (!milestone) continue;
				const { text } = explainerFor(facts.past).explain(event, settings.language);
				speaker.add({ ...milestone, text: text + CLUSTER_TEXTS[settings.language].stop });
			}
		});
		return () => {
			stopWatching();
			speaker.stop();
		};
	});
}
