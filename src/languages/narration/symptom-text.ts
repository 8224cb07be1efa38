import type { Language } from '../../core/locale/languages.ts';
import type { SeenEvent } from '../../core/view/cluster.ts';
import { summarizeRequest } from '../../core/view/requests/request-summary.ts';
import { taskName, withoutId } from '../../core/view/text/names.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';

/** Says that something has failed, without the reason. Returns undefined for an event whose sentence has none. */
export function symptomText(event: SeenEvent, language: Language): string | undefined {
	const t = CLUSTER_TEXTS[language].symptoms;
	switch (event.type) {
		case 'journey': {
			const { outcome, address, sender } = summarizeRequest(event);
			return outcome === 'failed' ? t.request(address, sender) : undefined;
		}
		case 'visit':
			return event.failure && t.visits(event.site);
		case 'scheduler.wait':
			return t.waiting(withoutId(event.task));
		case 'task.state': {
			const { task, service } = event;
			if (task.state === 'pending' && task.err !== '') return t.waiting(taskName(task, service));
			return task.state === 'failed' || task.state === 'rejected' ? t.failed(taskName(task, service)) : undefined;
		}
		default:
			return undefined;
	}
}
