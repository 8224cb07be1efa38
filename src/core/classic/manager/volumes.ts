import type { ApiResponse } from '../../api/wire/http.ts';
import type { Volume } from '../../api/wire/volume.ts';
import type { Process } from '../../sim/process.ts';
import { SwarmError } from '../error.ts';
import { bodyText, jsonResponse } from '../services/http.ts';
import type { RequestContext } from './api.ts';
import type { Cluster } from './cluster.ts';
import type { ManagedEngine } from './engine.ts';
import { forEachEngine } from './images.ts';

/** A volume and the engine that reported it. Source: cluster/volume.go, cluster/swarm/cluster.go (1.2.5). */
interface EngineVolume {
	volume: Volume;
	engine: ManagedEngine;
}

function volumesOf(engine: ManagedEngine): EngineVolume[] {
	return engine.volumes.map((volume) => ({ volume, engine }));
}

/**
 * Finds a volume by name or `node/name`. If several volumes have the name, only one with a non-local driver can match.
 */
function find(all: readonly EngineVolume[], term: string): EngineVolume | undefined {
	if (term === '') return undefined;
	const named = all.filter(
		({ volume: { Name }, engine }) =>
			Name === term || `${engine.id}/${Name}` === term || `${engine.name}/${Name}` === term
	);
	if (named.length === 1) return named[0];
	return named.find(({ volume: { Name, Driver } }) => Name === term && Driver !== 'local');
}

export function listVolumes(cluster: Cluster): ApiResponse {
	const found = cluster
		.members()
		.flatMap(volumesOf)
		.map(({ volume, engine }) =>
			volume.Driver === 'local' ? { ...volume, Name: `${engine.name}/${volume.Name}` } : volume
		);
	return jsonResponse(200, { Volumes: found.length === 0 ? null : found, Warnings: null });
}

export function inspectVolume(cluster: Cluster, term: string): ApiResponse {
	const found = find(cluster.members().flatMap(volumesOf), term);
	if (!found) throw new SwarmError(`No such volume: ${term}`, 404);
	return jsonResponse(200, found.volume);
}

/**
 * Creates a volume on all engines, or on a single engine if the name is like `node-1/foo`. Fails only if no engine
 * succeeds.
 */
export function* createVolume({ cluster, request }: RequestContext): Process<ApiResponse> {
	const body = JSON.parse(bodyText(request) || '{}') as { Name?: string };
	const given = body.Name || cluster.context.rng.hex(64);
	const [, node, name] = /^([^/]*)\/(.*)$/s.exec(given) ?? [undefined, undefined, given];
	const engines = node === undefined ? cluster.members() : [cluster.anyEngine([`node==${node}`])];
	let created: Volume | undefined;
	let failure: SwarmError | undefined;
	for (const engine of engines) {
		try {
			const response = yield* engine.requestOrThrow({
				method: 'POST',
				path: '/volumes/create',
				body: { ...body, Name: name },
				headers: { 'Content-Type': 'application/json' }
			});
			created = response.body as Volume;
			yield* engine.refreshVolumes();
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			failure = error;
		}
	}
	if (!created && failure) throw failure;
	return jsonResponse(201, created ?? null);
}

/** Removes a volume from every engine that has it. */
export function* removeVolumes({ cluster, params }: RequestContext): Process<ApiResponse> {
	const term = params[0]!;
	let isFound = false;
	yield* forEachEngine(cluster.members(), function* (engine) {
		const held = find(volumesOf(engine), term);
		if (!held) return;
		yield* engine.requestOrThrow({ method: 'DELETE', path: `/volumes/${encodeURIComponent(held.volume.Name)}` });
		engine.volumes = engine.volumes.filter(({ Name }) => Name !== held.volume.Name);
		isFound = true;
	});
	if (!isFound) throw new SwarmError(`No such volume ${term}`, 404);
	return { status: 204, headers: {} };
}
