/**
 * Questions whose choices changed in format version 2. Older answers are dropped, because their indexes now mean
 * different choices.
 */
const CHANGED_QUESTIONS = new Set([
	'access-mesh/cost',
	'deep-dive-backup/end',
	'deep-dive-lock/lock',
	'deep-dive-lock/restart'
]);

/**
 * Migrates a lesson's answers from format version 1, renaming keys such as `join/0` to `join/predict`. Keys can't
 * collide, because no step had two predictions then.
 */
export function answersOfVersion1(lesson: string, answers: object): Record<string, unknown> {
	return Object.fromEntries(
		Object.entries(answers)
			.filter(([name]) => !CHANGED_QUESTIONS.has(`${lesson}/${name.replace(/\/.*/, '')}`))
			.map(([name, answer]: [string, unknown]) => [name.replace(/\/\d+$/, '/predict'), answer])
	);
}
