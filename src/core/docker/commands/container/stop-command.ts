import { minArgs, type Command } from '../../command.ts';

/** Defines `docker stop` or `docker restart`, which have the same flags. */
export function stopCommand(word: 'stop' | 'restart', short: string): Command {
	return {
		path: `container ${word}`,
		also: [word],
		aliases: [`container ${word}`, word],
		use: '[OPTIONS] CONTAINER [CONTAINER...]',
		short,
		flags: [
			{ name: 'signal', short: 's', type: 'string', since: '28.2', text: 'Signal to send to the container' },
			{ name: 'timeout', short: 't', type: 'int', since: '28.2', text: 'Seconds to wait before killing the container' },
			{
				name: 'time',
				type: 'int',
				as: 'timeout',
				text: 'Seconds to wait before killing the container (deprecated: use --timeout)',
				hidden: true,
				deprecated: 'use --timeout instead',
				was: {
					'20.10': {
						short: 't',
						text: `Seconds to wait for stop before killing ${word === 'stop' ? 'it' : 'the container'} (default 10)`,
						hidden: false,
						deprecated: ''
					}
				}
			}
		],
		args: minArgs(1),
		completes: 'container',
		*run(context) {
			return yield* context.forEach(context.args, function* (name) {
				const { flags } = context;
				yield* context.engine.post(`/containers/${name}/${word}`, {
					t: flags.changed('timeout') ? String(flags.number('timeout')) : undefined,
					signal: flags.changed('signal') ? flags.string('signal') : undefined
				});
				yield* context.printLine(name);
			});
		}
	};
}
