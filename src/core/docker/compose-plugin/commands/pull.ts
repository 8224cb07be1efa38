import type { Process } from '../../../sim/process.ts';
import { ANY_ARGS } from '../../command.ts';
import type { CliError } from '../../errors.ts';
import { withDefaultTag } from '../../format/image-name.ts';
import { localImage, pull as pullImage } from '../images.ts';
import { inParallel } from '../parallel.ts';
import { withServices, type Project, type Service } from '../project/project.ts';
import type { ComposeCommand, Session } from '../session.ts';

export const pull: ComposeCommand = {
	path: 'pull',
	use: '[OPTIONS] [SERVICE...]',
	short: 'Pull service images',
	flags: [
		{ name: 'ignore-buildable', type: 'bool', text: 'Ignore images that can be built' },
		{ name: 'ignore-pull-failures', type: 'bool', text: 'Pull what it can and ignores images with pull failures' },
		{ name: 'include-deps', type: 'bool', text: 'Also pull services declared as dependencies' },
		{ name: 'policy', type: 'string', text: 'Apply pull policy ("missing"|"always")' },
		{ name: 'quiet', short: 'q', type: 'bool', text: 'Pull without printing progress information' }
	],
	args: ANY_ARGS,
	*run(session) {
		const { flags, args, progress } = session;
		const whole = yield* session.project(args, { readsEnvFiles: false });
		yield* progress.withTable(
			'pull',
			pullServices(session, flags.bool('include-deps') ? whole : withServices(whole, args))
		);
		return 0;
	}
};

function* pullServices(session: Session, project: Project): Process<void> {
	const { flags, progress } = session;
	const pulled = new Set<string>();
	const toBuild: string[] = [];
	let failure: CliError | undefined;
	yield* inParallel(project.services, function* ([name, service]) {
		const { image, build } = service;
		const details = image ? yield* reasonToSkip(session, image, service) : 'No image to be pulled';
		if (details !== undefined) {
			return yield* progress.report({ id: image ? `Image ${image}` : name, state: 'done', text: 'Skipped', details });
		}
		if (pulled.has(image!)) return;
		pulled.add(image!);
		const error = yield* pullImage(session, image!, { isQuiet: flags.bool('quiet'), canBuild: build !== undefined });
		if (error && build) toBuild.push(name);
		failure ??= error;
	});
	if (toBuild.length > 0) {
		yield* progress.warn(
			`WARNING: Some service image(s) must be built from source by running:\n    docker compose build ${toBuild.join(' ')}`
		);
	}
	if (failure && !flags.bool('ignore-pull-failures')) throw failure;
}

function* reasonToSkip(session: Session, image: string, service: Service): Process<string | undefined> {
	const policy = session.flags.string('policy') || service.pull_policy;
	if (policy === 'never' || policy === 'build') return '';
	const isLatest = withDefaultTag(image).endsWith(':latest');
	if (policy === 'missing' && !isLatest && (yield* localImage(session, image)))
		return 'Image is already present locally';
	return service.build && session.flags.bool('ignore-buildable') ? 'Image can be built' : undefined;
}
