import { NO_ARGS, type Column, type Command } from '../../command.ts';
import type { CommandContext } from '../../context.ts';
import { CliError } from '../../errors.ts';
import { goJson } from '../../../formats/go-json.ts';
import { rowOf, wrapTemplateError } from '../../format/list.ts';
import { printList } from '../../format/print-list.ts';
import { rowObject } from '../../../template/encode.ts';
import { Row, Template, TemplateError } from '../../format/template.ts';
import { humanDuration, humanSize } from '../../format/units.ts';
import type { BuildCacheRecord } from '../../../api/wire/build.ts';
import { usageByKind } from '../../../api/wire/disk-usage.ts';
import type { DiskUsage, UsageByKind, UsageOfKind } from '../../../api/wire/system.ts';
import { isOlder } from '../../../era/api-version.ts';
import { rowsForEra } from '../../../era/rows.ts';
import type { Process } from '../../../sim/process.ts';
import { containerColumns, type ContainerRow } from '../container/ls.ts';
import { listFormat } from '../format-flag.ts';
import { imageColumns, type ImageRow } from '../image/ls.ts';
import { volumeColumns } from '../volume/ls.ts';

interface UsageRow extends UsageOfKind<unknown> {
	type: string;
	/** True to also show the reclaimable size as a percentage. */
	showPercent: boolean;
}

const usageColumns: Column<UsageRow>[] = [
	{ name: 'Type', header: 'TYPE', value: ({ type }) => type },
	{ name: 'TotalCount', header: 'TOTAL', value: ({ TotalCount }) => String(TotalCount) },
	{ name: 'Active', header: 'ACTIVE', value: ({ ActiveCount }) => String(ActiveCount) },
	{ name: 'Size', header: 'SIZE', value: ({ TotalSize }) => humanSize(TotalSize) },
	{
		name: 'Reclaimable',
		header: 'RECLAIMABLE',
		value: ({ Reclaimable: reclaimable, TotalSize: size, showPercent: withShare }) =>
			humanSize(reclaimable) + (withShare && size > 0 ? ` (${Math.trunc((reclaimable * 100) / size)}%)` : '')
	}
];

type CacheRow = BuildCacheRecord & { nowMs: number };

const ago = (time: string, nowMs: number): string => `${humanDuration(nowMs - Date.parse(time))} ago`;

const cacheColumns: Column<CacheRow>[] = [
	{ name: 'ID', header: 'CACHE ID', value: ({ ID }) => ID.slice(0, 12) },
	{ name: 'CacheType', header: 'CACHE TYPE', value: ({ Type }) => Type },
	{ name: 'Size', header: 'SIZE', value: ({ Size }) => humanSize(Size) },
	{ name: 'CreatedSince', header: 'CREATED', value: ({ CreatedAt, nowMs }) => ago(CreatedAt, nowMs) },
	{ name: 'LastUsedSince', header: 'LAST USED', value: ({ LastUsedAt, nowMs }) => ago(LastUsedAt, nowMs) },
	{ name: 'UsageCount', header: 'USAGE', value: ({ UsageCount }) => String(UsageCount) },
	{ name: 'Shared', header: 'SHARED', value: ({ Shared }) => String(Shared) }
];

const CONTAINER_TABLE =
	'{{.ID}}\t{{.Image}}\t{{.Command}}\t{{.LocalVolumes}}\t{{.Size}}\t{{.RunningFor}}\t{{.Status}}\t{{.Names}}';
const IMAGE_TABLE =
	'{{.Repository}}\t{{.Tag}}\t{{.ID}}\t{{.CreatedSince}}\t{{.Size}}\t{{.SharedSize}}\t{{.UniqueSize}}\t{{.Containers}}';
const CACHE_TABLE = cacheColumns.map(({ name }) => `{{.${name}}}`).join('\t');

/** Source: docker/cli cli/command/formatter/disk_usage.go; recorded by test/core/docker/real-client (system). */
export const df: Command = {
	path: 'system df',
	use: '[OPTIONS]',
	short: 'Show docker disk usage',
	api: '1.25',
	flags: [
		listFormat('images'),
		{ name: 'verbose', short: 'v', type: 'bool', text: 'Show detailed information on space usage' }
	],
	args: NO_ARGS,
	*run(context) {
		const usage = yield* readUsage(context);
		const format = context.flags.string('format');
		if (!context.flags.bool('verbose')) yield* printSummary(context, usage, format);
		else if (format === '' || format === 'table') yield* printDetails(context, usage);
		else yield* printByTemplate(context, usage, format);
		return 0;
	}
};

function* readUsage(context: CommandContext): Process<DiskUsage> {
	const { engine, flags, era } = context;
	const verbose = flags.bool('verbose') && !isOlder(era.client.apiVersion, '1.52') ? '1' : undefined;
	const usage = yield* engine.get<Partial<DiskUsage & UsageByKind>>('/system/df', { verbose });
	return {
		LayersSize: usage.LayersSize ?? 0,
		Images: usage.Images ?? usage.ImageUsage?.Items ?? [],
		Containers: usage.Containers ?? usage.ContainerUsage?.Items ?? [],
		Volumes: usage.Volumes ?? usage.VolumeUsage?.Items ?? [],
		BuildCache: usage.BuildCache ?? usage.BuildCacheUsage?.Items ?? []
	};
}

function* printSummary(context: CommandContext, usage: DiskUsage, format: string): Process<void> {
	const { ImageUsage, ContainerUsage, VolumeUsage, BuildCacheUsage } = usageByKind(usage);
	const used = ImageUsage.Items.filter(
		(image) => image.Containers !== 0 && image.Size !== -1 && image.SharedSize !== -1
	)
		.map((image) => image.Size - image.SharedSize)
		.reduce((sum, size) => sum + size, 0);
	const Reclaimable = context.era.capabilities.reclaimsOwnLayers ? ImageUsage.Reclaimable : usage.LayersSize - used;
	const rows: UsageRow[] = [
		{ type: 'Images', ...ImageUsage, Reclaimable, showPercent: true },
		{ type: 'Containers', ...ContainerUsage, showPercent: true },
		{ type: 'Local Volumes', ...VolumeUsage, showPercent: true },
		{ type: 'Build Cache', ...BuildCacheUsage, showPercent: false }
	];
	yield* printList(context, {
		format,
		table: '{{.Type}}\t{{.TotalCount}}\t{{.Active}}\t{{.Size}}\t{{.Reclaimable}}',
		columns: usageColumns,
		rows,
		typeName: '*formatter.diskUsageImagesContext'
	});
}

function* printDetails(context: CommandContext, usage: DiskUsage): Process<void> {
	const common = { format: '', typeName: '' };
	yield* context.print('Images space usage:\n\n');
	yield* printList(context, {
		...common,
		table: IMAGE_TABLE,
		columns: imageColumns,
		rows: imageRows(context, usage, true)
	});
	yield* context.print('\nContainers space usage:\n\n');
	yield* printList(context, {
		...common,
		table: CONTAINER_TABLE,
		columns: containerColumns,
		rows: containerRows(context, usage, true)
	});
	yield* context.print('\nLocal Volumes space usage:\n\n');
	yield* printList(context, {
		...common,
		table: '{{.Name}}\t{{.Links}}\t{{.Size}}',
		columns: volumeColumns,
		rows: usage.Volumes ?? []
	});
	yield* context.print(`\nBuild cache usage: ${humanSize(cacheSize(usage))}\n\n`);
	yield* printList(context, { ...common, table: CACHE_TABLE, columns: cacheColumns, rows: cacheRows(context, usage) });
}

function* printByTemplate(context: CommandContext, usage: DiskUsage, format: string): Process<void> {
	const whole = {
		Images: imageRows(context, usage, false).map((row) =>
			rowOf('*formatter.imageContext', rowsForEra(context.era.id, imageColumns), row)
		),
		Containers: containerRows(context, usage, false).map((row) =>
			rowOf('*formatter.ContainerContext', rowsForEra(context.era.id, containerColumns), row)
		),
		Volumes: (usage.Volumes ?? []).map((row) => rowOf('*formatter.volumeContext', volumeColumns, row)),
		BuildCache: cacheRows(context, usage).map((row) => rowOf('*formatter.buildCacheContext', cacheColumns, row))
	};
	const source = format
		.replace(/^table/, '')
		.trim()
		.replaceAll('\\t', '\t')
		.replaceAll('\\n', '\n');
	if (source === 'json' || source === '{{json .}}') {
		yield* context.print(goJson(jsonOf(whole), true));
		return;
	}
	try {
		const row = new Row('*formatter.diskUsageContext', new Map<string, unknown>(Object.entries(whole)));
		yield* context.print(new Template(source).execute(row));
	} catch (error) {
		// Report execution errors without the prefix that `printList` would add.
		throw error instanceof TemplateError ? new CliError(error.message) : wrapTemplateError(error);
	}
}

function jsonOf(whole: Readonly<Record<string, readonly Row[]>>): Record<string, unknown> {
	return Object.fromEntries(Object.entries(whole).map(([name, rows]) => [name, rows.map(rowObject)]));
}

function imageRows(context: CommandContext, usage: DiskUsage, truncate: boolean): ImageRow[] {
	return (usage.Images ?? []).map((image) => {
		const [, repository = '<none>', tag = '<none>'] = /^(.*):([^:/]*)$/.exec(image.RepoTags?.[0] ?? '') ?? [];
		return { image, repository, tag, digest: '', truncate, nowMs: context.nowMs };
	});
}

/** Returns the container rows, with sizes that exclude the image layers. */
function containerRows(context: CommandContext, usage: DiskUsage, truncate: boolean): ContainerRow[] {
	return (usage.Containers ?? []).map((container) => ({
		container: { ...container, SizeRootFs: 0 },
		truncate,
		era: context.era,
		nowMs: context.nowMs
	}));
}

function cacheRows({ nowMs }: CommandContext, usage: DiskUsage): CacheRow[] {
	return (usage.BuildCache ?? []).map((record) => ({ ...record, nowMs }));
}

/** Returns the build cache size in bytes, excluding layers shared with images. */
function cacheSize(usage: DiskUsage): number {
	return (usage.BuildCache ?? []).reduce((sum, { Shared, Size }) => sum + (Shared ? 0 : Size), 0);
}
