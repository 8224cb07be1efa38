import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { subjectOf } from './subject.ts';

/**
 * Tells `DiagramChoice` which diagram `events` belong in. Does nothing unless they're happening now, in the learner's own
 * cluster, and give nothing away.
 */
export function followSubject({ session, workspace, lessonNav }: AppState, events: readonly SeenEvent[]): void {
	if (session?.phase !== 'live' || session.playback.status.replaying || session.time.isChanging) return;
	const { pastView, isCopy, present } = session.facts;
	if (pastView || isCopy || session.initial?.lesson?.incident || !lessonNav.isSimulated) return;
	if (workspace.step() && (lessonNav.isSkipping || lessonNav.guide.isAsked)) return;
	const subject = subjectOf(events, {
		main: workspace.focus,
		managers: present.cluster.managers().length,
		leaderTerms: present.timeline.leaderTerms.map(({ term }) => term)
	});
	if (subject) workspace.diagram.follow(subject);
}
