// Recognises the mistakes that people make in any lesson. docs/lessons/slips.md lists them for authors.
import { ERROR_RULES, SLIP_RULES, type Rule } from '../guide/ranking.ts';
import type { GoalAttempt } from './attempt.ts';
import type { Slip } from './slip.ts';
import { commandFailed, optionAfterRunImage, optionAfterServiceImage, splitConstraint } from './slips/command-line.ts';
import { dependsOnCondition, quotedEnv, unreadEnv } from './slips/compose-habits.ts';
import { joinOnMember, joinPending, straySwarm, wrongToken } from './slips/joining.ts';
import { notManager, unreachedContainer, wrongMachine } from './slips/machines.ts';
import { wrongName, wrongPush, wrongStack, wrongTag } from './slips/names.ts';
import { swappedContainerPorts, swappedServicePorts } from './slips/ports.ts';
import { deployFailed, invalidFile, missingFile, notDeployed } from './slips/stack-files.ts';
import { workIn, type Work } from './slips/work.ts';

const RECOGNISERS = {
	straySwarm,
	joinPending,
	joinOnMember,
	wrongToken,
	notManager,
	unreachedContainer,
	missingFile,
	wrongMachine,
	splitConstraint,
	optionAfterServiceImage,
	optionAfterRunImage,
	wrongStack,
	wrongName,
	wrongTag,
	wrongPush,
	invalidFile,
	dependsOnCondition,
	unreadEnv,
	deployFailed,
	quotedEnv,
	swappedServicePorts,
	swappedContainerPorts,
	notDeployed,
	commandFailed
} satisfies Partial<Record<Rule, (work: Work) => Slip | undefined>>;

/** Returns the slip that plausibly keeps a goal open, if there is one. */
export function slipIn(attempt: GoalAttempt): { found: Slip; rule: Rule } | undefined {
	const work = workIn(attempt);
	for (const rule of [...SLIP_RULES, ...ERROR_RULES]) {
		const found = RECOGNISERS[rule](work);
		if (found) return { found, rule };
	}
	return undefined;
}
