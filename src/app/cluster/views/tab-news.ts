import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import { isElection, isMeshRequest, type SubjectSituation } from './subject.ts';

/** Returns the diagrams, out of Replicas, Raft and Ingress, in which a batch of events is worth a look. */
export function diagramsWithNews(events: readonly SeenEvent[], situation: SubjectSituation): DiagramName[] {
	const names = new Set<DiagramName>();
	for (const event of events) {
		if (event.isHistory) continue;
		if (changesTasks(event)) names.add('replicas');
		else if (isElection(event, situation)) names.add('raft');
		else if (isMeshRequest(event) || (event.type === 'visit' && event.isNews && event.failure)) names.add('ingress');
	}
	return [...names];
}

/** Returns true if a service's task starts or ends, or a node is given up. */
function changesTasks(event: SeenEvent): boolean {
	if (event.type === 'node.state') return event.node.state === 'down' && event.was !== 'down';
	if (event.type !== 'task.state' || event.service === '') return false;
	return ['running', 'shutdown', 'failed', 'rejected'].includes(event.task.state);
}
