import type { ImageName } from '../../trace-events.ts';
import { familiarText } from './reference.ts';

/** Converts an image's canonical references to its rows in `docker images --digests`. */
export function imageNames({ tags, digests }: { tags: readonly string[]; digests: readonly string[] }): ImageName[] {
	const pinned = digests.map((full) => {
		const [repository = '', digest = ''] = familiarText(full).split('@');
		return { repository, tag: '', digest };
	});
	const tagged = tags.map((full) => {
		const [repository = '', tag = ''] = familiarText(full).split(/:(?=[^:]*$)/);
		return { repository, tag, digest: pinned.findLast((one) => one.repository === repository)?.digest ?? '' };
	});
	return [...tagged, ...pinned.filter((one) => !tagged.some(({ repository }) => repository === one.repository))];
}
