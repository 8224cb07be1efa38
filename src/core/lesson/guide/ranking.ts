// The one ranking of everything that the page could say below a step's goals. The first rule that applies speaks, and
// `lesson test --messages` prints its name. The worker tries the rules that read the snapshot (`../explain`), and passes
// the first that applies to the page, which tries the others (`findings.ts`).

/** The rules for an attempt that has failed. */
export const ERROR_RULES = ['commandFailed'] as const;

/** The rules that name a mistake. A cause comes before the failures that follow from it. */
export const SLIP_RULES = [
	// Who is in which swarm
	'straySwarm',
	'joinPending',
	'joinOnMember',
	'wrongToken',
	// Where a command ran
	'notManager',
	'unreachedContainer',
	'missingFile',
	'wrongMachine',
	// How it was written
	'splitConstraint',
	'optionAfterServiceImage',
	'optionAfterRunImage',
	'wrongStack',
	'wrongName',
	'wrongTag',
	'wrongPush',
	// What the stack file says
	'invalidFile',
	'dependsOnCondition',
	'unreadEnv',
	'deployFailed',
	'quotedEnv',
	'swappedServicePorts',
	'swappedContainerPorts',
	'notDeployed'
] as const;

export const RANKING = [
	// Docker speaks first.
	...ERROR_RULES,
	// What the learner has broken explains everything below it.
	'brokenInvariant',
	'blockingDamage',
	'unfinishedEarlierStep',
	'failedTest',
	'noteThatNeedsRestart',
	// The longer this waits, the more work going back undoes.
	'damageToLaterStep',
	'openQuestion',
	// Trying again or waiting hasn't helped.
	'cardInsteadOfWaiting',
	'hintInsteadOfWaiting',
	'deadEnd',
	'waitingInVain',
	// The goal is simply still open. An author's `note` has a `when`, and a `generalNote` has none.
	'countdown',
	'note',
	'generalNote',
	...SLIP_RULES,
	'cardsBeingFollowed',
	'falsePart',
	'repeatedSilence',
	// The goals are reached.
	'remainingWork',
	'completion'
] as const;

export type Rule = (typeof RANKING)[number];

export const isErrorRule = (rule: Rule | undefined): boolean => ERROR_RULES.some((one) => one === rule);

/** Returns true for a rule about one particular mistake, which then stands in for a diagnosis. */
export const namesMistake = (rule: Rule | undefined): boolean =>
	rule === 'note' || isErrorRule(rule) || SLIP_RULES.some((one) => one === rule);
