import { ANY_ARGS } from '../../command.ts';
import { pushServices } from '../images.ts';
import { withServices } from '../project/project.ts';
import type { ComposeCommand } from '../session.ts';

export const push: ComposeCommand = {
	path: 'push',
	use: '[OPTIONS] [SERVICE...]',
	short: 'Push service images',
	flags: [
		{ name: 'ignore-push-failures', type: 'bool', text: 'Push what it can and ignores images with push failures' },
		{ name: 'include-deps', type: 'bool', text: 'Also push images of services declared as dependencies' },
		{ name: 'quiet', short: 'q', type: 'bool', text: 'Push without printing progress information' }
	],
	args: ANY_ARGS,
	*run(session) {
		const { flags, args, progress } = session;
		const whole = yield* session.project(args);
		yield* progress.withTable(
			'push',
			pushServices(session, flags.bool('include-deps') ? whole : withServices(whole, args))
		);
		return 0;
	}
};
