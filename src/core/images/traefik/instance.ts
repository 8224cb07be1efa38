import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { Challenges } from './acme/challenges.ts';
import type { EntryPoint, StaticConfiguration } from './configuration.ts';
import type { Log } from './log.ts';
import type { Version } from './version.ts';

/** State shared by all components of a running Traefik. */
export interface Instance {
	readonly sys: ContainerSys;
	readonly version: Version;
	readonly configuration: StaticConfiguration;
	readonly entryPoints: Readonly<Record<string, EntryPoint>>;
	readonly log: Log;
	readonly challenges: Challenges;
	isStopping: boolean;
}
