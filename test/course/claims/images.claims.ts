// Checks that the Replicas diagram's images match the engines' disks, and that its tags match the registries' files.
import { Storage } from '../../../src/core/images/registry/storage.ts';
import { imagesView } from '../../../src/core/view/replicas/images.ts';
import { incidentView } from '../../../src/core/view/perspectives/incident-view.ts';
import type { Claims } from './claims.ts';

const short = (names: string[]): string[] =>
	[...new Set(names.map((name) => name.replace(/^docker\.io\/(library\/)?/, '')))].sort();

export const claims: Claims = (world, compare) => () => {
	const { machines, registries } = imagesView(world.view);
	for (const { hostname, engine } of world.machines) {
		const stored = [...engine['options'].disk.images.values()];
		const shown = machines.get(hostname) ?? [];
		const tags = shown.flatMap(({ repository, tag }) => (tag ? [`${repository}:${tag}`] : []));
		const digests = shown.flatMap(({ repository, digest }) => (digest ? [`${repository}@${digest}`] : []));
		compare('lists of tags', hostname, short(tags), short(stored.flatMap((image) => image.tags)));
		compare('lists of digests', hostname, short(digests), short(stored.flatMap((image) => image.digests)));
		for (const { key, name, images } of registries.filter(({ machine }) => machine === hostname)) {
			const life = engine.runtime.instances.get(key);
			if (!life) continue;
			const storage = new Storage(life.spec.files, '/var/lib/registry');
			const actual = storage.repositories().flatMap((repository) =>
				(storage.tags(repository) ?? []).map((tag) => ({
					repository,
					tag,
					digest: storage.digestOf(repository, tag)
				}))
			);
			compare('registries', name, images, actual);
		}
	}
	compare('veils', 'an incident', imagesView(incidentView(world.view)), {
		machines: new Map(),
		registries: [],
		pinned: [],
		logins: new Map()
	});
};
