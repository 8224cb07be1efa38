/** The checks that every lesson must pass. See docs/lessons/testing.md. */
export const CHECKS = {
	'CI-1': 'no goal is reached before the learner does anything',
	'CI-2': 'the solution reaches every goal',
	'CI-3': 'every alternative solution reaches the goals, too',
	'CI-4': 'a wrong attempt fails, and the learner reads why',
	'CI-5': 'every command shown is also part of a solution',
	'CI-6': 'the lesson has goals and runs commands',
	'CI-7': 'each step can be completed',
	'CI-8': 'the solutions work with other seeds',
	'CI-9': 'jumping to a step gives the same state as playing to it',
	'CI-10': 'both languages have the same commands and goals',
	'CI-11': "hints don't give commands away; links and images are complete",
	'CI-12': 'the solution needs each of its commands',
	'CI-13': 'predictions stay open until it happens, and the right answer comes true',
	'CI-14': 'each setting of a figure plays, and its claims are true'
} as const;

export type CheckId = keyof typeof CHECKS;
export const CHECK_IDS = Object.keys(CHECKS) as CheckId[];

/** The number of times that each check was run. */
export type Tally = Record<CheckId, number>;

export function emptyTally(): Tally {
	return Object.fromEntries(CHECK_IDS.map((id) => [id, 0])) as Tally;
}

export function sumOf(tallies: readonly Tally[]): Tally {
	const sum = emptyTally();
	for (const tally of tallies) for (const id of CHECK_IDS) sum[id] += tally[id];
	return sum;
}
