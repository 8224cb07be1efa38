import type { ImageName } from '../../trace-events.ts';
import { byName } from '../by-name.ts';
import type { ClusterView } from '../cluster.ts';
import { isEnded } from '../task-states.ts';
import { imageName, taskOfContainer } from '../text/names.ts';
import { runningContainers } from '../running.ts';
import type { ReplicasViewModel } from './replicas.ts';

/** The images on machines and in registries, which the Replicas diagram can optionally show. */
export interface ImagesView {
	/** Images by machine. Locally built images and those from private registries come first. */
	machines: ReadonlyMap<string, ImageName[]>;
	registries: RegistryMark[];
	/** The services whose settings name the digest of an image that its tag no longer stands for. */
	pinned: string[];
	/** The registry passwords that each machine holds. */
	logins: ReadonlyMap<string, LoginMark[]>;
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

/** 0 for an image from a private registry, 1 for one that was built here, and 2 for one from Docker Hub. */
const rank = ({ repository, digest }: ImageName): number =>
	/^[^/.:]*[.:][^/]*\//.test(repository) ? 0 : digest === '' ? 1 : 2;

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
	const sorted = (names: ImageName[]): ImageName[] =>
		[...names].reverse().sort((a, b) => rank(a) - rank(b) || byName(imageName(b), imageName(a)));
	return {
		machines: new Map([...images.machines].map(([machine, names]) => [machine, sorted(names)])),
		registries,
		pinned: [...(view.bestStore()?.services.values() ?? [])].flatMap(({ name, image }) =>
			hasOldImage(view, image, undefined) ? name : []
		),
		logins: Map.groupBy(loginsOf(view), ({ machine }) => machine)
	};
}

/** Returns an image's name without its registry, which a registry's own list leaves out. */
export const lastName = (image: ImageName): string => imageName(image).replace(/^.*\//, '');

/** Returns a machine's images without those from Docker Hub, unless the cluster has no others. */
export function relevantImages({ machines }: ImagesView, machine: string): ImageName[] {
	const isOwn = (image: ImageName): boolean => rank(image) < 2;
	const all = machines.get(machine) ?? [];
	return [...machines.values()].flat().some(isOwn) ? all.filter(isOwn) : all;
}

/**
 * Returns a machine's relevant images once each, with the names to show. A node pulls by digest, so its image has no
 * tag, and borrows the registry's.
 */
export function distinctImages(
	view: ImagesView,
	machine: string
): { image: ImageName; name: string; age: ReturnType<typeof ageOfImage> }[] {
	const held = view.registries.flatMap((one) => (one.machine === '' ? [] : one.images));
	const isOf = (image: ImageName, { repository }: ImageName): boolean =>
		rank(image) === 0 && image.repository.endsWith(`/${repository}`);
	const heldAs = (image: ImageName): ImageName[] =>
		held.filter((one) => isOf(image, one) && one.digest === image.digest);
	const isLeftBehind = (image: ImageName): boolean =>
		image.tag === '' && held.some((one) => isOf(image, one)) && heldAs(image).length === 0;
	const leftBehind = [...view.machines.values()].flat().filter(isLeftBehind);
	const own = relevantImages(view, machine);
	return own.flatMap((image) => {
		// A local name says nothing more once the image has a registry's name, nor does a digest that also has a tag.
		const isRepeated = own.some(
			(other) =>
				other !== image &&
				rank(other) === 0 &&
				(rank(image) === 1
					? lastName(other) === lastName(image)
					: image.tag === '' && other.tag !== '' && other.digest === image.digest)
		);
		if (isRepeated) return [];
		if (isLeftBehind(image)) return { image, name: lastName(image), age: 'old' as const };
		const tags = heldAs(image);
		const named = image.tag === '' && tags.length > 0 ? tags[0]! : image;
		const isOnlyTag = tags.length === 1 && held.filter((one) => isOf(image, one)).length === 1;
		const isNewer = isOnlyTag && leftBehind.some(({ repository }) => repository === image.repository);
		return { image, name: lastName(named), age: isNewer ? ('new' as const) : ageOfImage(view, named) };
	});
}

/** Returns which image this is, if its name stands for another digest somewhere else. A registry's is the new one. */
export function ageOfImage(
	{ machines, registries }: ImagesView,
	image: ImageName
): 'old' | 'new' | 'other' | undefined {
	const isNamesake = (other: ImageName): boolean => other.digest !== '' && lastName(other) === lastName(image);
	const pushed = registries.flatMap(({ images }) => images).filter(isNamesake);
	const inUse = [
		...[...machines.values()].flat(),
		...registries.flatMap(({ behind }) => behind.map((one) => one.image))
	];
	if ([...pushed, ...inUse.filter(isNamesake)].every(({ digest }) => digest === image.digest)) return undefined;
	// Docker Hub's image of the same name, or those of two registries, have no order.
	const hasHubs = [...machines.values()].flat().some((one) => isNamesake(one) && rank(one) === 2);
	if (pushed.length !== 1 || hasHubs) return 'other';
	return pushed[0]!.digest === image.digest ? 'new' : 'old';
}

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

/** Adds the images to the Replicas diagram. */
export const withImages = (model: ReplicasViewModel, view: ClusterView): ReplicasViewModel => ({
	...model,
	images: imagesView(view)
});

const isOutdatedIn = (registry: readonly ImageName[], image: ImageName): boolean =>
	registry.some((held) => imageName(held) === imageName(image) && held.digest !== image.digest);

/**
 * Splits a task's image into its parts, unless it's from Docker Hub.
 * @param pulled the digest that the node had at the task's start. It counts if the task isn't pinned, as in Docker 1.12.
 */
function imageOfTask(reference: string, pulled: string | undefined): ImageName | undefined {
	const [, repository, tag = '', digest = pulled] =
		/^(?!docker\.io)[^/.:]*[.:][^/]*\/([^:]+):([^@]+)(?:@(.+))?$/.exec(reference) ?? [];
	return repository && digest ? { repository, tag, digest } : undefined;
}

/** Returns true if a task's tag now stands for another image in a registry. */
export function hasOldImage({ images }: ClusterView, reference: string, pulled: string | undefined): boolean {
	const image = imageOfTask(reference, pulled);
	return (
		!!image && [...images.registries.values(), ...images.outside.values()].some((held) => isOutdatedIn(held, image))
	);
}

/** Returns the image of each running task, excluding images from Docker Hub. */
function runningImages(view: ClusterView): RegistryMark['behind'] {
	const store = view.bestStore();
	return [...view.machines.values()].flatMap(runningContainers).flatMap((container) => {
		const task = store?.tasks.get(container.taskId);
		const image = task && imageOfTask(task.image, container.digest);
		const service = task?.state === 'running' && store?.services.get(task.serviceId)?.name;
		return image && service ? [{ service, image }] : [];
	});
}
