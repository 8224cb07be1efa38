import type { CommandContext } from '../../context.ts';
import { humanSize, shortId } from '../../format/units.ts';
import type { ImageSummary, ManifestSummary } from '../../../api/wire/image.ts';
import { byteLength } from '../../../sim/utf8.ts';
import type { Process } from '../../../sim/process.ts';
import { infoPrefix } from '../info-message.ts';

/** ANSI colour codes. Source: clients 28.2.2 and 29.5.2; docker/cli cli/command/image/tree.go, internal/tui. */
const COLORS = {
	warning: '\x1b[93m',
	title: '\x1b[39m\x1b[1m',
	name: '\x1b[34m\x1b[1m',
	untagged: '\x1b[39m\x1b[2m',
	plain: '\x1b[39m'
} as const;

type Color = keyof typeof COLORS | undefined;

const WARNING = "WARNING: This is an experimental feature. The output may change and shouldn't be depended on.";
const IN_USE = '\x1b[38;5;0m\x1b[48;5;14m U \x1b[0m';
const UNTAGGED = '<untagged>';
const BRANCH = '└─ ';
const GAP = '   ';
const MIN_NAMES = 12;

/** The column values for an image or for one of its platforms. */
interface Details {
	id: string;
	diskBytes: number;
	contentBytes: number;
	isInUse: boolean;
}

interface Entry extends Details {
	names: string[];
	platforms: (Details & { name: string })[];
}

interface Column {
	title: string;
	width: number;
	isRight?: true;
	/** Formats the cell. Omitted for the EXTRA column, which shows the "in use" badge. */
	value?: (details: Details) => string;
}

const DETAILS: readonly Column[] = [
	{ title: 'ID', width: 12, value: ({ id }) => shortId(id) },
	{ title: 'DISK USAGE', width: 10, isRight: true, value: ({ diskBytes }) => humanSize(diskBytes, 3) },
	{ title: 'CONTENT SIZE', width: 12, isRight: true, value: ({ contentBytes }) => humanSize(contentBytes, 3) },
	{ title: 'EXTRA', width: 5 }
];

/**
 * Prints the layout of `docker images --tree`, which Docker 29 also uses by default.
 * @param isExpanded true to list each image with its platforms, false for one line per name
 */
export function* printTree(
	context: CommandContext,
	images: readonly ImageSummary[],
	isExpanded: boolean
): Process<void> {
	const { imagesByName } = context.era.capabilities;
	const terminal = context.sys.terminal(1);
	const isColored = terminal !== undefined && !(imagesByName && context.sys.env.get('NO_COLOR'));
	const paint = (color: Color, text: string): string =>
		// Docker 28.2 prints the header in bold even if stdout isn't a terminal.
		color !== undefined && (isColored || (color === 'title' && !imagesByName))
			? `${COLORS[color]}${text}\x1b[0m`
			: text;
	const entries = imagesByName ? byName(images, isExpanded) : byAge(images);
	const width = terminal ? Math.max(20, terminal.columns) : imagesByName ? Infinity : 80;
	const { names, columns } = fitColumns(width, entries, imagesByName);
	const cell = (color: Color, text: string, wide: number, isRight?: true): string => {
		const shown = text.length > wide && !imagesByName ? `${text.slice(0, wide - 1)}…` : text;
		const space = ' '.repeat(Math.max(0, wide - shown.length));
		return isRight ? space + paint(color, shown) : paint(color, shown) + space;
	};
	const mark = ({ isInUse }: Details, wide: number): string => {
		if (!isInUse) return ' '.repeat(wide);
		return isColored ? IN_USE + ' '.repeat(wide - ' U '.length) : 'U'.padEnd(wide);
	};
	const line = (first: string, details: Details): string => {
		const cells = columns.map(({ value, width: wide, isRight }) =>
			value ? cell('plain', value(details), wide, isRight) : mark(details, wide)
		);
		return [first, ...cells].join(GAP);
	};

	const titles = columns.map(({ title, width: wide, isRight }) => cell('title', title, wide, isRight));
	const lines = imagesByName ? [] : [paint('warning', WARNING), legend(width, isColored, ' '), ''];
	if (imagesByName && terminal) lines.push(legend(width, isColored, ''));
	lines.push([cell('title', 'IMAGE', names), ...titles].join(GAP));
	const isSpaced = entries.some(({ platforms }) => platforms.length > 0);
	for (const entry of entries) {
		// A name that is too long gets a line of its own.
		const isTooLong = imagesByName && (entry.names.at(-1)?.length ?? 0) > names;
		const above = isTooLong ? entry.names : entry.names.slice(0, -1);
		lines.push(...above.map((name) => (imagesByName ? cell('name', name, names) : paint('name', name))));
		const last = entry.names.at(-1);
		const first = last === undefined ? cell('untagged', UNTAGGED, names) : cell('name', last, names);
		lines.push(line(isTooLong ? ' '.repeat(names) : first, entry));
		for (const [i, platform] of entry.platforms.entries()) {
			const branch = i === entry.platforms.length - 1 ? BRANCH : '├─ ';
			lines.push(line(cell('plain', branch + platform.name, names), platform));
		}
		if (isSpaced) lines.push('');
	}
	yield* context.print(`${lines.join('\n')}\n`);
}

/** Returns the right-aligned legend for the "in use" badge. */
function legend(width: number, isColored: boolean, end: string): string {
	const text = `${infoPrefix(isColored)} ${isColored ? IN_USE : 'U'} In Use${end}`;
	return ' '.repeat(Math.max(0, width - text.replace(/\x1b\[[\d;]*m/g, '').length)) + text;
}

/** Returns the columns that fit into `width`, and the width of the name column. */
function fitColumns(
	width: number,
	entries: readonly Entry[],
	countsUntagged: boolean
): { names: number; columns: Column[] } {
	let remaining = width;
	const columns: Column[] = [];
	for (const column of DETAILS) {
		if (remaining - column.width - GAP.length < MIN_NAMES) break;
		remaining -= column.width + GAP.length;
		columns.push(column);
	}
	const widths = entries.flatMap(({ names, platforms }) => [
		...(names.length === 0 && countsUntagged ? [UNTAGGED] : names).map((name) => name.length),
		// The real client measures the tree prefix in bytes, not characters.
		...platforms.map(({ name }) => byteLength(BRANCH + name))
	]);
	return { names: Math.min(remaining, Math.max('IMAGE'.length, ...widths)), columns };
}

/** Sorts images newest first, and each image's names longest first. */
function byAge(images: readonly ImageSummary[]): Entry[] {
	return [...images]
		.sort((a, b) => b.Created - a.Created)
		.map((image) => entryOf(image, true))
		.map((entry) => ({
			...entry,
			names: entry.names.sort((a, b) => b.length - a.length),
			isInUse: entry.platforms.some(({ isInUse }) => isInUse)
		}));
}

/** Sorts images by name, with untagged images last. */
function byName(images: readonly ImageSummary[], isExpanded: boolean): Entry[] {
	const entries = images.flatMap((image) => {
		const entry = entryOf(image, isExpanded);
		const names = entry.names.sort();
		return isExpanded || names.length === 0 ? [entry] : names.map((name) => ({ ...entry, names: [name] }));
	});
	const named = entries.filter(({ names }) => names.length > 0).sort((a, b) => (a.names[0]! < b.names[0]! ? -1 : 1));
	return [...named, ...entries.filter(({ names }) => names.length === 0)];
}

function entryOf({ Id, RepoTags, Size, Containers, Manifests = [] }: ImageSummary, withPlatforms: boolean): Entry {
	const platforms = Manifests.flatMap(platformOf);
	return {
		id: Id,
		names: [...(RepoTags ?? [])],
		diskBytes: Size,
		contentBytes: Manifests.reduce((sum, manifest) => sum + manifest.Size.Content, 0),
		isInUse: Containers > 0 || platforms.some(({ isInUse }) => isInUse),
		platforms: withPlatforms ? platforms : []
	};
}

function platformOf({ ID, Size, ImageData }: ManifestSummary): Entry['platforms'] {
	if (!ImageData) return [];
	const { os, architecture, variant } = ImageData.Platform;
	const name = [os, architecture, variant].filter(Boolean).join('/');
	const isInUse = (ImageData.Containers ?? []).length > 0;
	return [{ name, id: ID, diskBytes: Size.Total, contentBytes: Size.Content, isInUse }];
}
