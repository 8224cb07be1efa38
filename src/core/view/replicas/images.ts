import type { ImageName } from '../../trace-events.ts';
import { byName } from '../by-name.ts';
import type { ClusterView } from '../cluster.ts';
import { groupBy } from '../group-by.ts';
import { isEnded } from '../task-states.ts';
import { imageName, shortDigest, taskOfContainer } from '../text/names.ts';
import { runningContainers } from '../running.ts';
import type { ReplicasViewModel, TaskMark } from './replicas.ts';

/** The images on machines and in registries, which the Replicas diagram can optionally show. */
export interface ImagesView {
	/** Images by machine. Locally built images and those from private registries come first. */
	machines: ReadonlyMap<string, ImageName[]>;
	registries: RegistryMark[];
	/** The registry passwords that each machine holds. */
	logins: ReadonlyMap<string, LoginMark[]>;
	/** Returns false for an image from Docker Hub, unless the cluster has no images of the learner's own. */
	isRelevant: (image: ImageName) => boolean;
	/** Returns true if the image's name stands for different digests in different places. */
	needsDigest: (image: ImageName) => boolean;
}

export interface LoginMark {
	machine: string;
	/** The registry's address. */
	registry: string;
	/** The service whose task has brought the password, or '' if somebody has run `docker login` on the machine. */
	service: string;
}

export interface RegistryMark {
	key: string;
	/** The registry's task or container name, or its address if it's outside the cluster. */
	name: string;
	/** The machine that runs the registry, or '' if it's outside the cluster. */
	machine: string;
	images: ImageName[];
	/** Services that are running an outdated image: its tag now points to a different digest in this registry. */
	behind: { service: string; image: ImageName }[];
	/** Set for a registry outside the cluster that requires a login: the services that use it, and if they carry one. */
	users?: { service: string; hasLogin: boolean }[];
}

export function imagesView(view: ClusterView): ImagesView {
	const { images, machines } = view;
	const used = new Map(
		runningImages(view).map(({ service, image }) => [`${service} ${image.tag} ${image.digest}`, { service, image }])
	);
	const running = [...machines.values()].flatMap((machine) =>
		runningContainers(machine).flatMap((container) => {
			const held = images.registries.get(container.id);
			const name = taskOfContainer(container) || container.name;
			return held ? [{ key: container.id, name, machine: machine.name, images: held }] : [];
		})
	);
	const registries = [
		...running,
		...[...images.outside].map(([name, held]) => ({
			key: name,
			name,
			machine: '',
			images: held,
			...(images.guarded.has(name) && { users: usersOf(view, name) })
		}))
	].map((registry) => ({
		...registry,
		behind: [...used.values()].filter(({ image }) => isOutdatedIn(registry.images, image))
	}));
	const rank = ({ repository, digest }: ImageName): number =>
		/^[^/.:]*[.:][^/]*\//.test(repository) ? 0 : digest === '' ? 1 : 2;
	const sorted = (names: ImageName[]): ImageName[] =>
		[...names].reverse().sort((a, b) => rank(a) - rank(b) || byName(imageName(b), imageName(a)));
	const local = [...images.machines.values()].flat();
	const hasOwn = local.some((image) => rank(image) < 2);
	const known = [...local, ...registries.flatMap((one) => one.images), ...[...used.values()].map(({ image }) => image)];
	const pushed = groupBy(
		known.filter(({ digest }) => digest !== ''),
		lastName
	);
	return {
		isRelevant: (image) => !hasOwn || rank(image) < 2,
		needsDigest: (image) => new Set(pushed.get(lastName(image))?.map(({ digest }) => digest)).size > 1,
		machines: new Map([...images.machines].map(([machine, names]) => [machine, sorted(names)])),
		registries,
		logins: groupBy(loginsOf(view), ({ machine }) => machine)
	};
}

/** Returns an image's name without its registry, which a registry's own list leaves out. */
const lastName = (image: ImageName): string => imageName(image).replace(/^.*\//, '');

const registryOf = (image: string): string => /^([^/.:]*[.:][^/]*)\//.exec(image)?.[1] ?? 'docker.io';

function usersOf(view: ClusterView, registry: string): NonNullable<RegistryMark['users']> {
	return [...(view.bestStore()?.services.values() ?? [])]
		.filter(({ image }) => registryOf(image) === registry)
		.map(({ name, hasLogin }) => ({ service: name, hasLogin: hasLogin !== undefined }));
}

/** Lists who holds a password. A node has a service's for as long as it has one of its tasks to run. */
function loginsOf(view: ClusterView): LoginMark[] {
	const store = view.bestStore();
	const saved = [...view.images.logins.values()].map((login) => ({ ...login, service: '' }));
	const received = [...(store?.tasks.values() ?? [])].flatMap((task) => {
		if (!task.hasLogin || isEnded(task.state)) return [];
		const machine = store?.nodes.get(task.nodeId)?.hostname;
		const service = store?.services.get(task.serviceId)?.name;
		const registry = registryOf(task.image);
		return machine && service && view.images.guarded.has(registry) ? [{ machine, registry, service }] : [];
	});
	return [
		...new Map([...saved, ...received].map((one) => [`${one.machine} ${one.registry} ${one.service}`, one])).values()
	];
}

/** Adds the images to the Replicas diagram. A task that runs an outdated image gets its digest as its version. */
export function withImages(model: ReplicasViewModel, view: ClusterView): ReplicasViewModel {
	const images = imagesView(view);
	const outdated = new Map(
		runningImages(view)
			.filter(({ image }) => images.registries.some((registry) => isOutdatedIn(registry.images, image)))
			.map(({ task, image }) => [task, `@${shortDigest(image)}`])
	);
	const tagged = (task: TaskMark): TaskMark =>
		task.version === '' && outdated.has(task.id)
			? { ...task, version: outdated.get(task.id)!, isNewVersion: false }
			: task;
	const nodeRows =
		outdated.size === 0 ? model.nodeRows : model.nodeRows.map((one) => ({ ...one, tasks: one.tasks.map(tagged) }));
	return { ...model, nodeRows, images };
}

const isOutdatedIn = (registry: readonly ImageName[], image: ImageName): boolean =>
	registry.some((held) => imageName(held) === imageName(image) && held.digest !== image.digest);

/**
 * Returns the image of each running task, excluding images from Docker Hub. If a task isn't pinned to a digest, as in
 * Docker 1.12, it has the one that its node had at the start.
 */
function runningImages(view: ClusterView): (RegistryMark['behind'][number] & { task: string })[] {
	const store = view.bestStore();
	return [...view.machines.values()].flatMap(runningContainers).flatMap((container) => {
		const task = store?.tasks.get(container.taskId);
		const [, repository, tag = '', digest = container.digest] =
			/^(?!docker\.io)[^/.:]*[.:][^/]*\/([^:]+):([^@]+)(?:@(.+))?$/.exec(task?.image ?? '') ?? [];
		const service = task?.state === 'running' && store?.services.get(task.serviceId)?.name;
		return repository && service && digest
			? [{ task: container.taskId, service, image: { repository, tag, digest } }]
			: [];
	});
}
