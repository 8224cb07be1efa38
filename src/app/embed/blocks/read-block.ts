import type { BlockProgress, PostAction, ThingKind } from '../../../post/post-types.ts';
import type { BlockRequest } from './block-player.ts';

const isText = (value: unknown): value is string => typeof value === 'string';
const isListOf = (value: unknown, isItem: (item: unknown) => boolean): boolean =>
	Array.isArray(value) && value.every(isItem);
const fieldsOf = (value: unknown): Record<string, unknown> => (value ?? {}) as Record<string, unknown>;
const KINDS: readonly unknown[] = [
	'container',
	'task',
	'node',
	'service',
	'network',
	'secret',
	'config',
	'stack'
] satisfies ThingKind[];

/**
 * Validates a `block` call. The input is untrusted, because any script on the host page can send it.
 * @param machines the names of the cluster's machines
 */
export function readBlock(call: Record<string, unknown>, machines: readonly string[]): BlockRequest {
	const { actions, setup = [], isHurried, isRepeat, progress } = call;
	if (!Array.isArray(actions) || !Array.isArray(setup))
		throw new Error('swarm-lab: a block\'s "actions" and "setup" have to be lists');
	const read = (action: unknown): PostAction => readAction(action, machines);
	return {
		actions: actions.map(read),
		setup: setup.map(read),
		isHurried: isHurried === true,
		isRepeat: isRepeat === true,
		...(progress !== undefined && { progress: readProgress(progress, machines) })
	};
}

function readProgress(progress: unknown, machines: readonly string[]): BlockProgress {
	const { results, typed } = fieldsOf(progress);
	const { machine, after } = fieldsOf(typed);
	const isTyped = isText(machine) && machines.includes(machine) && Number.isInteger(after);
	if (isListOf(results, (result) => isText(fieldsOf(result)['status'])) && (typed === undefined || isTyped))
		return progress as BlockProgress;
	throw new Error('swarm-lab: a block\'s "progress" has to come from a "save" event');
}

function readAction(action: unknown, machines: readonly string[]): PostAction {
	const { type, machine, text, name, typed = [] } = fieldsOf(action);
	if (!isText(machine) || !isText(text)) throw new Error('swarm-lab: an action needs a "machine" and a "text"');
	if (!machines.includes(machine))
		throw new Error(`swarm-lab: there's no machine called ${machine}. Available machines: ${machines.join(', ')}`);
	const isFile = type === 'file' && isText(name) && name !== '';
	const isCommand = type === 'command' && isListOf(typed, isText);
	if (isCommand) checkCommand(fieldsOf(action), machines);
	if (isFile || isCommand) return action as PostAction;
	throw new Error('swarm-lab: an action is a "file" with a "name", or a "command" whose "typed" is a list of lines');
}

function checkCommand(command: Record<string, unknown>, machines: readonly string[]): void {
	const { shown = '', isGuessed = true, mayFail = true, references = [], members = [] } = command;
	const isMember = (value: unknown): boolean => {
		const { name, role } = fieldsOf(value);
		return isText(name) && machines.includes(name) && (role === 'manager' || role === 'worker');
	};
	if (!isText(shown) || isGuessed !== true || mayFail !== true)
		throw new Error('swarm-lab: a command\'s "shown" has to be text, and "isGuessed" and "mayFail" can only be true');
	if (!isListOf(references, isReference))
		throw new Error('swarm-lab: each of a command\'s "references" needs "written", "kinds" and "clues"');
	if (!isListOf(members, isMember))
		throw new Error('swarm-lab: each of a command\'s "members" needs a machine\'s "name" and a "role"');
}

function isReference(value: unknown): boolean {
	const { written, kinds, clues } = fieldsOf(value);
	return (
		isText(written) && written !== '' && isListOf(kinds, (kind) => KINDS.includes(kind)) && isListOf(clues, isText)
	);
}
