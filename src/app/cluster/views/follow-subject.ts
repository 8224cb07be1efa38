import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { subjectOf, type SubjectSituation } from './subject.ts';
import { diagramsWithNews } from './tab-news.ts';

/**
 * Tells `DiagramChoice` which diagrams `events` belong in. Does nothing unless they're happening now, in the learner's own
 * cluster, and give nothing away.
 */
export function followSubject({ session, workspace, lessonNav }: AppState, events: readonly SeenEvent[]): void {
	if (session?.phase !== 'live' || session.playback.status.replaying || session.time.isChanging) return;
	const { pastView, isCopy, present } = session.facts;
	if (pastView || isCopy || session.initial?.lesson?.incident || !lessonNav.isSimulated) return;
	if (workspace.step() && (lessonNav.isSkipping || lessonNav.guide.isAsked)) return;
	const situation: SubjectSituation = {
		main: workspace.focus,
		managers: present.cluster.managers().length,
		leaderTerms: present.timeline.leaderTerms.map(({ term }) => term)
	};
	const subject = subjectOf(events, situation);
	if (subject) workspace.diagram.follow(subject);
	for (const name of diagramsWithNews(events, situation)) workspace.diagram.markUnseen(name);
}
