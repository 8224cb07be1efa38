import { ApiError } from '../error.ts';
import { empty, json, type RouteContext, type Route } from '../route.ts';
import { isOlder } from '../../era/api-version.ts';
import type { VolumeCreateRequest, VolumeListResponse } from '../wire/volume.ts';
import type { Process } from '../../sim/process.ts';

/** The API version that added cluster volumes. */
const CLUSTER_VOLUMES = '1.42';

/** Volume routes. Lookups try local volumes first, then cluster volumes. Source: moby api/server/router/volume. */
export const volumeRoutes: readonly Route[] = [
	{
		method: 'GET',
		path: '/volumes',
		*handler(call) {
			const own = yield* call.backend.volumes.list(call.query.filters());
			if (!(yield* hasClusterVolumes(call))) return json(200, own);
			return json(200, yield* withClusterVolumes(call, own));
		}
	},
	{
		method: 'GET',
		path: '/volumes/:name*',
		responseType: 'volume',
		*handler(call) {
			const { backend, params } = call;
			const name = params['name']!;
			try {
				return json(200, yield* backend.volumes.inspect(name));
			} catch (error) {
				if (!isNotFound(error) || !(yield* hasClusterVolumes(call))) throw error;
				return json(200, yield* backend.swarm.volume(name));
			}
		}
	},
	{
		method: 'POST',
		path: '/volumes/create',
		responseType: 'volume',
		body: 'VolumeCreateBody',
		*handler({ backend, version, json: body }) {
			const request = body<VolumeCreateRequest>();
			const isOfCluster = request.ClusterVolumeSpec && !isOlder(version, CLUSTER_VOLUMES);
			return json(201, yield* isOfCluster ? backend.swarm.createVolume(request) : backend.volumes.create(request));
		}
	},
	{
		method: 'PUT',
		path: '/volumes/:name*',
		body: 'VolumeUpdate',
		since: CLUSTER_VOLUMES,
		*handler({ backend, params, query, json: body }) {
			if (!(yield* isManager(backend))) {
				throw new ApiError('unavailable', 'volume update only valid for cluster volumes, but swarm is unavailable');
			}
			yield* backend.swarm.updateVolume(params['name']!, query.version('swarm object'), body());
			return empty();
		}
	},
	{
		method: 'POST',
		path: '/volumes/prune',
		since: '1.25',
		*handler({ backend, query, version }) {
			// Before API 1.42, pruning also removes named volumes, even on a newer engine.
			const filters = isOlder(version, '1.42') ? { ...query.filters(), all: ['true'] } : query.filters();
			return json(200, yield* backend.volumes.prune(filters));
		}
	},
	{
		method: 'DELETE',
		path: '/volumes/:name*',
		*handler(call) {
			const { backend, params, query } = call;
			const name = params['name']!;
			const force = query.flag('force');
			let missing: unknown;
			try {
				yield* backend.volumes.remove(name, force);
			} catch (error) {
				if (!isNotFound(error)) throw error;
				missing = error;
			}
			// With `force`, a missing local volume isn't reported, so always try the cluster volumes too.
			if ((missing || force) && (yield* hasClusterVolumes(call))) yield* backend.swarm.removeVolume(name, force);
			else if (missing) throw missing;
			return empty(204);
		}
	}
];

function isNotFound(error: unknown): boolean {
	return error instanceof ApiError && error.kind === 'notFound';
}

function* isManager(backend: RouteContext['backend']): Process<boolean> {
	return (yield* backend.swarm.status()) === 'active/manager';
}

function* hasClusterVolumes({ backend, version }: RouteContext): Process<boolean> {
	return !isOlder(version, CLUSTER_VOLUMES) && (yield* isManager(backend));
}

/** Appends the cluster volumes, unfiltered, to the local volumes. If listing them fails, adds a warning instead. */
function* withClusterVolumes({ backend }: RouteContext, own: VolumeListResponse): Process<VolumeListResponse> {
	try {
		return { ...own, Volumes: [...(own.Volumes ?? []), ...(yield* backend.swarm.volumes())] };
	} catch (error) {
		if (!(error instanceof ApiError)) throw error;
		return { ...own, Warnings: [...(own.Warnings ?? []), error.message] };
	}
}
