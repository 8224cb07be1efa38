import type { ServiceSummary, ServiceVersion, TaskSummary } from '../trace-events.ts';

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
const LONGEST_TAG = 12;

/**
 * The versions of a service's tasks. Only a change that replaces tasks makes a new one, by the rule that SwarmKit's updates
 * follow: scaling or another update delay doesn't. They're shown during an update, and as long as there are several images.
 */
export class Versions {
	/** Whether there are several that have to be told apart. */
	readonly matter: boolean;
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
		// A real swarm may have tasks from before we began to look.
		const all = [...[...tasks].sort((a, b) => a.createdAt - b.createdAt), service];
		const known = all.reduce((versions, one) => withVersion(versions, one), service.versions ?? []);
		this.labels = new Map(known.map(({ key, label }) => [key, label]));
		this.matter = tasks.some((task) => !this.isWanted(task) && (isUpdating(service) || task.image !== service.image));
	}

	/** '' where versions don't matter. */
	get wanted(): string {
		return this.matter ? this.labels.get(this.wantedKey)! : '';
	}

	/** '' where versions don't matter. */
	labelOf(task: TaskSummary): string {
		return this.matter ? (this.labels.get(templateKey(task)) ?? '') : '';
	}

	/** Those that have to move don't count as done, though they have the wanted version. */
	isWanted(task: TaskSummary): boolean {
		return templateKey(task) === this.wantedKey && !this.toMove.has(task.id);
	}
}

type Template = Pick<TaskSummary, 'template' | 'image'>;

export function templateKey({ template, image }: Template): string {
	return template === undefined ? image : String(template);
}

/**
 * Adds a version, unless it's known. Its label is its image's tag, and never changes. Further versions with the same tag are
 * numbered: 'v3', 'v3 #2'.
 * @param isInUse whether tasks of a version are still around
 */
export function withVersion(
	known: readonly ServiceVersion[],
	template: Template,
	isInUse: (key: string) => boolean = () => true
): readonly ServiceVersion[] {
	const key = templateKey(template);
	if (known.some((version) => version.key === key)) return known;
	const { image } = template;
	const name = nameOf(image, known[0]?.image ?? image);
	const namesakes = known.filter(({ label }) => label.replace(/ ?#\d+$/, '') === name);
	const [first] = namesakes;
	// Docker 29 pins a new service's image, but not an update's. After v1, v2 and v1 again, it's still called v1.
	const hasReturned =
		namesakes.length === 1 && first !== known.at(-1) && first!.image.startsWith(`${image}@`) && !isInUse(first!.key);
	const number = new Set(namesakes.map(({ label }) => label)).size + 1;
	const label = name !== '' && (!first || hasReturned) ? name : `${name} #${number}`.trim();
	return [...known, { key, image, label }];
}

/** Its tag, or its name if only that differs from the first image's. '' if it's too long. */
function nameOf(image: string, first: string): string {
	const partsOf = (full: string): string[] => shortImage(full).replace(/.*\//, '').split(':');
	const [name = '', tag = 'latest'] = partsOf(image);
	const [firstName, firstTag = 'latest'] = partsOf(first);
	// A commit's hash is shortened as Git does it.
	const label = tag === firstTag && name !== firstName ? name : tag.replace(/^([0-9a-f]{7})[0-9a-f]{33}$/, '$1');
	return label.length <= LONGEST_TAG ? label : '';
}
