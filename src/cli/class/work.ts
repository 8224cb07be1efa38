import type { OpenGoal, Poll, Step, Work } from '../../classroom/live-protocol.ts';
import { isVotes } from '../../classroom/votes.ts';
import { isProgress, type Progress } from '../../classroom/progress/progress.ts';

export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
	typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};

export function parseFields(line: string): Readonly<Record<string, unknown>> {
	try {
		return fieldsOf(JSON.parse(line));
	} catch {
		return {};
	}
}

const isText = (value: unknown, maxLength: number): value is string =>
	typeof value === 'string' && value.length <= maxLength;

const isOpenGoal = (value: unknown): value is OpenGoal =>
	value === 'question' || value === 'untested' || (Number.isInteger(value) && (value as number) >= 0);

export function parseStep(value: unknown): Step | undefined {
	const { lesson, step } = fieldsOf(value);
	return isText(lesson, 200) && isText(step, 200) ? { lesson, step } : undefined;
}

export function parsePoll(value: unknown): Poll | undefined {
	const { question, round, run } = fieldsOf(value);
	const step = parseStep(value);
	return step && isText(question, 200) && (round === 1 || round === 2)
		? { ...step, question, round, ...(typeof run === 'number' && { run }) }
		: undefined;
}

/** Validates a learner's work. Returns a copy with only the known fields, or undefined if it's invalid. */
export function parseWork(value: unknown): Work | undefined {
	const { id, name, number, at, goal, lessons, votes, unsent } = fieldsOf(value);
	if (!isText(id, 60) || !isText(name, 60) || name.trim() === '' || fieldsOf(lessons) !== lessons) return undefined;
	const all = Object.entries(fieldsOf(lessons));
	if (!all.every((entry): entry is [string, Progress] => isProgress(entry[1]))) return undefined;
	return {
		id,
		name,
		...(isText(number, 60) && number.trim() && { number: number.trim() }),
		at: parseStep(at) ?? null,
		...(isOpenGoal(goal) && { goal }),
		lessons: Object.fromEntries(all.map(([lesson, progress]) => [lesson, copyOf(progress)])),
		...(isVotes(votes) && { votes }),
		...(isText(unsent, 500) && { unsent })
	};
}

function copyOf({ step, done, assisted, skipped, answers, first, reached, tries, from }: Progress): Progress {
	return {
		step,
		done,
		assisted,
		answers: Object.fromEntries(Object.entries(answers).map(([key, { choice, sure }]) => [key, { choice, sure }])),
		...(skipped && { skipped }),
		...(first && { first }),
		...(reached && { reached }),
		...(tries && { tries }),
		...(from && { from })
	};
}
