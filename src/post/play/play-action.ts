import type { Play } from '../../core/lesson/run/player.ts';
import type { ClusterView } from '../../core/view/cluster.ts';
import type { PostAction, PostCommand } from '../post-types.ts';
import { summaryOf } from '../swarm-commands.ts';
import { awaitTyped, playAsWritten, switchPower, waitUntilSettled } from './as-written.ts';
import { makeOffers } from './offers.ts';
import { withRealIds } from './real-values.ts';
import { isShownError } from './shown-error.ts';
import { isAlreadyDone, machineFor } from './swarm-state.ts';
import type { PlayedAction, PostTerminals } from './terminals.ts';
import { isUnneededFailure, planUnneeded } from './unneeded.ts';

export { awaitTyped, playAsWritten };
export type { PlayedAction, PostTerminals };

const SHOWS_ERROR = /^\s?(?:docker: )?error\b/im;
/** Matches the errors that starting a swarm or joining a machine would prevent. */
const LACKS_NODES = /docker swarm (?:init|leave)|not part of|no such node|node \S+ not found|not a swarm manager\.?$/i;
const POWER = /^(?:sudo )?docker-machine (stop|start) (.+)/;

/** Plays one of a post's actions, after fitting it to the cluster as it is now. See `playAsWritten` for `onType`. */
export function* playAction(
	action: PostAction,
	terminals: PostTerminals,
	onType?: (machine: string) => void
): Play<PlayedAction> {
	const { cluster } = terminals;
	if (action.type === 'file' || !cluster.machines.has(action.machine)) return yield* playAsWritten(action, terminals);
	const [, verb, operands = ''] = POWER.exec(summaryOf(action.text)) ?? [];
	const names = operands.split(' ');
	if (verb && names.every((name) => cluster.machines.has(name))) {
		for (const name of names) yield* switchPower(name, verb === 'start' ? 'on' : 'off', terminals);
		return { status: 'done', code: 0, ...(names[0] !== action.machine && { ranOn: names[0]! }) };
	}
	const history = cluster.commands.flatMap(({ machine, line }) => (machine === action.machine ? line : []));
	const text = action.mayFail ? action.text : (planUnneeded(action.text, history)?.run ?? action.text);
	if (text === '') return { status: 'done', code: 0, remark: remarkOnSkipped(cluster) };

	yield* waitUntilSettled(terminals);
	// A failure that the author wants to show mustn't be prevented.
	const error = SHOWS_ERROR.test(action.shown ?? '') ? action.shown! : '';
	if (!action.mayFail && !LACKS_NODES.test(error)) yield* makeOffers(action, terminals);
	if (!action.mayFail && !error && isAlreadyDone(action, cluster))
		return { status: 'done', code: 0, remark: 'already' };
	const machine = (action.mayFail ?? action.isChosen) ? action.machine : machineFor(action, cluster);
	const filled = yield* withRealIds({ ...action, text, machine }, terminals);
	if (typeof filled === 'string') return { status: 'stopped', code: 0, remark: filled };

	const { command, replaced } = filled;
	terminals.show?.(command.machine);
	return {
		...withRemark(yield* playAsWritten(command, terminals, onType), command, terminals),
		...(command.machine !== action.machine && { ranOn: command.machine }),
		...(replaced.length > 0 && { replaced }),
		...(text !== action.text && { shortened: text })
	};
}

function withRemark(result: PlayedAction, command: PostCommand, terminals: PostTerminals): PlayedAction {
	const { machine, text, shown, mayFail } = command;
	if (result.status !== 'failed' || mayFail || (result.reason && result.reason !== 'stuck')) return result;
	const output = terminals.outputOf(machine);
	if (shown && isShownError(shown, output)) return { ...result, remark: 'shown' };
	return isUnneededFailure(text, output)
		? { ...result, status: 'done', remark: remarkOnSkipped(terminals.cluster) }
		: result;
}

/** Once there's a swarm, a command such as `systemctl stop network` may be an experiment that the post relies on. */
const remarkOnSkipped = ({ machines }: ClusterView): 'unneeded' | 'unsimulated' =>
	[...machines.values()].every(({ swarm }) => swarm === 'inactive') ? 'unneeded' : 'unsimulated';
