import type { ServiceConfig } from '../docker/compose/types.ts';
import type { Finding, Kind } from './report.ts';

/** What the owner has told us about a service, under `x-swarmlab` or in its Dockerfile. */
export interface Hints {
	/** It's meant to end. */
	job?: boolean;
	/** Two of its tasks must never run at once. */
	alone?: boolean;
	/** The previous release still works after a newer one has run, so Swarm may roll back by itself. */
	rollback?: boolean;
	/** The image's own health check, where missing times are Docker's defaults; false if it has none. */
	healthcheck?: NonNullable<ServiceConfig['healthcheck']> | false;
	/** From the start of its container until it's listening. */
	startsMs?: number;
	/** Paths in the container that hold data. If the owner lists any or none, no others do. */
	data?: readonly string[];
	/** `VOLUME` and `EXPOSE` of its Dockerfile. */
	volumes?: readonly string[];
	ports?: readonly number[];
	/** The reason for each kind of finding that's accepted. */
	accept?: ReadonlyMap<Kind, string>;
}

/** Why a finding is accepted; undefined if it isn't. */
export const whyAccepted = (hints: ReadonlyMap<string, Hints>, { service, kind }: Finding): string | undefined =>
	hints.get(service)?.accept?.get(kind) ?? hints.get('')?.accept?.get(kind);
