import { exactArgs, type Command } from '../../command.ts';
import { LOGS_SINCE, LOGS_TAIL } from '../logs-flags.ts';
import { parseTimestamp } from '../../format/timestamp.ts';
import { copyOutput } from './attach-io.ts';
import { inspectContainer } from '../../inspect-container.ts';

export const logs: Command = {
	path: 'container logs',
	also: ['logs'],
	aliases: ['container logs', 'logs'],
	use: '[OPTIONS] CONTAINER',
	short: 'Fetch the logs of a container',
	flags: [
		{ name: 'details', type: 'bool', text: 'Show extra details provided to logs' },
		{ name: 'follow', short: 'f', type: 'bool', text: 'Follow log output' },
		LOGS_SINCE,
		LOGS_TAIL,
		{ name: 'timestamps', short: 't', type: 'bool', text: 'Show timestamps' },
		{
			name: 'until',
			type: 'string',
			api: '1.35',
			text: 'Show logs before a timestamp (e.g. "2013-01-02T13:23:37Z") or relative (e.g. "42m" for 42 minutes)',
			was: {
				'20.10': {
					text: 'Show logs before a timestamp (e.g. 2013-01-02T13:23:37Z) or relative (e.g. 42m for 42 minutes)'
				},
				'19.03': {
					text: 'Show logs before a timestamp (e.g. 2013-01-02T13:23:37) or relative (e.g. 42m for 42 minutes)'
				}
			}
		}
	],
	args: exactArgs(1),
	completes: 'container',
	*run(context) {
		const { flags } = context;
		const name = context.args[0]!;
		const moment = (flag: string): string | undefined =>
			flags.string(flag) === '' ? undefined : parseTimestamp(flags.string(flag), context.nowMs, flag);
		const container = yield* inspectContainer(context.engine, name);
		const response = yield* context.engine.request('GET', `/containers/${container.Id}/logs`, {
			query: {
				stdout: '1',
				stderr: '1',
				tail: flags.string('tail'),
				since: moment('since'),
				until: moment('until'),
				timestamps: flags.bool('timestamps') ? '1' : undefined,
				details: flags.bool('details') ? '1' : undefined,
				follow: flags.bool('follow') ? '1' : undefined
			}
		});
		if (response.stream) yield* copyOutput(context, response.stream);
		return 0;
	}
};
