import { escapeText } from '../core/formats/html.ts';
import type { FixReport } from '../core/lesson/incident/test-fix.ts';
import { checksOf, type Step } from '../core/lesson/lesson-types.ts';
import type { IncidentWords } from '../languages/en/incident.ts';

/** HTML: why an incident's fix has failed, in the language of the step and the words. */
export function whyFixFailed({ passed, reason, say, loss }: FixReport, step: Step, words: IncidentWords): string {
	const check = checksOf(step)[passed];
	if (!loss) return check?.else[reason]?.say ?? say;
	const text = words.lost[loss.how](`<code>${escapeText(loss.name)}</code>`, loss.replicas ?? 1);
	return check?.keep ? text : words.afterTest(text);
}
