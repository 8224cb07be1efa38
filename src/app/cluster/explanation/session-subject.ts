import { awaitsAttempt, stepSubject, symptomSubject } from '../../../core/lesson/run/step-picture.ts';
import { NO_SUBJECT, subjectIn, type Subject } from '../../../core/view/subject.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import { veiledView } from '../../../core/view/perspectives/veiled-view.ts';

/** Returns the displayed cluster, without the worst news while that would answer a question, a puzzle or an incident. */
export const clusterToTell = (session: Session, isAsked: boolean): ClusterView =>
	veiledView(session.facts.cluster, isAsked || session.isCauseHidden || isDiagnosisWithheld(session));

/**
 * Returns what a session's picture is about at the displayed time.
 * @param isAsked true while a lesson's question is open
 */
export function subjectOfSession(session: Session, isAsked = false): Subject {
	const { facts, initial, isCauseHidden, selection } = session;
	const { lessonState } = facts;
	const cluster = clusterToTell(session, isAsked);
	const index = cluster.step.number - 1;
	const step = initial?.lesson?.steps[index];
	const ofStep = step ? stepSubject(step, lessonState?.steps[index]) : NO_SUBJECT;
	return subjectIn(cluster, isCauseHidden ? symptomSubject(cluster) : ofStep, selection.service);
}

/** Returns true while the picture mustn't say why something fails, because finding that out is the learner's puzzle. */
export function isDiagnosisWithheld({ facts, initial, notes }: Session): boolean {
	const index = facts.cluster.step.number - 1;
	const step = initial?.lesson?.incident ? undefined : initial?.lesson?.steps[index];
	// Opening a hint is a request for help.
	return !!step && !notes.hints[step.id] && awaitsAttempt(step, facts.lessonState?.steps[index], facts.cluster);
}
