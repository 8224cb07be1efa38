import type { DiskUsage, UsageByKind, UsageOfKind } from './system.ts';

/** The totals that `docker system df` shows. Engines add them up since API 1.52. Source: moby daemon/disk_usage.go. */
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

/** @param totalSize where the items share bytes, so that their sizes don't add up */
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
