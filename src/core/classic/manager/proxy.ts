import type { ApiRequest, ApiResponse } from '../../api/wire/http.ts';
import type { Process } from '../../sim/process.ts';
import { SwarmError } from '../error.ts';
import type { RequestContext } from './api.ts';
import type { CachedContainer } from './engine-reading.ts';
import type { ManagedEngine } from './engine.ts';

/** Emits a trace event for a request that is forwarded to an engine. */
export function traceForward(call: RequestContext, engine: ManagedEngine, { method, path }: ApiRequest): void {
	const { sim, machine, listenAddress: listens } = call.cluster.context;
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
export function* forward(
	call: RequestContext,
	engine: ManagedEngine,
	request: ApiRequest = call.request
): Process<ApiResponse> {
	traceForward(call, engine, request);
	return yield* engine.forward(request);
}

/** Sends a request through the manager's own client, which throws a SwarmError on an error response. */
export function* requestOrThrow(
	call: RequestContext,
	engine: ManagedEngine,
	request: ApiRequest
): Process<ApiResponse> {
	traceForward(call, engine, request);
	return yield* engine.requestOrThrow(request);
}

export type NotFoundMessage = 'No such container NAME' | 'No such container: NAME' | 'Container NAME not found';

/** @throws SwarmError */
export function requireContainer({ cluster }: RequestContext, name: string, missing: NotFoundMessage): CachedContainer {
	const container = cluster.find(name);
	const text = cluster.context.dialect === 'rc1' ? 'Container NAME not found' : missing;
	if (!container) throw new SwarmError(text.replace('NAME', name), 404);
	return container;
}

/** Throws a SwarmError if the container's engine is unhealthy. Swarm 1.2 doesn't forward requests to such engines. */
export function requireHealthyEngine({ engine }: CachedContainer, name: string): void {
	if (!engine.isHealthy) throw new SwarmError(`Container ${name} running on unhealthy node ${engine.name}`);
}

/** Proxies a request to the container's engine. Source: proxyContainer (rc1), proxyContainerAndForceRefresh (1.2.5). */
export function* proxyToContainer(call: RequestContext): Process<ApiResponse> {
	const name = call.params[0]!;
	const container = requireContainer(call, name, 'No such container: NAME');
	const isRc1 = call.cluster.context.dialect === 'rc1';
	if (!isRc1) requireHealthyEngine(container, name);
	const response = yield* forward(call, container.engine, withContainerId(call, container));
	// rc1 skips this refresh and relies on the engine's event stream instead.
	if (!isRc1 && call.request.method === 'POST' && response.status < 300) yield* refreshQuietly(container);
	return response;
}

/**
 * Replaces the container's name in the request path with its ID. rc1 doesn't do this, so its engines receive names such
 * as `node-1/db`.
 */
export function withContainerId({ request, params, cluster }: RequestContext, { id }: CachedContainer): ApiRequest {
	if (cluster.context.dialect === 'rc1') return request;
	const name = params[0]!;
	const at = request.path.indexOf('/containers/') + '/containers/'.length;
	const rest = request.path.slice(at);
	const typed =
		[name, encodeURIComponent(name), encodeURIComponent(name).replace(/%2F/gi, '/')].find((text) =>
			rest.startsWith(text)
		) ?? name;
	return { ...request, path: `${request.path.slice(0, at)}${id}${rest.slice(typed.length)}` };
}

export function* refreshQuietly({ engine, id }: CachedContainer): Process<void> {
	try {
		yield* engine.refreshContainer(id);
	} catch (error) {
		if (!(error instanceof SwarmError)) throw error;
	}
}
