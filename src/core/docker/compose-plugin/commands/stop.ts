import { ANY_ARGS } from '../../command.ts';
import type { ComposeCommand } from '../session.ts';
import { stopServices } from '../stop.ts';

export const stop: ComposeCommand = {
	path: 'stop',
	use: '[OPTIONS] [SERVICE...]',
	short: 'Stop services',
	flags: [{ name: 'timeout', short: 't', type: 'int', text: 'Specify a shutdown timeout in seconds' }],
	args: ANY_ARGS,
	*run(session) {
		const project = yield* session.runningProject(session.args);
		yield* session.progress.withTable('stop', stopServices(session, project, session.args));
		return 0;
	}
};
