import type { Network } from '../../../api/wire/network.ts';
import { goQuote } from '../../../formats/go-quote.ts';
import type { Process } from '../../../sim/process.ts';
import { ANY_ARGS } from '../../command.ts';
import { CliError, EngineError } from '../../errors.ts';
import { withDefaultTag } from '../../format/image-name.ts';
import { containersOf, LABEL, listResources, projectFilter, ofService, orphansIn } from '../containers.ts';
import { localImage } from '../images.ts';
import { inDependencyOrder, inParallel } from '../parallel.ts';
import { dependentsOf, imageOf, withServices, type Project } from '../project/project.ts';
import type { ComposeCommand, Session } from '../session.ts';
import { removeContainer } from '../stop.ts';

/** Source: docker/compose pkg/compose/down.go, image_pruner.go. */
export const down: ComposeCommand = {
	path: 'down',
	use: '[OPTIONS] [SERVICES]',
	short: 'Stop and remove containers, networks',
	flags: [
		{ name: 'remove-orphans', type: 'bool', text: 'Remove containers for services not defined in the Compose file' },
		{
			name: 'rmi',
			type: 'string',
			text: 'Remove images used by services. "local" remove only images that don\'t have a custom tag ("local"|"all")'
		},
		{ name: 'timeout', short: 't', type: 'int', text: 'Specify a shutdown timeout in seconds' },
		{
			name: 'volumes',
			short: 'v',
			type: 'bool',
			text: 'Remove named volumes declared in the "volumes" section of the Compose file and anonymous volumes attached to containers'
		}
	],
	args: ANY_ARGS,
	*run(session) {
		const images = session.flags.string('rmi');
		if (!['', 'all', 'local'].includes(images)) throw new CliError(`invalid value for --rmi: ${goQuote(images)}`);
		const project = yield* session.runningProject(session.args);
		yield* session.progress.withTable('down', takeDown(session, project));
		return 0;
	}
};

function* takeDown(session: Session, project: Project): Process<void> {
	const { engine, flags, args, progress } = session;
	const containers = yield* containersOf(engine, project.name);
	yield* inDependencyOrder(withServices(project, args, dependentsOf), 'dependents', (service) =>
		inParallel(ofService(containers, service), (container) =>
			removeContainer(session, container, flags.bool('volumes'))
		)
	);
	if (flags.bool('remove-orphans') || session.isSet('COMPOSE_REMOVE_ORPHANS')) {
		yield* inParallel(orphansIn(containers, project), (orphan) => removeContainer(session, orphan));
	}
	const own = (kind: 'networks' | 'volumes'): string[] =>
		[...project[kind].values()].filter(({ external }) => !external).map(({ name }) => name);
	const networks = own('networks');
	const volumes = flags.bool('volumes') ? own('volumes') : [];
	const images = flags.string('rmi') === '' ? [] : yield* imagesToRemove(session, project);
	if (containers.length + networks.length + volumes.length + images.length === 0) {
		yield* progress.warn(`Warning: No resource found to remove for project "${project.name}".`);
	}
	for (const image of images) yield* remove(session, `Image ${image}`, engine.delete(`/images/${image}`));
	if (flags.string('rmi') !== '') {
		yield* remove(session, 'Dangling images', engine.post('/images/prune', { filters: projectFilter(project.name) }));
	}
	for (const { Name } of yield* listResources(engine, 'volume')) {
		if (volumes.includes(Name))
			yield* remove(session, `Volume ${Name}`, engine.delete(`/volumes/${Name}`, { force: '1' }));
	}
	for (const { Name } of yield* listResources(engine, 'network', projectFilter(project.name))) {
		if (networks.includes(Name)) yield* remove(session, `Network ${Name}`, removeNetwork(session, Name));
	}
}

function* imagesToRemove(session: Session, project: Project): Process<string[]> {
	const { engine, flags } = session;
	const names = new Set<string>();
	for (const [name, { image }] of project.services) {
		const isWanted = !image || flags.string('rmi') === 'all';
		if (isWanted && (yield* localImage(session, imageOf(project, name))))
			names.add(withDefaultTag(imageOf(project, name)));
	}
	type Built = { RepoTags: string[] | null; Labels: Record<string, string> };
	for (const { RepoTags, Labels } of yield* engine.get<Built[]>('/images/json', {
		filters: projectFilter(project.name)
	})) {
		const [tag = '<none>'] = RepoTags ?? [];
		const isWanted = flags.bool('remove-orphans') || project.services.has(Labels[LABEL.service] ?? '');
		if (isWanted && !tag.startsWith('<none>')) names.add(tag);
	}
	return [...names].sort();
}

const CONFLICT = 409;

function* removeNetwork({ engine }: Session, name: string): Process<void> {
	const { Containers } = yield* engine.get<Network>(`/networks/${name}`);
	if (Object.keys(Containers ?? {}).length > 0) throw new EngineError(CONFLICT, 'in use');
	yield* engine.delete(`/networks/${name}`);
}

function* remove({ progress }: Session, id: string, request: Process<unknown>): Process<void> {
	try {
		yield* progress.step(id, ['Removing', 'Removed'], request);
	} catch (error) {
		if (!(error instanceof EngineError) || error.status !== CONFLICT) throw error;
		yield* progress.report({ id, state: 'warning', text: 'Resource is still in use' });
	}
}
