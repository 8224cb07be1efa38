/** Questions that have other choices since version 2, so that an old answer would be one that the learner didn't give. */
const ASKED_ANEW = new Set([
	'access-mesh/cost',
	'deep-dive-backup/end',
	'deep-dive-lock/lock',
	'deep-dive-lock/restart'
]);

/**
 * The answers of a lesson as the storage and progress files kept them in version 1: by the number of their block (`join/0`) or
 * as today (`join/predict`). No lesson had two predictions in a step when it did the former.
 */
export function answersOfVersion1(lesson: string, answers: object): Record<string, unknown> {
	return Object.fromEntries(
		Object.entries(answers)
			.filter(([name]) => !ASKED_ANEW.has(`${lesson}/${name.replace(/\/.*/, '')}`))
			.map(([name, answer]: [string, unknown]) => [name.replace(/\/\d+$/, '/predict'), answer])
	);
}
