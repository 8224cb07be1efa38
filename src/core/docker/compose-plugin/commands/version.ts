import { NO_ARGS } from '../../command.ts';
import { VERSION } from '../containers.ts';
import type { ComposeCommand } from '../session.ts';

export const version: ComposeCommand = {
	path: 'version',
	use: '[OPTIONS]',
	short: 'Show the Docker Compose version information',
	flags: [
		{
			name: 'format',
			short: 'f',
			type: 'string',
			text: 'Format the output. Values: [pretty | json]. (Default: pretty)'
		},
		{ name: 'short', type: 'bool', text: "Shows only Compose's version number" }
	],
	args: NO_ARGS,
	*run({ context, flags }) {
		if (flags.bool('short')) yield* context.printLine(VERSION);
		else if (flags.string('format') === 'json') yield* context.printLine(`{"version":"v${VERSION}"}`);
		else yield* context.printLine(`Docker Compose version v${VERSION}`);
		return 0;
	}
};
