import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { AppState } from '../../page/state/app-state.svelte.ts';
import { subjectOf } from './subject.ts';

/**
 * Brings the diagram that `events` are about to the front. Does nothing unless they're happening now, in the learner's
 * own cluster, and give nothing away.
 */
export function followSubject({ session, workspace, lessonNav }: AppState, events: readonly SeenEvent[]): void {
	if (session?.phase !== 'live' || session.playback.status.replaying || session.time.isChanging) return;
	const { pastView, isCopy, present } = session.facts;
	if (pastView || isCopy || session.initial?.lesson?.incident || !lessonNav.isSimulated) return;
	if (workspace.step() && (lessonNav.isSkipping || lessonNav.guide.isAsked)) return;
	// Images are only drawn in the large Replicas diagram, so a step that asks for them keeps it.
	if (workspace.focus === 'replicas' && workspace.step()?.show.includes('images')) return;
	const subject = subjectOf(events, {
		main: workspace.focus,
		managers: present.cluster.managers().length,
		leaderTerms: present.timeline.leaderTerms.map(({ term }) => term)
	});
	if (subject === 'back') workspace.sendBack();
	else if (subject) workspace.bring(subject);
}
