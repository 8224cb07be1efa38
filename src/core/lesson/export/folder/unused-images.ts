import type { Program } from './history.ts';
import type { Action } from './plan.ts';

const withTag = (image: string): string =>
	image.replace(/^docker\.io\/(library\/)?|@.*/g, '').replace(/(^|\/)[^/:]+$/, '$&:latest');

/**
 * Removes builds and pushes of image versions that are no longer used. With the final files, they would fail or give
 * new code an old tag.
 * @param used the images that the final services, commands and Dockerfiles refer to
 */
export function withoutUnusedImages(actions: readonly Action[], used: readonly string[]): Action[] {
	const missing = { build: new Set(used.map(withTag)), push: new Set(used.map(withTag)) };
	const providesImage = (request: string): boolean => {
		const [path = '', query = ''] = decodeURIComponent(request).split('?');
		const values = (key: string): string[] =>
			query.split('&').flatMap((pair) => (pair.startsWith(`${key}=`) ? pair.slice(key.length + 1) : []));
		const [, image = '', job] = /\/images\/(.*)\/(tag|push)$/.exec(path) ?? [];
		const [tag] = values('tag');
		if (job === 'push') {
			// Keep every push of the final build, because a deploy may depend on an earlier push.
			const name = withTag(`${image}:${tag ?? ''}`);
			return !tag || missing.push.delete(name) || missing.build.has(name);
		}
		const names = job === 'tag' ? [`${values('repo').join()}:${tag ?? 'latest'}`] : values('t');
		const provided = names.filter((name) => missing.build.delete(withTag(name)));
		if (job === 'tag' && provided.length > 0) missing.build.add(withTag(image));
		return names.length === 0 || provided.length > 0;
	};
	const isNeeded = ({ imageRequests }: Program): boolean =>
		imageRequests.length === 0 || imageRequests.toReversed().map(providesImage).includes(true);
	return actions
		.toReversed()
		.flatMap((action): Action[] => {
			if (action.type === 'copy' || action.changes.length === 0) return [action];
			const changes = action.changes.toReversed().filter(isNeeded).reverse();
			return changes.length > 0 ? [{ ...action, changes }] : [];
		})
		.reverse();
}
