import { validateFilters } from '../../api/filters.ts';
import type { BuildCacheRecord, BuildPruneResponse } from '../../api/wire/build.ts';
import type { Filters } from '../../api/wire/filters.ts';
import { rfc3339Nano } from '../../sim/sim.ts';
import type { TarEntry } from '../../formats/tar.ts';
import type { EngineContext } from '../engine-context.ts';
import { pruneFilter } from '../../api/prune-filter.ts';
import type { ImageDisk } from './images.ts';

/** An entry in BuildKit's cache: the result of a step, or a pulled layer. */
export interface CachedStep {
	id: string;
	description: string;
	layer: readonly TarEntry[];
	diffId: string;
	bytes: number;
	createdMs: number;
	usedMs: number;
	uses: number;
}

/** Lists the build cache for `docker system df`. */
export function buildCacheRecords({ buildCache, layers }: ImageDisk): BuildCacheRecord[] {
	return [...buildCache.values()].map((step) => ({
		ID: step.id,
		Type: 'regular',
		Description: step.description,
		InUse: false,
		Shared: layers.has(step.diffId),
		Size: step.bytes,
		CreatedAt: rfc3339Nano(step.createdMs),
		LastUsedAt: rfc3339Nano(step.usedMs),
		UsageCount: step.uses
	}));
}

/**
 * Prunes the build cache. Entries shared with an image are kept unless `all` is set. Source: buildkit cache/manager.go,
 * prune.
 */
export function pruneBuildCache(
	{ era, sim }: EngineContext,
	{ buildCache, layers }: ImageDisk,
	all: boolean,
	filters: Filters
): BuildPruneResponse {
	const { until, 'unused-for': unusedFor, ...others } = filters;
	validateFilters(era, others, [
		'label',
		'label!',
		'id',
		'parent',
		'type',
		'description',
		'inuse',
		'shared',
		'private'
	]);
	const unknown = Object.keys(others).find((name) => !name.startsWith('label'));
	if (unknown !== undefined) sim.notes.ignored(`the build cache's filter ${unknown}`);
	const age = until ?? unusedFor;
	const matches = pruneFilter(era, age ? { until: age } : {}, sim.wallMs);
	const pruned = [...buildCache].filter(([, step]) => (all || !layers.has(step.diffId)) && matches(null, step.usedMs));
	for (const [key] of pruned) buildCache.delete(key);
	return {
		CachesDeleted: pruned.length > 0 ? pruned.map(([, { id }]) => id) : null,
		SpaceReclaimed: pruned.reduce((sum, [, { bytes }]) => sum + bytes, 0)
	};
}
