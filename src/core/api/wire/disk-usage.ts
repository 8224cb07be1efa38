import type { DiskUsage, UsageByKind, UsageOfKind } from './system.ts';

/**
 * Computes the totals for `docker system df`. From API 1.52 on, the engine includes them in its response. Source: moby
 * daemon/disk_usage.go.
 */
export function usageByKind(usage: DiskUsage): UsageByKind {
	return {
		ImageUsage: totals(usage.Images ?? [], usage.LayersSize, ({ Containers, Size, SharedSize }) => ({
			isActive: Containers > 0,
			size: Size === -1 || SharedSize === -1 ? 0 : Size - SharedSize
		})),
		ContainerUsage: totals(usage.Containers ?? [], undefined, ({ State, SizeRw = 0 }) => ({
			isActive: ['running', 'paused', 'restarting'].includes(State),
			size: SizeRw
		})),
		VolumeUsage: totals(usage.Volumes ?? [], undefined, ({ UsageData }) => ({
			isActive: (UsageData?.RefCount ?? 0) > 0,
			size: Math.max(0, UsageData?.Size ?? 0)
		})),
		BuildCacheUsage: totals(usage.BuildCache ?? [], undefined, (record) => ({
			isActive: record['InUse'] === true,
			size: record['Shared'] === true ? 0 : Number(record['Size'] ?? 0)
		}))
	};
}

/** @param totalSize overrides the sum of the sizes, for items that share storage */
function totals<Item>(
	items: Item[],
	totalSize: number | undefined,
	measure: (item: Item) => { isActive: boolean; size: number }
): UsageOfKind<Item> {
	const measured = items.map(measure);
	const sizeOf = (some: typeof measured): number => some.reduce((sum, { size }) => sum + size, 0);
	return {
		ActiveCount: measured.filter(({ isActive }) => isActive).length,
		Items: items,
		Reclaimable: sizeOf(measured.filter(({ isActive }) => !isActive)),
		TotalCount: items.length,
		TotalSize: totalSize ?? sizeOf(measured)
	};
}
