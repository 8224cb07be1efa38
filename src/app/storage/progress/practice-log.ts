import { saveValue, loadValue } from '../storage.ts';

/** The data that determines when a lesson is offered for practice. It isn't exported in progress files. */
export interface PracticeLog {
	/** IDs of the steps in which the learner has opened a hint. */
	hinted?: string[];
	/** When the last round of practice ended, in milliseconds since 1970. */
	at?: number;
	/** How many rounds the learner has passed since they last needed help. */
	rounds?: number;
}

function isLog(value: unknown): value is PracticeLog {
	if (typeof value !== 'object' || value === null) return false;
	const { hinted = [], at = 0, rounds = 0 } = value as Record<string, unknown>;
	return Array.isArray(hinted) && Number.isFinite(at) && Number.isInteger(rounds);
}

export const readPractice = (lesson: string): PracticeLog => loadValue(`practice.${lesson}`, isLog) ?? {};

export const writePractice = (lesson: string, log: PracticeLog): void => saveValue(`practice.${lesson}`, log);

export function recordHint(lesson: string, step: string): void {
	const { hinted = [], ...rest } = readPractice(lesson);
	if (!hinted.includes(step)) writePractice(lesson, { ...rest, hinted: [...hinted, step] });
}

export function afterRound(log: PracticeLog, wasHelped: boolean, at: number): PracticeLog {
	return { ...log, at, rounds: wasHelped ? 0 : (log.rounds ?? 0) + 1 };
}

/** Returns the number of days since 1970, in the learner's time zone. */
export function dayOf(time: number): number {
	return Math.floor((time - new Date(time).getTimezoneOffset() * 60_000) / 86_400_000);
}
