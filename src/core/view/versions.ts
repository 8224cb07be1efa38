import type { ServiceSummary, TaskSummary } from '../trace-events.ts';

/** Without the digest that Docker pins; official images without their default parts. */
export function shortImage(image: string): string {
	return image
		.replace(/@sha256:.*/, '')
		.replace(/^docker\.io\//, '')
		.replace(/^library\//, '');
}

const UPDATING: ReadonlySet<string> = new Set(['updating', 'paused', 'rollback_started', 'rollback_paused']);

export function isUpdating(service: ServiceSummary): boolean {
	return UPDATING.has(service.updateState);
}

/** Longer tags don't fit on a task's chip. */
const LONGEST_TAG = 4;

/**
 * The versions of a service's tasks. Only a change that replaces tasks makes a new one, by the rule that SwarmKit's updates
 * follow: scaling or another update delay doesn't. They're shown during an update, and as long as there are several images.
 */
export class Versions {
	/** Oldest first, with what the diagrams call them. */
	private readonly labels: ReadonlyMap<string, string>;
	private readonly wantedKey: string;
	private readonly toMove: ReadonlySet<string>;

	/**
	 * @param tasks of the service, with its history
	 * @param toMove IDs of those that only have to run on another node
	 */
	constructor(service: ServiceSummary, tasks: readonly TaskSummary[], toMove: readonly string[] = []) {
		this.toMove = new Set(toMove);
		this.wantedKey = templateKey(service);
		const images = new Map<string, string>();
		for (const task of [...tasks].sort((a, b) => a.createdAt - b.createdAt)) images.set(this.keyOf(task), task.image);
		// Those that have to move don't count as done, though they have what's wanted.
		if (this.toMove.size > 0) images.delete(this.wantedKey);
		images.set(this.wantedKey, service.image);
		const matter = images.size > 1 && (isUpdating(service) || new Set(images.values()).size > 1);
		const current = tasks.filter(({ desired, state }) => desired === 'running' || state === 'running');
		const inUse = new Set([this.wantedKey, ...current.map((task) => this.keyOf(task))]);
		this.labels = new Map(matter ? labelled(images, inUse) : []);
	}

	/** Whether there are several. */
	get matter(): boolean {
		return this.labels.size > 1;
	}

	/** '' where versions don't matter. */
	get wanted(): string {
		return this.labels.get(this.wantedKey) ?? '';
	}

	labelOf(task: TaskSummary): string {
		return this.labels.get(this.keyOf(task)) ?? '';
	}

	isWanted(task: TaskSummary): boolean {
		return this.keyOf(task) === this.wantedKey;
	}

	private keyOf(task: TaskSummary): string {
		return this.toMove.has(task.id) ? `${templateKey(task)} elsewhere` : templateKey(task);
	}
}

function templateKey({ template, image }: Pick<TaskSummary, 'template' | 'image'>): string {
	return template === undefined ? image : String(template);
}

/** By their tags if each has another one, so that nobody takes 'v2' for the image's tag when it isn't. */
function labelled(images: ReadonlyMap<string, string>, inUse: ReadonlySet<string>): [key: string, label: string][] {
	const parts = [...images.values()].map((image) => /^(.+):([^:/]+)$/.exec(shortImage(image)));
	const [first] = parts;
	// Docker 29 pins a new service's image, but not an update's. After v1, v2 and v1 again, the history's v1 can keep its name.
	const all = new Set(images.values());
	const hasReturned = [...images].map(
		([key, image]) => !inUse.has(key) && image.includes('@') && all.has(image.replace(/@.*/, ''))
	);
	const tags = parts.filter((_, i) => !hasReturned[i]).map((part) => part?.[2]);
	const haveTags =
		tags.length > 1 &&
		new Set(tags).size === tags.length &&
		parts.every((part) => part !== null && part[1] === first?.[1] && part[2]!.length <= LONGEST_TAG);
	const sign = parts.some((part) => /^v\d/.test(part?.[2] ?? '')) ? '#' : 'v';
	return [...images.keys()].map((key, i) => [key, haveTags ? parts[i]![2]! : `${sign}${i + 1}`]);
}
