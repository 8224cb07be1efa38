import { NO_ARGS, type Command } from '../../command.ts';
import type { CommandContext } from '../../context.ts';
import { CliError } from '../../errors.ts';
import { prompt, readLine } from '../prompt.ts';
import type { SystemInfo } from '../../../api/wire/system.ts';
import type { Process } from '../../../sim/process.ts';

export const unlock: Command = {
	path: 'swarm unlock',
	use: '',
	short: 'Unlock swarm',
	flags: [],
	args: NO_ARGS,
	*run(context) {
		const info = yield* context.engine.get<SystemInfo>('/info');
		switch (info.Swarm.LocalNodeState) {
			case 'inactive':
				throw new CliError('Error: This node is not part of a swarm');
			case 'locked':
				break;
			default:
				throw new CliError('Error: swarm is not locked');
		}
		const key = yield* readKey(context);
		yield* context.engine.post('/swarm/unlock', {}, { UnlockKey: key });
		return 0;
	}
};

/** Reads the unlock key from stdin. On a terminal, it shows a prompt and hides the input. */
function* readKey(context: CommandContext): Process<string> {
	if (!context.sys.terminal(0)) return (yield* readLine(context)).trim();
	return (yield* prompt(context, 'Enter unlock key: ', false)).trim();
}
