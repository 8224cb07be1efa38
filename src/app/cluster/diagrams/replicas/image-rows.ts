import type { ImageName } from '../../../../core/trace-events.ts';
import { imageName, shortDigest } from '../../../../core/view/text/names.ts';
import type { ImagesView, RegistryMark } from '../../../../core/view/replicas/images.ts';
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
	kind: 'title' | 'note' | 'name' | 'digest';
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
/** Maximum number of images drawn per node and per registry. The diagram's text alternative lists all images. */
const MAX_IMAGES = { node: 5, nodeIfOutdated: 3, registry: 12 };

export function imagePlacer({ machines, registries }: ImagesView, { images: t }: ClusterTexts): ImagePlacer {
	// If a service runs an outdated image, keep the registry below the nodes in view.
	const most = registries.some(({ behind }) => behind.length > 0) ? MAX_IMAGES.nodeIfOutdated : MAX_IMAGES.node;
	return {
		onNode: (machine, width) => nodeRows(machine, machines.get(machine) ?? [], most, width, t),
		registries: (width) => registries.map((registry) => registryRows(registry, width, t))
	};
}

const note = (text: string, x: number, top: number): ImageLabel => ({ kind: 'note', text, x, y: top + ROW.baseline });
const firstOf = (all: ImageName[], max: number): ImageName[] => (all.length > max ? all.slice(0, max - 1) : all);
const monoWidth = (text: string): number => textWidth(text, ROW.px, 'mono');

/** Lays out a node's images as a vertical list under a heading. */
function nodeRows(
	machine: string,
	all: ImageName[],
	most: number,
	width: number,
	t: ClusterTexts['images']
): ImageRows {
	const space = width - 2 * ROW.inset;
	const labels = [note(all.length === 0 ? t.none : t.title, ROW.inset, ROW.inset)];
	const digest = firstThatFits([t.digest], space - textWidth(t.title, ROW.px) - ROW.space, ROW.px);
	if (all.length > 0) labels.push(note(digest, width - ROW.inset - textWidth(digest, ROW.px), ROW.inset));
	let y = ROW.inset + ROW.height;
	const images = firstOf(all, most).map((image) => {
		const row = { ...imageRow(image, machine, space, t), x: ROW.inset, y };
		y += row.height;
		return row;
	});
	if (images.length < all.length) {
		labels.push(note(t.more(all.length - images.length), ROW.inset, y));
		y += ROW.height;
	}
	return { key: machine, width, height: y, labels, images };
}

/** Lays out a registry's name and images from left to right, wrapping onto new lines as needed. */
function registryRows(registry: RegistryMark, width: number, t: ClusterTexts['images']): ImageRows {
	const space = width - 2 * SHEET.x;
	const next = { x: SHEET.x, y: SHEET.y };
	let bottom = SHEET.y;
	const take = (needed: number, height: number, gap: number): { x: number; y: number } => {
		if (next.x + needed > SHEET.x + space) Object.assign(next, { x: SHEET.x, y: bottom });
		const at = { ...next };
		next.x += needed + gap;
		bottom = Math.max(bottom, at.y + height);
		return at;
	};
	const say = (text: string, gap: number): ImageLabel => {
		const { x, y } = take(textWidth(text, ROW.px, 'sans', 600), ROW.height, gap);
		return note(text, x, y);
	};
	const where = t.where(registry);
	const labels: ImageLabel[] = [
		{ ...say(t.registry, ROW.space), kind: 'title' },
		say(firstThatFits([where, registry.machine], space, ROW.px), SHEET.between)
	];
	const images = firstOf(registry.images, MAX_IMAGES.registry).map((image) => {
		const needed = Math.ceil(monoWidth(`${imageName(image)}@${shortDigest(image)}`)) + ROW.space + 1;
		const row = imageRow(image, where, Math.min(space, needed), t);
		return { ...row, ...take(row.width, row.height, SHEET.between) };
	});
	const left = registry.images.length - images.length;
	if (images.length === 0 || left > 0) labels.push(say(left > 0 ? t.more(left) : t.none, SHEET.between));
	for (const line of registry.behind.flatMap((one) => wrap(t.behind(one), space, ROW.px, 'sans', 600)))
		labels.push({ ...say(line, ROW.space), kind: 'title' });
	return { key: registry.key, width, height: bottom + SHEET.y, labels, images };
}

/** Lays out one image. The digest is right-aligned after the name, or goes on a new line if it doesn't fit. */
function imageRow(
	image: ImageName,
	where: string,
	width: number,
	t: ClusterTexts['images']
): Omit<ImageRows['images'][number], 'x' | 'y'> {
	const names = wrapName(imageName(image), width, ROW.px);
	const isPushed = image.digest !== '';
	const text = isPushed ? `@${shortDigest(image)}` : t.notPushed;
	const x = width - (isPushed ? monoWidth(text) : textWidth(text, ROW.px));
	const last = names.length - (monoWidth(names.at(-1)!) + ROW.space <= x ? 1 : 0);
	const labels = names.map((name, i): ImageLabel => ({ ...note(name, 0, i * ROW.height), kind: 'name' }));
	labels.push({ ...note(text, x, last * ROW.height), kind: isPushed ? 'digest' : 'note' });
	return { width, height: (last + 1) * ROW.height, label: t.label(image, where), labels };
}
