import { listFormat } from '../format-flag.ts';
import { type Column, type Command } from '../../command.ts';
import type { CommandContext } from '../../context.ts';
import type { Process } from '../../../sim/process.ts';
import { encodeFilters } from '../../engine-client.ts';
import { parseImage } from '../../format/image-name.ts';
import { printList } from '../../format/print-list.ts';
import { unixTimeString } from '../../../formats/go-time.ts';
import { humanDuration, humanSize, shortId } from '../../format/units.ts';
import type { ImageSummary } from '../../../api/wire/image.ts';
import type { FlagValues } from '../../flags.ts';
import { CliError } from '../../errors.ts';
import { filtersOf } from '../list-filters.ts';
import { printTree } from './tree-view.ts';

export interface ImageRow {
	image: ImageSummary;
	repository: string;
	tag: string;
	digest: string;
	truncate: boolean;
	nowMs: number;
}

const NONE = '<none>';

export const imageColumns: Column<ImageRow>[] = [
	{ name: 'ID', header: 'IMAGE ID', value: ({ image, truncate }) => (truncate ? shortId(image.Id) : image.Id) },
	{ name: 'Repository', header: 'REPOSITORY', value: ({ repository }) => repository },
	{ name: 'Tag', header: 'TAG', value: ({ tag }) => tag },
	{ name: 'Digest', header: 'DIGEST', value: ({ digest }) => digest },
	{
		name: 'CreatedSince',
		header: 'CREATED',
		value: ({ image, nowMs }) => (image.Created > 0 ? `${humanDuration(nowMs - image.Created * 1000)} ago` : 'N/A')
	},
	{ name: 'CreatedAt', header: 'CREATED AT', value: ({ image }) => unixTimeString(image.Created) },
	{ name: 'Size', header: 'SIZE', value: ({ image }) => humanSize(image.Size, 3) },
	// The engine reports -1 if it didn't count the containers.
	{ name: 'Containers', header: 'CONTAINERS', value: ({ image }) => formatIfKnown(image.Containers, String) },
	{ name: 'VirtualSize', header: 'SIZE', until: '28.2', value: ({ image }) => humanSize(image.Size) },
	{ name: 'SharedSize', header: 'SHARED SIZE', value: ({ image }) => formatIfKnown(image.SharedSize, humanSize) },
	{
		name: 'UniqueSize',
		header: 'UNIQUE SIZE',
		value: ({ image }) => (image.SharedSize === -1 ? 'N/A' : humanSize(image.Size - image.SharedSize))
	}
];

function formatIfKnown(amount: number, show: (amount: number) => string): string {
	return amount === -1 ? 'N/A' : show(amount);
}

export const ls: Command = {
	path: 'image ls',
	also: ['images'],
	aliases: ['image ls', 'image list', 'images'],
	use: '[OPTIONS] [REPOSITORY[:TAG]]',
	short: 'List images',
	was: { '19.03': { aliases: ['image ls', 'image images', 'image list'] } },
	flags: [
		{
			name: 'all',
			short: 'a',
			type: 'bool',
			text: 'Show all images (default hides intermediate and dangling images)',
			was: { '28.2': { text: 'Show all images (default hides intermediate images)' } }
		},
		{ name: 'digests', type: 'bool', text: 'Show digests' },
		{ name: 'filter', short: 'f', type: 'filter', text: 'Filter output based on conditions provided' },
		listFormat('images'),
		{ name: 'no-trunc', type: 'bool', text: "Don't truncate output" },
		{
			name: 'quiet',
			short: 'q',
			type: 'bool',
			text: 'Only show image IDs',
			was: { '19.03': { text: 'Only show numeric IDs' } }
		},
		{ name: 'tree', type: 'bool', api: '1.47', text: 'List multi-platform images as a tree (EXPERIMENTAL)' }
	],
	args: { min: 0, max: 1 },
	completes: 'image',
	*run(context) {
		const { flags, args } = context;
		const filters = filtersOf(flags);
		if (args[0] !== undefined) (filters.reference ??= []).push(args[0]);
		const { imagesByName } = context.era.capabilities;
		const isTree = flags.bool('tree');
		if (isTree) checkTreeFlags(flags);
		const isByName = imagesByName && treeConflict(flags) === undefined;
		const listed = yield* context.engine.get<ImageSummary[]>('/images/json', {
			all: flags.bool('all') ? '1' : undefined,
			filters: encodeFilters(filters),
			manifests: isTree || isByName ? '1' : undefined
		});
		const asksForUntagged = filters.dangling !== undefined && !filters.dangling.includes('false');
		const hidesUntagged = !flags.bool('all') && (imagesByName ? !asksForUntagged : isTree);
		const images = hidesUntagged ? listed.filter(hasName) : listed;
		if (isTree || (isByName && context.config.string('imagesFormat') === '')) {
			yield* printTree(context, images, isTree);
			yield* printAmbiguousHint(context, images);
			return 0;
		}
		const truncate = !flags.bool('no-trunc');
		const digests = flags.bool('digests');
		const needsDigests = digests || flags.string('format').includes('{{.Digest}}');
		const rows = images.flatMap((image) =>
			rowsOf(image, { digests, needsDigests }).map((row) => ({ ...row, truncate, nowMs: context.nowMs }))
		);
		yield* printList(context, {
			setting: 'imagesFormat',
			format: flags.string('format'),
			table: `{{.Repository}}\t{{.Tag}}\t${digests ? '{{.Digest}}\t' : ''}{{.ID}}\t{{.CreatedSince}}\t{{.Size}}`,
			columns: imageColumns,
			rows,
			raw: `repository: {{.Repository}}\ntag: {{.Tag}}\n${digests ? 'digest: {{.Digest}}\n' : ''}image_id: {{.ID}}\ncreated_at: {{.CreatedAt}}\nvirtual_size: {{.Size}}\n`,
			quietRaw: 'image_id: {{.ID}}',
			typeName: '*formatter.imageContext',
			quiet: flags.bool('quiet') ? ({ image }) => (truncate ? shortId(image.Id) : image.Id) : undefined
		});
		yield* printAmbiguousHint(context, images);
		return 0;
	}
};

function hasName({ RepoTags }: ImageSummary): boolean {
	return (RepoTags ?? []).some((name) => name !== `${NONE}:${NONE}`);
}

/**
 * Returns the name of the first flag that conflicts with `--tree`, for the error message. Source: docker/cli
 * cli/command/image/list.go.
 */
function treeConflict(flags: FlagValues): string | undefined {
	const others = { quiet: 'quiet', 'no-trunc': 'no-trunc', digests: 'show-digest' };
	const given = Object.entries(others).find(([name]) => flags.bool(name));
	return given?.[1] ?? (flags.string('format') === '' ? undefined : 'format');
}

/** @throws CliError */
function checkTreeFlags(flags: FlagValues): void {
	const other = treeConflict(flags);
	if (other !== undefined) throw new CliError(`--${other} is not yet supported with --tree`);
}

const VERBS = 'build history import inspect list load ls prune pull push rm save tag'.split(' ');

/** Prints a hint if the user typed something like `docker images ls` instead of `docker image ls`. */
function* printAmbiguousHint(context: CommandContext, images: readonly ImageSummary[]): Process<void> {
	const [word = ''] = context.args;
	const { verbHint } = context.era.capabilities;
	if (verbHint === undefined || images.length > 0 || context.path !== 'images' || !VERBS.includes(word)) return;
	yield* context.warn(`${verbHint}No images found matching "${word}": did you mean "docker image ${word}"?`);
}

/**
 * Returns an image's table rows: one per tag, or one per tag and digest if digests are shown. Untagged images get the
 * tag `<none>`. Source: docker/cli formatter, imageFormatTaggedAndDigest.
 */
function rowsOf(
	image: ImageSummary,
	{ digests: withDigests, needsDigests }: { digests: boolean; needsDigests: boolean }
): { image: ImageSummary; repository: string; tag: string; digest: string }[] {
	const digestsOf = new Map<string, string[]>();
	for (const text of image.RepoDigests ?? []) {
		const parsed = parseImage(text);
		if (parsed?.digest) digestsOf.set(parsed.familiar, [...(digestsOf.get(parsed.familiar) ?? []), parsed.digest]);
	}
	const rows: { image: ImageSummary; repository: string; tag: string; digest: string }[] = [];
	const named = new Set<string>();
	for (const text of image.RepoTags ?? []) {
		const parsed = parseImage(text);
		if (!parsed?.tag) continue;
		named.add(parsed.familiar);
		const digests = needsDigests ? (digestsOf.get(parsed.familiar) ?? []) : [];
		for (const digest of digests.length > 0 ? digests : [NONE])
			rows.push({ image, repository: parsed.familiar, tag: parsed.tag, digest });
	}
	for (const [repository, digests] of digestsOf) {
		if (named.has(repository)) continue;
		for (const digest of withDigests ? digests : ['']) rows.push({ image, repository, tag: NONE, digest });
	}
	return rows.length > 0 ? rows : [{ image, repository: NONE, tag: NONE, digest: NONE }];
}
