import type { Process } from '../../../sim/process.ts';
import { ANY_ARGS } from '../../command.ts';
import { buildServices, pushServices } from '../images.ts';
import { withEnabled, withServices, type Project } from '../project/project.ts';
import type { ComposeCommand, Session } from '../session.ts';

export const build: ComposeCommand = {
	path: 'build',
	use: '[OPTIONS] [SERVICE...]',
	short: 'Build or rebuild services',
	flags: [
		{ name: 'build-arg', type: 'list', shownType: 'stringArray', text: 'Set build-time variables for services' },
		{ name: 'builder', type: 'string', text: 'Set builder to use', leftOut: true },
		{ name: 'check', type: 'bool', text: 'Check build configuration', leftOut: true },
		{
			name: 'memory',
			short: 'm',
			type: 'bytes',
			text: 'Set memory limit for the build container. Not supported by BuildKit.',
			leftOut: true
		},
		{ name: 'no-cache', type: 'bool', text: 'Do not use cache when building the image' },
		{ name: 'print', type: 'bool', text: 'Print equivalent bake file', leftOut: true },
		{ name: 'provenance', type: 'string', text: 'Add a provenance attestation', leftOut: true },
		{ name: 'pull', type: 'bool', text: 'Always attempt to pull a newer version of the image' },
		{ name: 'push', type: 'bool', text: 'Push service images' },
		{ name: 'quiet', short: 'q', type: 'bool', text: 'Suppress the build output' },
		{ name: 'sbom', type: 'string', text: 'Add a SBOM attestation', leftOut: true },
		{
			name: 'ssh',
			type: 'string',
			text: "Set SSH authentications used when building service images. (use 'default' for using your default SSH Agent)",
			leftOut: true
		},
		{ name: 'with-dependencies', type: 'bool', text: 'Also build dependencies (transitively)' }
	],
	args: ANY_ARGS,
	*run(session) {
		const { flags, args, progress } = session;
		const whole = yield* session.project(args, { readsEnvFiles: false });
		const project = flags.bool('with-dependencies') ? whole : withServices(whole, args);
		yield* progress.withTable('build', buildAndPush(session, project));
		return 0;
	}
};

function* buildAndPush(session: Session, project: Project): Process<void> {
	const { flags, progress } = session;
	const names = [...project.services].filter(([, service]) => service.build).map(([name]) => name);
	if (names.length === 0) return yield* progress.warn('No services to build');
	yield* buildServices(session, project, names, {
		isQuiet: flags.bool('quiet'),
		args: flags.list('build-arg'),
		noCache: flags.bool('no-cache'),
		pull: flags.bool('pull')
	});
	if (!flags.bool('push')) return;
	yield* pushServices(
		session,
		withEnabled(project, (name, { image }) => names.includes(name) && Boolean(image))
	);
}
