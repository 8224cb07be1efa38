import type { ServiceConfig } from '../../docker/compose/types.ts';
import type { DrillFinding, Kind } from '../report.ts';

/** Information that the user provides about a service, under `x-swarmlab` or in its Dockerfile. */
export interface Hints {
	/** True if the service is expected to exit. */
	job?: boolean;
	/** True if the service must never run two tasks at once. */
	alone?: boolean;
	/** True if automatic rollback is safe, because the previous release still works after a newer one has run. */
	rollback?: boolean;
	/** The image's built-in health check, or false if it has none. Omitted durations use Docker's defaults. */
	healthcheck?: NonNullable<ServiceConfig['healthcheck']> | false;
	/** Time from container start until the program is listening. */
	startsMs?: number;
	/** Container paths that hold data. If this is set, even to an empty list, no other paths count as data. */
	data?: readonly string[];
	/** The `VOLUME` paths in the service's Dockerfile. */
	volumes?: readonly string[];
	ports?: readonly number[];
	/** Maps each kind of finding that the user has accepted to the reason they gave. */
	accept?: ReadonlyMap<Kind, string>;
}

/** Returns the user's reason for accepting a finding, or undefined if it isn't accepted. */
export const whyAccepted = (hints: ReadonlyMap<string, Hints>, { service, kind }: DrillFinding): string | undefined =>
	hints.get(service)?.accept?.get(kind) ?? hints.get('')?.accept?.get(kind);
