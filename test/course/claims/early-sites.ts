import type { World } from '../../../src/core/world/world.ts';

/**
 * Follows the sites whose visitors have only found a closed port, while nothing has been deployed for them. The diagrams
 * don't count those visits. Call this before adding a listener that reads the set.
 */
export function watchEarlySites({ sim, view }: World): ReadonlySet<string> {
	const sites = new Set<string>();
	const isPublished = (port: number): boolean =>
		[...(view.bestStore()?.services.values() ?? [])].some(({ ports }) => ports.some((one) => one.published === port));
	sim.trace.listen((event) => {
		if (event.type === 'visitors' && event.t === view.step.at) sites.add(event.site);
		if (event.type === 'service.change' && event.what === 'created') sites.clear();
		if (event.type === 'visit' && (event.failure?.why !== 'closed' || isPublished(event.failure.port)))
			sites.delete(event.site);
	});
	return sites;
}
