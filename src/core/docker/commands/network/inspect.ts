import { INSPECT_FORMAT } from '../format-flag.ts';
import { minArgs, type Command } from '../../command.ts';
import { inspectAll } from '../../format/inspect.ts';

export const inspect: Command = {
	path: 'network inspect',
	use: '[OPTIONS] NETWORK [NETWORK...]',
	short: 'Display detailed information on one or more networks',
	flags: [
		INSPECT_FORMAT,
		{ name: 'verbose', short: 'v', type: 'bool', since: '19.03', text: 'Verbose output for diagnostics' }
	],
	args: minArgs(1),
	completes: 'network',
	*run(context) {
		const verbose = context.flags.bool('verbose') ? 'true' : undefined;
		return yield* inspectAll(context, context.args, (name) => context.engine.get(`/networks/${name}`, { verbose }), {
			format: context.flags.string('format'),
			type: 'network.Inspect',
			rawFallback: true
		});
	}
};
