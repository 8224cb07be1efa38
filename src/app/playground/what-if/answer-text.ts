import { worded } from '../../../common/test-report.ts';
import type { Answer, Consequence } from '../../../core/sandbox/answer.ts';
import { NO_SUBJECT, type Subject } from '../../../core/view/subject.ts';
import type { WhatIfTexts } from '../../../languages/en/what-if.ts';

/** Returns plain text, with code in backticks. */
export const sentenceOf = (one: Consequence, t: WhatIfTexts): string => worded(one, t.consequences);

/** Returns what the film draws large: the services with bad news, if there are any. */
export const subjectOf = ({ consequences }: Answer): Subject => ({
	...NO_SUBJECT,
	services: [...new Set(consequences.flatMap((one) => ('service' in one ? one.service : [])))]
});
