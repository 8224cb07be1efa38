import { minArgs, type Command } from '../../command.ts';
import { updateNodes } from './lookup.ts';

/**
 * Defines `node promote` or `node demote`. Nodes that already have the role are skipped.
 * @param done returns the success message for a node
 */
export function roleCommand(
	word: 'promote' | 'demote',
	short: string,
	role: 'manager' | 'worker',
	done: (name: string) => string
): Command {
	return {
		path: `node ${word}`,
		use: 'NODE [NODE...]',
		short,
		flags: [],
		args: minArgs(1),
		completes: 'node',
		*run(context) {
			yield* updateNodes(
				context,
				context.args,
				(node) => {
					if (node.Spec.Role === role) return false;
					node.Spec.Role = role;
					return true;
				},
				done
			);
			return 0;
		}
	};
}
