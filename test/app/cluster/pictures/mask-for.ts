import { Mask } from '../../../../src/app/cluster/pictures/mask/mask.ts';
import { sourcesOf, type Sources } from '../../../../src/app/cluster/pictures/mask/sources.ts';
import { ClusterView } from '../../../../src/core/view/cluster.ts';

const NAMES = new Set(['mgr1', 'wrk1', 'wrk2', '192.168.0.11', 'web', 'db', 'back', 'nginx', 'postgres']);

/** Returns the mask of a session that has run `commands` in a small cluster. */
export const maskFor = (commands: readonly string[], more: Partial<Sources> = {}, shown: string[] = []): Mask =>
	new Mask({ ...sourcesOf(new ClusterView(), []), names: NAMES, commands, ...more }, new Set(shown));
