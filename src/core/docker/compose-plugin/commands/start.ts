import { ANY_ARGS } from '../../command.ts';
import type { ComposeCommand } from '../session.ts';
import { dependenciesOf, withServices } from '../project/project.ts';
import { startProject } from '../start.ts';

export const start: ComposeCommand = {
	path: 'start',
	use: '[SERVICE...]',
	short: 'Start services',
	flags: [
		{ name: 'wait', type: 'bool', text: 'Wait for services to be running|healthy. Implies detached mode.' },
		{
			name: 'wait-timeout',
			type: 'int',
			text: 'Maximum duration in seconds to wait for the project to be running|healthy'
		}
	],
	args: ANY_ARGS,
	*run(session) {
		const project = withServices(yield* session.runningProject(session.args), session.args, dependenciesOf);
		yield* session.progress.withTable('start', startProject(session, project));
		return 0;
	}
};
