// The function behind each rule for an error or a slip. docs/lessons/slips.md lists them for authors.
import type { ERROR_RULES, SLIP_RULES } from '../guide/ranking.ts';
import { commandFailed, requestFailed } from './errors.ts';
import type { Observation } from './observation.ts';
import * as commandLine from './slips/command-line.ts';
import * as composeHabits from './slips/compose-habits.ts';
import * as joining from './slips/joining.ts';
import * as machines from './slips/machines.ts';
import * as names from './slips/names.ts';
import * as ports from './slips/ports.ts';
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
	...{ ...commandLine, ...composeHabits, ...joining, ...machines, ...names, ...ports },
	...{ notDeployed, requestFailed, commandFailed },
	joinTimedOut: ifFailed('docker swarm join', joining.joinPending),
	failedOnWrongMachine: machines.wrongMachine,
	failedRunOption: ifFailed('docker run', commandLine.optionAfterRunImage),
	failedPush: ifFailed('docker push', names.wrongPush),
	failedWithoutEnv: ifFailed('docker stack deploy', composeHabits.unreadEnv)
};
