import type { ApiRequest, ApiResponse } from '../../api/wire/http.ts';
import type { Process } from '../../sim/process.ts';
import { SwarmError } from '../error.ts';
import type { Call } from './api.ts';
import type { KnownContainer } from './engine-reading.ts';
import type { ManagedEngine } from './engine.ts';

/** Emits a trace event for a request that is forwarded to an engine. */
export function traceForward(call: Call, engine: ManagedEngine, { method, path }: ApiRequest): void {
	const { sim, machine, listens } = call.cluster.parts;
	sim.trace.emit({
		type: 'classic.forward',
		where: machine,
		manager: listens,
		n: call.n,
		to: engine.machine,
		node: engine.name,
		method,
		path
	});
}

/** Proxies a request to an engine unchanged. */
export function* forward(call: Call, engine: ManagedEngine, request: ApiRequest = call.request): Process<ApiResponse> {
	traceForward(call, engine, request);
	return yield* engine.forward(request);
}

/** Sends a request through the manager's own client, which throws a SwarmError on an error response. */
export function* demand(call: Call, engine: ManagedEngine, request: ApiRequest): Process<ApiResponse> {
	traceForward(call, engine, request);
	return yield* engine.demand(request);
}

export type Missing = 'No such container NAME' | 'No such container: NAME' | 'Container NAME not found';

/** @throws SwarmError */
export function need({ cluster }: Call, name: string, missing: Missing): KnownContainer {
	const container = cluster.find(name);
	const text = cluster.parts.dialect === 'rc1' ? 'Container NAME not found' : missing;
	if (!container) throw new SwarmError(text.replace('NAME', name), 404);
	return container;
}

/** Throws a SwarmError if the container's engine is unhealthy. Swarm 1.2 doesn't forward requests to such engines. */
export function needHealthy({ engine }: KnownContainer, name: string): void {
	if (!engine.isHealthy) throw new SwarmError(`Container ${name} running on unhealthy node ${engine.name}`);
}

/** Proxies a request to the container's engine. Source: proxyContainer (rc1), proxyContainerAndForceRefresh (1.2.5). */
export function* toContainer(call: Call): Process<ApiResponse> {
	const name = call.params[0]!;
	const container = need(call, name, 'No such container: NAME');
	const isRc1 = call.cluster.parts.dialect === 'rc1';
	if (!isRc1) needHealthy(container, name);
	const response = yield* forward(call, container.engine, renamed(call, container));
	// rc1 skips this refresh and relies on the engine's event stream instead.
	if (!isRc1 && call.request.method === 'POST' && response.status < 300) yield* refreshQuietly(container);
	return response;
}

/**
 * Replaces the container's name in the request path with its ID. rc1 doesn't do this, so its engines receive names such
 * as `node-1/db`.
 */
export function renamed({ request, params, cluster }: Call, { id }: KnownContainer): ApiRequest {
	if (cluster.parts.dialect === 'rc1') return request;
	const name = params[0]!;
	const at = request.path.indexOf('/containers/') + '/containers/'.length;
	const rest = request.path.slice(at);
	const typed =
		[name, encodeURIComponent(name), encodeURIComponent(name).replace(/%2F/gi, '/')].find((text) =>
			rest.startsWith(text)
		) ?? name;
	return { ...request, path: `${request.path.slice(0, at)}${id}${rest.slice(typed.length)}` };
}

export function* refreshQuietly({ engine, id }: KnownContainer): Process<void> {
	try {
		yield* engine.refreshContainer(id);
	} catch (error) {
		if (!(error instanceof SwarmError)) throw error;
	}
}
