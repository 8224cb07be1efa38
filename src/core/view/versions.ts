import type { ServiceSummary, ServiceVersion, TaskSummary } from '../trace-events.ts';
import { isEnded } from './task-states.ts';

/** Removes the digest and the default `docker.io/library/` prefix from an image name. */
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

/** Maximum length of a version label that fits in a task's box. */
const MAX_LABEL_LENGTH = 12;

/** What tells a task from those of another version that has the same tag. */
export type Difference = `${'old' | 'new'} ${'settings' | 'image'}`;

/** Removes the number that tells versions with the same tag apart, unless that's all there is. */
export const withoutNumber = (label: string): string => label.replace(/ #\d+$/, '');

/** A reference without a digest counts as the same image, because an update may drop the digest. */
function isSameImage(a: string, b: string): boolean {
	return a.includes('@') && b.includes('@') ? a === b : shortImage(a) === shortImage(b);
}

/**
 * Assigns version labels to a service's tasks. Only changes that make SwarmKit replace tasks create a new version, so
 * scaling doesn't. Labels are shown during an update, and while tasks have different images.
 */
export class Versions {
	/** True if the tasks have different versions, so that labels should be shown. */
	readonly matter: boolean;
	private readonly shown: ShownVersions;
	private readonly wantedKey: string;
	private readonly toMove: ReadonlySet<string>;
	private readonly service: ServiceSummary;
	/** The newest task that the current version replaces, while it's there or the update goes on. */
	private readonly replaced: TaskSummary | undefined;

	/**
	 * @param tasks the service's tasks, including those that have ended
	 * @param toMove IDs of the tasks that only need to move to another node
	 */
	constructor(service: ServiceSummary, tasks: readonly TaskSummary[], toMove: readonly string[] = []) {
		this.toMove = new Set(toMove);
		this.wantedKey = templateKey(service);
		// Also collect versions from the tasks, because a real swarm may have tasks from before we connected.
		const all = [...[...tasks].sort((a, b) => a.createdAt - b.createdAt), service];
		const known = all.reduce((versions, one) => withVersion(versions, one), service.versions ?? []);
		this.shown = shownVersions(known);
		this.matter = tasks.some((task) => !this.isWanted(task) && (isUpdating(service) || task.image !== service.image));
		this.service = service;
		this.replaced = tasks
			.filter((task) => !this.isWanted(task) && (isUpdating(service) || !isEnded(task.state)))
			.sort((a, b) => a.createdAt - b.createdAt)
			.at(-1);
	}

	/** The label of the service's current version, or '' if labels aren't shown. */
	get wanted(): string {
		return this.matter ? this.shown.get(this.wantedKey)!.label : '';
	}

	/** Returns a task's version label, or '' if labels aren't shown. */
	labelOf(task: TaskSummary): string {
		return this.matter ? (this.shown.get(templateKey(task))?.label ?? '') : '';
	}

	isSolid(task: TaskSummary): boolean {
		return this.shown.get(templateKey(task))?.isSolid ?? false;
	}

	/** Returns how a task differs from the other side of an update, if their tags don't tell. */
	differenceOf(task: TaskSummary): Difference | undefined {
		const isWanted = this.isWanted(task);
		const other = isWanted ? this.replaced : task;
		if (!this.matter || !other) return undefined;
		const [own, wanted] = [this.labelOf(other), this.wanted].map((label) => label.replace(/ ?#\d+$/, ''));
		if (own !== wanted) return undefined;
		const age = isWanted === this.service.updateState.startsWith('rollback') ? 'old' : 'new';
		return `${age} ${isSameImage(other.image, this.service.image) ? 'settings' : 'image'}`;
	}

	/** Returns true if the task has the current version and doesn't need to move to another node. */
	isWanted(task: TaskSummary): boolean {
		return templateKey(task) === this.wantedKey && !this.toMove.has(task.id);
	}
}

const partsOf = (image: string): string[] => shortImage(image).replace(/^.*\//m, '').split(':');

export const tagOf = (image: string): string => partsOf(image)[1] ?? 'latest';

type ShownVersions = ReadonlyMap<string, Pick<ServiceVersion, 'label' | 'isSolid'>>;

/** A list of versions only changes with an update, but every snapshot and diagram reads it. */
const shownByList = new WeakMap<readonly ServiceVersion[], ShownVersions>();

/**
 * Returns each version's label and look, by its key. The label is the image's name if no other version has that, because
 * tags of different images say nothing.
 */
function shownVersions(all: readonly ServiceVersion[]): ShownVersions {
	const cached = shownByList.get(all);
	if (cached) return cached;
	const names = all.map(({ image }) => partsOf(image)[0] ?? '');
	const counts = new Map<string, number>();
	for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
	const shown = new Map(
		all.map(({ key, label, isSolid }, i) => {
			const name = names[i]!;
			const isUnique = all.length > 1 && counts.get(name) === 1;
			return [key, { label: isUnique && name.length <= MAX_LABEL_LENGTH ? name : label, isSolid }];
		})
	);
	shownByList.set(all, shown);
	return shown;
}

type Template = Pick<TaskSummary, 'template' | 'image'>;

export function templateKey({ template, image }: Template): string {
	return template === undefined ? image : String(template);
}

/**
 * Returns `known` with the template's version added, if it's new. The label is the image's tag, numbered if the tag
 * repeats: 'v3', 'v3 #2'. A version gets the look that the one it replaces doesn't have, and keeps it.
 * @param isInUse returns true if a version still has tasks
 */
export function withVersion(
	known: readonly ServiceVersion[],
	template: Template,
	isInUse: (key: string) => boolean = () => true
): readonly ServiceVersion[] {
	const key = templateKey(template);
	// Tasks have recent versions, so search from the end.
	if (known.findLast((version) => version.key === key)) return known;
	const { image } = template;
	const name = nameOf(image, known[0]?.image ?? image);
	const namesakes = known.filter(({ label }) => label.replace(/ ?#\d+$/, '') === name);
	const [first] = namesakes;
	// Docker 29 pins the digest when it creates a service, but not on updates. Reuse the label when an update returns to
	// the original tag, although the references differ.
	const hasReturned =
		namesakes.length === 1 && first !== known.at(-1) && first!.image.startsWith(`${image}@`) && !isInUse(first!.key);
	const number = new Set(namesakes.map(({ label }) => label)).size + 1;
	const label = name !== '' && (!first || hasReturned) ? name : `${name} #${number}`.trim();
	const replaced = known.findLast((version) => isInUse(version.key)) ?? known.at(-1);
	const isSolid = hasReturned ? first!.isSolid : replaced?.isSolid === false;
	return [...known, { key, image, label, isSolid }];
}

/**
 * Returns a label for an image: its tag, or its name if only the name differs from `first`. Returns '' if the label is
 * too long.
 */
function nameOf(image: string, first: string): string {
	const [name = '', tag = 'latest'] = partsOf(image);
	const [firstName, firstTag = 'latest'] = partsOf(first);
	// Shorten a full commit hash to seven characters, as Git does.
	const label = tag === firstTag && name !== firstName ? name : tag.replace(/^([0-9a-f]{7})[0-9a-f]{33}$/, '$1');
	return label.length <= MAX_LABEL_LENGTH ? label : '';
}
