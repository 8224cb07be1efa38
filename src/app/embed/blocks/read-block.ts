import type { PostAction } from '../../../post/post-types.ts';
import type { BlockRequest } from './block-player.ts';

const isText = (value: unknown): value is string => typeof value === 'string';

/**
 * Validates a `block` call. The input is untrusted, because any script on the host page can send it.
 * @param machines the names of the cluster's machines
 */
export function readBlock(call: Record<string, unknown>, machines: readonly string[]): BlockRequest {
	const { actions, setup = [], isHurried } = call;
	if (!Array.isArray(actions) || !Array.isArray(setup))
		throw new Error('swarm-lab: a block\'s "actions" and "setup" have to be lists');
	const read = (action: unknown): PostAction => readAction(action, machines);
	return { actions: actions.map(read), setup: setup.map(read), isHurried: isHurried === true };
}

function readAction(action: unknown, machines: readonly string[]): PostAction {
	const { type, machine, text, name, typed = [] } = (action ?? {}) as Record<string, unknown>;
	if (!isText(machine) || !isText(text)) throw new Error('swarm-lab: an action needs a "machine" and a "text"');
	if (!machines.includes(machine))
		throw new Error(`swarm-lab: there's no machine called ${machine}. Available machines: ${machines.join(', ')}`);
	const isFile = type === 'file' && isText(name) && name !== '';
	const isCommand = type === 'command' && Array.isArray(typed) && typed.every(isText);
	if (isFile || isCommand) return action as PostAction;
	throw new Error('swarm-lab: an action is a "file" with a "name", or a "command" whose "typed" is a list of lines');
}
