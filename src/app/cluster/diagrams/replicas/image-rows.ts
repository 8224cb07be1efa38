import type { ImageName } from '../../../../core/trace-events.ts';
import { imageName, shortDigest } from '../../../../core/view/text/names.ts';
import type { ImagesView, LoginMark, RegistryMark } from '../../../../core/view/replicas/images.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { firstThatFits, textWidth, wrap, wrapName } from '../layout/text.ts';

/** The layout of a node's or registry's list of images. Positions are relative to the list's top left corner. */
export interface ImageRows extends Extent {
	key: string;
	labels: ImageLabel[];
	images: (Box & { label: string; labels: ImageLabel[] })[];
}

export interface ImageLabel {
	/** A 'key' or a 'no key' has an icon in the `KEY_WIDTH` px before `x`. */
	kind: 'title' | 'note' | 'name' | 'digest' | 'key' | 'no key';
	text: string;
	x: number;
	y: number;
}

export interface ImagePlacer {
	onNode(machine: string, width: number): ImageRows;
	registries(width: number): ImageRows[];
}

const ROW = { height: 16, baseline: 12, inset: 3, space: 8, px: 11.5 };
const SHEET = { x: 9, y: 6, between: 22 };
const LIST = { x: ROW.inset, y: ROW.inset, between: 16 };
export const KEY_WIDTH = 18;
/** Maximum number of images drawn per node and per registry. The diagram's text alternative lists all images. */
const MAX_IMAGES = { node: 5, nodeIfOutdated: 3, registry: 12 };

export function imagePlacer({ machines, registries, logins }: ImagesView, { images: t }: ClusterTexts): ImagePlacer {
	// If a service runs an outdated image, keep the registry below the nodes in view.
	const most = registries.some(({ behind }) => behind.length > 0) ? MAX_IMAGES.nodeIfOutdated : MAX_IMAGES.node;
	return {
		onNode: (machine, width) =>
			nodeRows(machine, machines.get(machine) ?? [], logins.get(machine) ?? [], most, width, t),
		registries: (width) => registries.map((registry) => registryRows(registry, width, t))
	};
}

const note = (text: string, x: number, top: number): ImageLabel => ({ kind: 'note', text, x, y: top + ROW.baseline });
const firstOf = (all: ImageName[], max: number): ImageName[] => (all.length > max ? all.slice(0, max - 1) : all);
const monoWidth = (text: string): number => textWidth(text, ROW.px, 'mono');

/** Places texts and images from left to right, wrapping onto new lines as needed. */
class Flow {
	readonly labels: ImageLabel[] = [];
	readonly images: ImageRows['images'] = [];
	/** The width of a line. */
	readonly space: number;
	bottom: number;
	private x: number;
	private y: number;

	constructor(
		width: number,
		private readonly spacing: typeof SHEET,
		private readonly t: ClusterTexts['images']
	) {
		this.space = width - 2 * spacing.x;
		this.x = spacing.x;
		this.y = this.bottom = spacing.y;
	}

	/** Adds the first of `wordings` that fits on a line, or else the last one, wrapped. */
	say(kind: ImageLabel['kind'], wordings: readonly string[], gap = this.spacing.between): void {
		const icon = kind === 'key' || kind === 'no key' ? KEY_WIDTH : 0;
		const weight = kind === 'note' ? 500 : 600;
		const text = firstThatFits(wordings, this.space - icon, ROW.px, 'sans', weight) || wordings.at(-1)!;
		for (const [i, line] of wrap(text, this.space - icon, ROW.px, 'sans', weight).entries()) {
			const { x, y } = this.take(icon + textWidth(line, ROW.px, 'sans', weight), ROW.height, gap);
			this.labels.push({ ...note(line, x + icon, y), kind: icon > 0 && i > 0 ? 'title' : kind });
		}
	}

	/** Adds at most `most` images, and says how many are left out. */
	list(all: ImageName[], most: number, where: string): void {
		const shown = firstOf(all, most);
		for (const image of shown) {
			const row = imageRow(image, where, Math.min(this.space, imageWidth(image, this.t)), this.t);
			this.images.push({ ...row, ...this.take(row.width, row.height, this.spacing.between) });
		}
		if (shown.length < all.length) this.say('note', [this.t.more(all.length - shown.length)]);
	}

	private take(width: number, height: number, gap: number): { x: number; y: number } {
		if (this.x + width > this.spacing.x + this.space) [this.x, this.y] = [this.spacing.x, this.bottom];
		const { x, y } = this;
		this.x += width + gap;
		this.bottom = Math.max(this.bottom, y + height);
		return { x, y };
	}
}

function nodeRows(
	machine: string,
	all: ImageName[],
	logins: readonly LoginMark[],
	most: number,
	width: number,
	t: ClusterTexts['images']
): ImageRows {
	const flow = new Flow(width, LIST, t);
	const [first] = all;
	if (!first) flow.say('note', [t.none]);
	// The title isn't worth a line of its own.
	else if (textWidth(t.title, ROW.px) + ROW.space + imageWidth(first, t) <= flow.space)
		flow.say('note', [t.title], ROW.space);
	flow.list(all, most, machine);
	for (const login of logins) flow.say('key', t.login(login));
	return { key: machine, width, height: flow.bottom, labels: flow.labels, images: flow.images };
}

function registryRows(registry: RegistryMark, width: number, t: ClusterTexts['images']): ImageRows {
	const flow = new Flow(width, SHEET, t);
	const { users } = registry;
	const where = t.where(registry);
	flow.say('title', [t.registry], ROW.space);
	flow.say('note', [where, registry.machine || where], users ? ROW.space : SHEET.between);
	if (users) flow.say('title', [t.needsLogin]);
	flow.list(registry.images, MAX_IMAGES.registry, where);
	// We only know what has been pushed to a registry outside the cluster, so it may well have other images.
	if (registry.images.length === 0 && registry.machine !== '') flow.say('note', [t.none]);
	for (const { service, hasLogin } of users ?? []) flow.say(hasLogin ? 'key' : 'no key', [t.user(service, hasLogin)]);
	for (const one of registry.behind) flow.say('title', [t.behind(one)], ROW.space);
	return { key: registry.key, width, height: flow.bottom + SHEET.y, labels: flow.labels, images: flow.images };
}

/** Returns what follows an image's name: its digest, or a note that it has none. */
function digestOf(image: ImageName, t: ClusterTexts['images']): Pick<ImageLabel, 'kind' | 'text'> & { width: number } {
	if (image.digest === '') return { kind: 'note', text: t.notPushed, width: textWidth(t.notPushed, ROW.px) };
	const text = `@${shortDigest(image)}`;
	return { kind: 'digest', text, width: monoWidth(text) };
}

const imageWidth = (image: ImageName, t: ClusterTexts['images']): number =>
	Math.ceil(monoWidth(imageName(image)) + digestOf(image, t).width) + ROW.space + 1;

/** Lays out one image. The digest is right-aligned after the name, or goes on a new line if it doesn't fit. */
function imageRow(
	image: ImageName,
	where: string,
	width: number,
	t: ClusterTexts['images']
): Omit<ImageRows['images'][number], 'x' | 'y'> {
	const names = wrapName(imageName(image), width, ROW.px);
	const digest = digestOf(image, t);
	const x = width - digest.width;
	const last = names.length - (monoWidth(names.at(-1)!) + ROW.space <= x ? 1 : 0);
	const labels = names.map((name, i): ImageLabel => ({ ...note(name, 0, i * ROW.height), kind: 'name' }));
	labels.push({ ...note(digest.text, x, last * ROW.height), kind: digest.kind });
	return { width, height: (last + 1) * ROW.height, label: t.label(image, where), labels };
}
