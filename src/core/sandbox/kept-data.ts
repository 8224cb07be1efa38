import type { Inode } from '../sim/fs/filesystem.ts';
import { mountedRecords, stableRunsOf, type ContainerInstance } from '../world/inspect-containers.ts';
import type { World } from '../world/world.ts';

/** A replica's data at one time. */
interface Data {
	records: readonly string[];
	/** The directories that are mounted. */
	roots: readonly Inode[];
}

const dataOf = (run: ContainerInstance): Data => ({
	records: mountedRecords(run),
	roots: run.spec.files.mountTable().flatMap(([, { root }]) => (root.kind === 'directory' ? root : []))
});

/** A program may change its own records, such as a counter. So in the very same volume, it's enough to have as many. */
function has(now: Data, then: Data): boolean {
	const found = new Set(now.records);
	if (then.records.every((record) => found.has(record))) return true;
	return now.records.length >= then.records.length && then.roots.every((root) => now.roots.includes(root));
}

/**
 * Notes the data that a service's running replicas have in their volumes and bind mounts.
 * @returns a function that says whether each replica's data is still in use, or undefined if there's none
 */
export function noteData(world: World, service: string): (() => boolean) | undefined {
	const present = (): Data[] => stableRunsOf(world, service, true).map(dataOf);
	const before = present().filter(({ records }) => records.length > 0);
	if (before.length === 0) return undefined;
	return () => {
		const now = present();
		return before.every((then) => now.some((one) => has(one, then)));
	};
}
