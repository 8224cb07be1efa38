// The one ranking of everything that the page could say below a step's goals. The first rule that applies speaks, and
// `lesson test --messages` prints its name. The worker tries the rules that read the snapshot (`../explain`), and passes
// the first that applies to the page, which tries the others (`findings.ts`).

/** The rules for an attempt that has failed. A note or a slip only speaks if it explains this very error. */
export const ERROR_RULES = [
	'noteOnError',
	'joinTimedOut',
	'joinOnMember',
	'notManager',
	'unreachedContainer',
	'failedOnWrongMachine',
	'splitConstraint',
	'failedRunOption',
	'failedPush',
	'failedWithoutEnv',
	'requestFailed',
	'commandFailed'
] as const;

/** The rules that name a mistake. A cause comes before what follows from it. */
export const SLIP_RULES = [
	// Who is in which swarm
	'straySwarm',
	'joinPending',
	'wrongToken',
	// Where and how a command ran
	'wrongMachine',
	'optionAfterServiceImage',
	'optionAfterRunImage',
	'wrongStack',
	'wrongName',
	'wrongTag',
	'wrongPush',
	// What the stack file says
	'unreadEnv',
	'quotedEnv',
	'swappedServicePorts',
	'swappedContainerPorts',
	'notDeployed'
] as const;

/**
 * The rules for a goal's false parts. A file has to be right before it's deployed, waiting only helps if nothing else is
 * wrong, and looking only makes sense afterwards.
 */
export const FACT_RULES = ['fileContent', 'undeployedFile', 'falsePart', 'taskTrouble', 'waiting', 'look'] as const;

export type FactRule = (typeof FACT_RULES)[number];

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
	...FACT_RULES,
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
