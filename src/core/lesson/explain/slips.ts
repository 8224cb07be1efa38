// The function behind each rule for an error or a slip. docs/lessons/slips.md lists them for authors.
import type { ERROR_RULES, SLIP_RULES } from '../guide/ranking.ts';
import { commandFailed, requestFailed } from './errors.ts';
import type { Observation } from './observation.ts';
import { optionAfterRunImage, optionAfterServiceImage, splitConstraint } from './slips/command-line.ts';
import { quotedEnv, unreadEnv } from './slips/compose-habits.ts';
import { joinOnMember, joinPending, straySwarm, wrongToken } from './slips/joining.ts';
import { notManager, unreachedContainer, wrongMachine } from './slips/machines.ts';
import { wrongName, wrongPush, wrongStack, wrongTag } from './slips/names.ts';
import { swappedContainerPorts, swappedServicePorts } from './slips/ports.ts';
import { notDeployed } from './slips/stack-files.ts';
import type { Work } from './work.ts';

type Recogniser = (work: Work) => Observation | undefined;
type Name = Exclude<(typeof ERROR_RULES | typeof SLIP_RULES)[number], 'noteOnError'>;

/** Limits a slip to the failures of the program that it looks at. */
const ifFailed =
	(program: string, recognise: Recogniser): Recogniser =>
	(work) =>
		work.failure?.name === program ? recognise(work) : undefined;

export const RECOGNISERS: Readonly<Record<Name, Recogniser>> = {
	...{ optionAfterRunImage, optionAfterServiceImage, splitConstraint },
	...{ quotedEnv, unreadEnv },
	...{ joinOnMember, joinPending, straySwarm, wrongToken },
	...{ notManager, unreachedContainer, wrongMachine },
	...{ wrongName, wrongPush, wrongStack, wrongTag },
	...{ swappedContainerPorts, swappedServicePorts },
	...{ notDeployed, requestFailed, commandFailed },
	joinTimedOut: ifFailed('docker swarm join', joinPending),
	failedOnWrongMachine: wrongMachine,
	failedRunOption: ifFailed('docker run', optionAfterRunImage),
	failedPush: ifFailed('docker push', wrongPush),
	failedWithoutEnv: ifFailed('docker stack deploy', unreadEnv)
};
