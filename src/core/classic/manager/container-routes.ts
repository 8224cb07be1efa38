import type { ContainerCreateRequest } from '../../api/wire/container.ts';
import type { ApiRequest, ApiResponse } from '../../api/wire/http.ts';
import type { Process } from '../../sim/process.ts';
import { SwarmError } from '../error.ts';
import { bodyText, jsonResponse } from '../services/http.ts';
import type { RequestContext, Route } from './api.ts';
import { moveExpressionsToLabels } from './container-config.ts';
import { messageOf } from './engine-errors.ts';
import { listContainers } from './listings.ts';
import {
	requestOrThrow,
	forward,
	requireContainer,
	requireHealthyEngine,
	refreshQuietly,
	withContainerId,
	proxyToContainer,
	traceForward
} from './proxy.ts';
import { isTrue } from './query.ts';
import { parseJson } from '../../formats/lenient.ts';
import { rethrowBug } from '../../sim/invariant.ts';

/** API routes for containers. Source: api/api.go (rc1), api/primary.go and api/handlers.go (1.2.5). */
export const CONTAINER_ROUTES: readonly Route[] = [
	{
		methods: 'GET',
		path: /^\/containers\/(?:ps|json)$/,
		*run({ cluster, query }) {
			return jsonResponse(200, listContainers(cluster, query));
		}
	},
	{ methods: 'POST', path: /^\/containers\/create$/, run: create },
	{ methods: 'GET', path: /^\/containers\/(.+)\/json$/, run: inspect },
	{ methods: 'POST', path: /^\/containers\/(.+)\/start$/, dialects: ['rc1'], run: proxyToContainer },
	{ methods: 'POST', path: /^\/containers\/(.+)\/start$/, dialects: ['1.2.5'], run: start },
	{ methods: 'POST', path: /^\/containers\/(.+)\/rename$/, dialects: ['1.2.5'], run: rename },
	{ methods: 'POST', path: /^\/containers\/(.+)\/exec$/, run: createExec },
	{
		methods: 'POST',
		path: /^\/containers\/(.+)\/(?:kill|pause|unpause|restart|stop|wait|resize|attach|copy)$/,
		run: proxyToContainer
	},
	{ methods: 'GET', path: /^\/containers\/(.+)\/(?:top|logs|export|changes)$/, run: proxyToContainer },
	{ methods: 'GET', path: /^\/containers\/(.+)\/(?:stats|attach\/ws)$/, dialects: ['1.2.5'], run: proxyToContainer },
	{ methods: 'POST', path: /^\/containers\/(.+)\/update$/, dialects: ['1.2.5'], run: proxyToContainer },
	{ methods: 'GET PUT HEAD', path: /^\/containers\/(.+)\/archive$/, dialects: ['1.2.5'], run: proxyToContainer },
	{ methods: 'DELETE', path: /^\/containers\/(.+)$/, run: remove },
	{ methods: 'POST', path: /^\/commit$/, dialects: ['1.2.5'], run: commit },
	{ methods: 'POST', path: /^\/build$/, dialects: ['1.2.5'], run: build },
	{ methods: 'GET', path: /^\/exec\/([^/]+)\/json$/, run: useExec },
	{ methods: 'POST', path: /^\/exec\/([^/]+)\/(?:start|resize)$/, run: useExec }
];

function* create(call: RequestContext): Process<ApiResponse> {
	const { cluster, request, query, n } = call;
	let config: ContainerCreateRequest;
	try {
		config = JSON.parse(bodyText(request)) as ContainerCreateRequest;
	} catch (error) {
		rethrowBug(error);
		throw new SwarmError((error as Error).message, 400);
	}
	const container = yield* cluster.creator.create(config, query.get('name') ?? '', n);
	traceForward(call, container.engine, { method: 'POST', path: '/containers/create' });
	return jsonResponse(cluster.context.dialect === 'rc1' ? 200 : 201, { Id: container.id });
}

function* inspect(call: RequestContext): Process<ApiResponse> {
	const { cluster, params } = call;
	const isRc1 = cluster.context.dialect === 'rc1';
	const container = cluster.find(params[0]!);
	if (!container) {
		// rc1 responds with 200 and an empty body if the container doesn't exist.
		if (isRc1) return { status: 200, headers: {} };
		throw new SwarmError(`No such container ${params[0]!}`, 404);
	}
	const { engine } = container;
	if (!isRc1) requireHealthyEngine(container, params[0]!);
	const response = yield* forward(call, engine, { method: 'GET', path: `/containers/${container.id}/json` });
	if (response.status !== 200) return response;
	const node = {
		ID: engine.id,
		IP: engine.ip,
		Addr: engine.address,
		Name: engine.name,
		Cpus: engine.cpus,
		Memory: engine.memory,
		Labels: engine.labels,
		...(isRc1 ? {} : { Version: engine.version, DeltaDuration: 0 })
	};
	// Like the real Swarm, insert the node's address by replacing text in the JSON.
	const text = JSON.stringify(response.body).replaceAll('"HostIp":"0.0.0.0"', `"HostIp":"${engine.ip}"`);
	return jsonResponse(200, { ...(JSON.parse(text) as object), Node: node });
}

function* start(call: RequestContext): Process<ApiResponse> {
	const container = requireContainer(call, call.params[0]!, 'No such container NAME');
	const { request } = call;
	yield* requestOrThrow(call, container.engine, { ...request, path: `/containers/${container.id}/start` });
	yield* refreshQuietly(container);
	return { status: 204, headers: {} };
}

function* rename(call: RequestContext): Process<ApiResponse> {
	const { cluster, params, query } = call;
	const container = requireContainer(call, params[0]!, 'No such container: NAME');
	requireHealthyEngine(container, params[0]!);
	const name = query.get('name') ?? '';
	cluster.creator.checkName(name);
	const path = `/containers/${container.id}/rename?name=${encodeURIComponent(name)}`;
	yield* requestOrThrow(call, container.engine, { method: 'POST', path });
	yield* refreshQuietly(container);
	return { status: 204, headers: {} };
}

/** Removes a container. rc1 ignores the `v` parameter, so it never removes volumes. */
function* remove(call: RequestContext): Process<ApiResponse> {
	const { cluster, params, query } = call;
	const isRc1 = cluster.context.dialect === 'rc1';
	const container = requireContainer(call, params[0]!, 'Container NAME not found');
	const { engine, id } = container;
	const isForced = isRc1 ? query.get('force') === '1' : isTrue(query.get('force'));
	const flags = [isForced ? 'force=1' : '', !isRc1 && isTrue(query.get('v')) ? 'v=1' : ''].filter((one) => one !== '');
	const path = `/containers/${id}${flags.length > 0 ? `?${flags.join('&')}` : ''}`;
	yield* cluster.creator.withLock(requestOrThrow(call, engine, { method: 'DELETE', path }));
	engine.containers.delete(id);
	return { status: isRc1 ? 200 : 204, headers: {} };
}

/** Forwards a commit request to the container's engine. */
function* commit(call: RequestContext): Process<ApiResponse> {
	const { query, request } = call;
	const name = query.get('container') ?? '';
	const container = requireContainer(call, name, 'No such container: NAME');
	requireHealthyEngine(container, name);
	const path = request.path.replace(/([?&]container=)[^&]*/, `$1${container.id}`);
	const response = yield* forward(call, container.engine, { ...request, path });
	if (response.status === 201) yield* container.engine.refreshImages();
	return response;
}

/** Builds an image on a single engine, which can be selected with `--build-arg constraint:…`. */
function* build(call: RequestContext): Process<ApiResponse> {
	const { cluster, query, request } = call;
	// Like the real Swarm, ignore malformed build arguments.
	const args = (parseJson(query.get('buildargs') ?? '{}') ?? {}) as Record<string, string>;
	const env = Object.entries(args).map(([key, value]) => `${key}=${value}`);
	const { labels } = moveExpressionsToLabels(env, {});
	const constraints = JSON.parse(labels['com.docker.swarm.constraints'] ?? '[]') as string[];
	return yield* forward(call, cluster.anyEngine(constraints), request);
}

function* createExec(call: RequestContext): Process<ApiResponse> {
	const { cluster, params, request, execs } = call;
	const isRc1 = cluster.context.dialect === 'rc1';
	const container = requireContainer(call, params[0]!, 'No such container NAME');
	const byId: ApiRequest = { ...request, path: `/containers/${container.id}/exec` };
	const response = yield* forward(call, container.engine, isRc1 ? withContainerId(call, container) : byId);
	if (!isRc1 && response.status >= 400) throw new SwarmError(messageOf(response.body));
	const { Id } = (response.body ?? {}) as { Id?: string };
	if (Id !== undefined) execs.set(Id, container.engine.address);
	return response;
}

function* useExec(call: RequestContext): Process<ApiResponse> {
	const id = call.params[0]!;
	const engine = call.cluster.at(call.execs.get(id) ?? '');
	if (!engine) throw new SwarmError(`Exec ${id} not found`, 404);
	return yield* forward(call, engine);
}
