// Lays out images and passwords as chips: in the machines' rows, and on the registries' sheets below the panel.
import {
	ageOfImage,
	distinctImages,
	lastName,
	type ImagesView,
	type RegistryMark
} from '../../../../core/view/replicas/images.ts';
import { imageName, shortDigest } from '../../../../core/view/text/names.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { labelAt, linesIn, mono, sans, widthIn, type Font, type Label, type Tone } from '../layout/labels.ts';
import { Lines } from '../layout/lines.ts';
import { seat, seated, type Item } from './seats.ts';

export interface Chip extends Item {
	icon: 'image' | 'key' | 'no key';
	/** The chip's accessible name. */
	label: string;
}

/** A registry's sheet. Its labels and chips are relative to its top left corner. */
export interface RegistrySheet extends Extent {
	key: string;
	labels: Label[];
	chips: (Chip & Box)[];
}

export interface ImagePlacer {
	/** Returns alternative lists of a machine's chips, the most detailed first. */
	onNode(machine: string, width: number): Chip[][];
	registries(width: number): RegistrySheet[];
}

type Texts = ClusterTexts['images'];

const CHIP = { left: 20, right: 7, between: 5, line: 13, pad: 2, gap: 3 };
const SHEET_PAD = 6;
const NAME = mono(11, 500);
/** The most images that a node or a registry shows. The text alternative lists all of them. */
const MAX_IMAGES = 4;

export function imagePlacer(view: ImagesView, { images: t }: ClusterTexts): ImagePlacer {
	const pushed = new Set(view.registries.flatMap(({ images }) => images.map(lastName)));
	function imageChips(all: ReturnType<typeof distinctImages>, most: number, where: string, width: number): Chip[] {
		const shown = all.slice(0, most).map(({ image, name, age }, i) => {
			// The image that was tagged for a registry also keeps the name that it was built with.
			const local = name === imageName(image) && pushed.has(name) ? t.local : t.notPushed;
			const detail = image.digest === '' ? local : age === 'other' ? `@${shortDigest(image)}` : age ? t.age[age] : '';
			return chip(`${where} ${i}`, 'image', t.label(image, where), [name, NAME], detail, width);
		});
		const more = all.length - shown.length;
		return more > 0 ? [...shown, chip(`${where} more`, 'image', t.more(more), [`+${more}`, NAME], '', width)] : shown;
	}
	return {
		onNode(machine, width) {
			const images = distinctImages(view, machine);
			const logins = (wording: number): Chip[] =>
				(view.logins.get(machine) ?? []).map((login, i) =>
					chip(`${machine} login ${i}`, 'key', t.loginSentence(login), [t.login(login)[wording]!, sans(11)], '', width)
				);
			return [
				[...imageChips(images, MAX_IMAGES, machine, width), ...logins(0)],
				...[MAX_IMAGES, 2, 1, 0].map((most) => [...imageChips(images, most, machine, width), ...logins(1)])
			];
		},
		registries: (width) =>
			view.registries.map((registry) => {
				const images = registry.images
					.toReversed()
					.map((image) => ({ image, name: lastName(image), age: ageOfImage(view, image) }));
				return sheetOf(registry, imageChips(images, MAX_IMAGES, t.where(registry), width - 2 * SHEET_PAD), width, t);
			})
	};
}

/** Wraps a chip's text to fit into `most` px. Its detail follows on the last line, or else on a new one. */
function chip(
	key: string,
	icon: Chip['icon'],
	label: string,
	[text, font]: [string, Font],
	detail: string,
	most: number
): Chip {
	const room = most - CHIP.left - CHIP.right;
	const tone: Tone = icon === 'no key' ? 'bad' : 'ink';
	const middleOf = (line: number): number => CHIP.pad + (line + 0.5) * CHIP.line;
	const labels = linesIn(text, room, font).map((line, i) => labelAt(line, CHIP.left, middleOf(i), font, tone));
	let lines = labels.length;
	if (detail !== '') {
		const detailFont = detail.startsWith('@') ? NAME : sans(11, 600);
		const after = labels.at(-1)!.width + CHIP.between;
		const isBeside = after + widthIn(detail, detailFont) <= room;
		if (!isBeside) lines++;
		labels.push(labelAt(detail, CHIP.left + (isBeside ? after : 0), middleOf(lines - 1), detailFont, 'quiet'));
	}
	const width = Math.max(...labels.map(({ x, width }) => x + width)) + CHIP.right;
	return { key, icon, label, labels, width, height: lines * CHIP.line + 2 * CHIP.pad, rank: [3] };
}

function sheetOf(registry: RegistryMark, images: readonly Chip[], width: number, t: Texts): RegistrySheet {
	const { key, name, machine, users, behind } = registry;
	const lines = new Lines(SHEET_PAD, width - 2 * SHEET_PAD, SHEET_PAD - 2);
	lines.add(machine === '' ? t.registry : t.registryOn(machine), sans(11, 600), 'ink');
	if (machine === '') lines.add(name, NAME, 'quiet');
	if (users) lines.add(t.needsLogin, sans(11), 'quiet');
	// We only know what has been pushed to a registry outside the cluster, so it may well have other images.
	if (images.length === 0 && machine !== '') lines.add(t.none, sans(11), 'quiet');
	const keys = (users ?? []).map(({ service, hasLogin }) => {
		const label = t.userSentence(service, name, hasLogin);
		const text = t.user(service, hasLogin);
		return chip(`${key} ${service}`, hasLogin ? 'key' : 'no key', label, [text, sans(11)], '', lines.width);
	});
	const all = [...images, ...keys];
	const seating = seat([all], lines.width, CHIP.gap);
	const chips = seated(all, seating, { x: lines.x, y: lines.y + CHIP.gap });
	if (all.length > 0) lines.y += seating.height + 2 * CHIP.gap;
	for (const one of behind) lines.add(t.behind(one), sans(11, 600), 'ink');
	return { key, width, height: lines.y + SHEET_PAD - 2, labels: lines.labels, chips };
}
