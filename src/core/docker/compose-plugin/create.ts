import type { ContainerCreateResponse, MountPoint } from '../../api/wire/container.ts';
import { isOlder } from '../../era/api-version.ts';
import { LimitError, LIMITS } from '../../sim/limits/limits.ts';
import { work, type Process } from '../../sim/process.ts';
import { CliError } from '../errors.ts';
import { containerRequest, endpointsOf, serviceHash } from './container-request.ts';
import { containerName, containersOf, LABEL, ofService, orphansIn, type Container } from './containers.ts';
import { ensureImagesExist, type LocalImage } from './images.ts';
import { mountsOf } from './mounts.ts';
import { inDependencyOrder, inParallel } from './parallel.ts';
import { checkContainerNames } from './project/consistency.ts';
import { dependenciesOf, imageOf, scaleOf, type Project } from './project/project.ts';
import { createResource, neededResources, usersOf } from './resources.ts';
import type { Session } from './session.ts';
import { removeContainer, stopContainer } from './stop.ts';

/** The budget cost of creating one container, including the engine's work (see sim/limits/budget.ts). */
const STEPS_PER_CONTAINER = 400;

/**
 * Creates the project's missing resources and containers, and recreates outdated ones. This is the first phase of
 * `compose up`. Source: docker/compose pkg/compose/create.go, reconcile.go.
 * @throws CliError
 */
export function* createProject(session: Session, project: Project): Process<void> {
	const { engine, flags, progress } = session;
	checkContainerNames(project);
	const images = yield* ensureImagesExist(session, project);
	const needed = yield* neededResources(session, project);
	const containers = yield* containersOf(engine, project.name);
	const orphans = orphansIn(containers, project);
	const removesOrphans = flags.bool('remove-orphans') || session.isSet('COMPOSE_REMOVE_ORPHANS');
	if (orphans.length > 0 && !removesOrphans && !session.isSet('COMPOSE_IGNORE_ORPHANS')) {
		yield* progress.warn(
			`Found orphan containers (${orphans.map(({ name }) => name).join(', ')}) for this project. If you removed or renamed this service in your compose file, you can run this command with the --remove-orphans flag to clean it up.`
		);
	}
	const usersOfKind = (kind: string): Container[] =>
		needed.filter((one) => one.kind === kind).flatMap((one) => usersOf(project, one, containers));
	const removed = new Set(usersOfKind('volume'));
	const left = containers.filter((container) => !removed.has(container));
	const plans = new Map(
		[...project.services.keys()].map((name) => [name, planFor(session, project, name, left, images)])
	);
	// Containers with `restart: true` in `depends_on` are stopped while that dependency is recreated.
	const waiting = left.filter(({ service }) =>
		dependenciesOf(project, service).some(([other, { restart }]) => restart && plans.get(other)!.outdated.length > 0)
	);
	const stopped = new Set([...waiting, ...usersOfKind('network')]);
	for (const container of [...plans.values()].flatMap(({ kept }) => kept)) {
		if (container.summary.State !== 'running' || stopped.has(container)) continue;
		yield* progress.report({ id: `Container ${container.name}`, state: 'done', text: 'Running' });
	}
	if (removesOrphans) yield* inParallel(orphans, (orphan) => removeContainer(session, orphan));
	for (const one of needed) yield* createResource(session, project, one, usersOf(project, one, containers));
	yield* inParallel(waiting, (container) => stopContainer(session, container));
	yield* inDependencyOrder(project, 'dependencies', function* (name) {
		const { surplus, outdated, missing } = plans.get(name)!;
		const creator = new ContainerCreator(session, project, name, images.get(imageOf(project, name)));
		yield* inParallel(surplus, (container) => removeContainer(session, container));
		yield* inParallel(outdated, (container) => creator.replace(container));
		for (const number of missing) yield* creator.add(number);
	});
}

/** The changes needed to bring one service's containers up to date. */
interface Plan {
	readonly kept: readonly Container[];
	readonly outdated: readonly Container[];
	readonly surplus: readonly Container[];
	/** The container numbers to create. */
	readonly missing: readonly number[];
}

function planFor(
	{ flags, args }: Session,
	project: Project,
	name: string,
	containers: readonly Container[],
	images: ReadonlyMap<string, LocalImage>
): Plan {
	const service = project.services.get(name)!;
	const scale = scaleOf(service);
	if (scale > LIMITS.processes) throw new LimitError('processes');
	if (scale > 1 && service.container_name) {
		throw new CliError(
			`WARNING: The "${name}" service is using the custom container name "${service.container_name}". Docker requires each container to have a unique name. Remove the custom name to scale the service`
		);
	}
	const isNamed = args.length === 0 || args.includes(name);
	const isForced = isNamed
		? flags.bool('force-recreate') || flags.bool('renew-anon-volumes')
		: flags.bool('always-recreate-deps');
	const hash = serviceHash(service);
	const networks = endpointsOf(project, name, 0).map(([network]) => network);
	const volumes = (service.volumes ?? []).flatMap(({ source = '' }) => project.volumes.get(source)?.name ?? []);
	const differs = ({ summary }: Container): boolean =>
		summary.Labels[LABEL.hash] !== hash ||
		summary.Labels[LABEL.image] !== (images.get(imageOf(project, name))?.Id ?? '') ||
		(summary.State === 'running' && networks.some((network) => !(network in summary.NetworkSettings.Networks))) ||
		volumes.some((volume) => !summary.Mounts.some(({ Name }) => Name === volume));
	const isOutdated = (container: Container): boolean => !flags.bool('no-recreate') && (isForced || differs(container));
	const existing = ofService(containers, name).sort((a, b) => +isOutdated(a) - +isOutdated(b) || a.number - b.number);
	const staying = existing.slice(0, scale);
	const next = Math.max(0, ...existing.map(({ number }) => number)) + 1;
	return {
		kept: staying.filter((container) => !isOutdated(container)),
		outdated: staying.filter(isOutdated),
		surplus: existing.slice(scale),
		missing: Array.from({ length: scale - staying.length }, (_, i) => next + i)
	};
}

/** Creates the containers of one service. */
class ContainerCreator {
	constructor(
		private readonly session: Session,
		private readonly project: Project,
		private readonly service: string,
		private readonly image: LocalImage | undefined
	) {}

	*add(number: number): Process<void> {
		const name = containerName(this.project, this.service, number);
		const creation = this.reportErrors(`service:${this.service}:${number}`, this.create(name, number));
		yield* this.session.progress.step(`Container ${name}`, ['Creating', 'Created'], creation);
	}

	*replace(old: Container): Process<void> {
		const id = `Container ${old.name}`;
		yield* this.session.progress.step(id, ['Recreate', 'Recreated'], this.reportErrors(id, this.swap(old)));
	}

	/** Replaces a container. The new container is created first, so that the old one keeps running if creation fails. */
	private *swap(old: Container): Process<void> {
		const { engine, timeout } = this.session;
		const name = containerName(this.project, this.service, old.number);
		const id = yield* this.create(`${old.id.slice(0, 12)}_${name}`, old.number, old);
		yield* engine.post(`/containers/${old.id}/stop`, { t: timeout });
		yield* engine.delete(`/containers/${old.id}`, { force: '1' });
		yield* engine.post(`/containers/${id}/rename`, { name });
	}

	private *reportErrors(id: string, request: Process<unknown>): Process<void> {
		try {
			yield* request;
		} catch (error) {
			if (error instanceof CliError) yield* this.session.progress.report({ id, state: 'error', text: error.message });
			throw error;
		}
	}

	/** Creates a container and returns its ID. */
	private *create(name: string, number: number, old?: Container): Process<string> {
		const { session, project } = this;
		const { engine } = session;
		yield* work(STEPS_PER_CONTAINER);
		const service = project.services.get(this.service)!;
		const request = containerRequest(project, this.service, number, this.image?.Id ?? '');
		if (old) request.Labels![LABEL.replaces] = service.container_name || `${this.service}-${number}`;
		const links = yield* this.links();
		const endpoints = endpointsOf(project, this.service, number).map(
			([network, endpoint]) => [network, links.length > 0 ? { ...endpoint, Links: links } : endpoint] as const
		);
		// Before API 1.44, a create request can only name one network, so connect the others afterwards.
		const later = isOlder(engine.apiVersion, '1.44') ? endpoints.splice(1) : [];
		request.NetworkingConfig = { EndpointsConfig: Object.fromEntries(endpoints) };
		request.HostConfig = {
			...request.HostConfig,
			...(yield* mountsOf(session, project, service, old ? this.anonymousVolumes(old) : [])),
			...(links.length > 0 ? { Links: links } : {}),
			NetworkMode: endpoints[0]?.[0] ?? (yield* this.networkMode(service.network_mode ?? ''))
		};
		const { Id, Warnings } = yield* engine.post<ContainerCreateResponse>('/containers/create', { name }, request);
		for (const text of Warnings) yield* session.progress.report({ id: this.service, state: 'warning', text });
		for (const [network, EndpointConfig] of later) {
			yield* engine.post(`/networks/${network}/connect`, {}, { Container: Id, EndpointConfig });
		}
		return Id;
	}

	private anonymousVolumes({ summary }: Container): MountPoint[] {
		if (this.session.flags.bool('renew-anon-volumes')) return [];
		const own = this.project.services
			.get(this.service)!
			.volumes?.filter(({ type, source }) => type === 'volume' && !source);
		const targets = [...Object.keys(this.image?.Config.Volumes ?? {}), ...(own ?? []).map(({ target }) => target)];
		return summary.Mounts.filter(({ Type, Destination }) => Type === 'volume' && targets.includes(Destination));
	}

	/** Returns the service's links in the form 'container:alias'. */
	private *links(): Process<string[]> {
		const { links = [] } = this.project.services.get(this.service)!;
		const containers = links.length === 0 ? [] : yield* containersOf(this.session.engine, this.project.name);
		return links.flatMap((link) => {
			const [service = '', alias = service] = link.split(':');
			return ofService(containers, service).map(({ name }) => `${name}:${alias}`);
		});
	}

	private *networkMode(mode: string): Process<string> {
		const other = /^service:(.*)/.exec(mode)?.[1];
		if (other === undefined) return mode;
		const [first] = ofService(yield* containersOf(this.session.engine, this.project.name), other);
		if (!first) throw new CliError(`cannot share network namespace with service ${other}: container missing`);
		return `container:${first.id}`;
	}
}
