import { escapeText } from '../core/formats/html.ts';
import type { Loss } from '../core/lesson/incident/keep.ts';
import type { FixReport } from '../core/lesson/incident/test-fix.ts';
import { checksOf, type Step } from '../core/lesson/lesson-types.ts';

interface LossTexts {
	lost: Record<Loss['how'], (name: string, replicas: number) => string>;
	whilePaused: (text: string) => string;
	afterTest: (text: string) => string;
}

/** Returns HTML that explains why the learner's fix for an incident failed. */
export function whyFixFailed({ passed, reason, say, loss }: FixReport, step: Step, texts: LossTexts): string {
	const check = checksOf(step)[passed];
	if (!loss) return check?.else[reason]?.say ?? say;
	const lost = texts.lost[loss.how](`<code>${escapeText(loss.name)}</code>`, loss.replicas ?? 1);
	const text = loss.isPaused ? texts.whilePaused(lost) : lost;
	return check?.keep ? text : texts.afterTest(text);
}
