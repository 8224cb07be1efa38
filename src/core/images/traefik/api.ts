import { formatDuration } from '../../formats/go-duration.ts';
import { goJson } from '../../formats/go-json.ts';
import type { HttpResponse } from '../../formats/http/server.ts';
import { unescapeUrl } from '../common/proxy/url.ts';
import { providerOf, TraefikError, type HealthCheck, type Router, type Service } from './configuration.ts';
import { dashboardPage } from './dashboard.ts';
import { MAX_PRIORITY } from './internal-provider.ts';
import { CHECK_INTERVAL_MS, CHECK_TIMEOUT_MS } from './load-balancer.ts';
import { statusResponse, NOT_FOUND, textError, type Handler, type Request } from './request.ts';
import type { RuntimeInfo, Routing } from './routing.ts';

const KINDS = ['routers', 'services', 'middlewares'] as const;
type Kind = (typeof KINDS)[number];

/**
 * Returns the handler of a built-in service, such as api@internal.
 * @throws TraefikError if the service is unknown or disabled
 */
export function internalHandler(name: string, routing: Routing): Handler {
	const { traefik } = routing;
	const short = name.replace('@internal', '');
	if (!routing.services.has(name))
		throw new TraefikError(
			['api', 'dashboard', 'ping', 'prometheus'].includes(short)
				? `${short} is not enabled`
				: `unknown internal service ${name}`
		);
	const resolvers = Object.values(traefik.configuration.certificatesResolvers ?? {});
	if (short === 'acme-http' && !resolvers.some(({ acme }) => acme?.httpChallenge))
		throw new TraefikError('HTTP challenge is not enabled');
	return function* (request) {
		if (short === 'acme-http') return yield* traefik.challenges.respond(request, traefik.log);
		if (short === 'api') return handleApiRequest(request, routing);
		if (short === 'dashboard') return request.path === '/' ? dashboardPage(routing) : NOT_FOUND;
		if (short === 'ping')
			return statusResponse(traefik.isStopping ? (traefik.configuration.ping!.terminatingStatusCode ?? 503) : 200);
		return short === 'noop'
			? { status: 418, headers: [], body: '' }
			: textError(501, "swarmlab does not simulate Traefik's metrics");
	};
}

function handleApiRequest({ path }: Request, routing: Routing): HttpResponse {
	const { entryPoints, version } = routing.traefik;
	if (routing.services.has('dashboard@internal')) {
		if (path === '/')
			return {
				status: 302,
				headers: [
					['Content-Type', 'text/html; charset=utf-8'],
					['Location', '/dashboard/']
				],
				body: '<a href="/dashboard/">Found</a>.\n\n'
			};
		if (path === '/dashboard/') return dashboardPage(routing);
	}
	if (path === '/api/version') return json({ Version: version.text });
	if (path === '/api/overview') return json(overview(routing));
	if (path === '/api/entrypoints')
		return json(
			Object.keys(entryPoints)
				.sort()
				.map((name) => ({ address: entryPoints[name]!.address, name }))
		);
	if (path === '/api/rawdata') {
		const table = (kind: Kind): object =>
			Object.fromEntries(sorted(routing, kind).map((item) => [item.name, describe(kind, item, routing)]));
		return json({ routers: table('routers'), middlewares: table('middlewares'), services: table('services') });
	}
	const [, protocol, word, wanted] = /^\/api\/(http|tcp|udp)\/(\w+)(?:\/(.+))?$/.exec(unescapeUrl(path)) ?? [];
	const kind = KINDS.find((each) => each === word);
	if (!kind) return NOT_FOUND;
	const items = protocol === 'http' ? sorted(routing, kind) : [];
	const listed = (item: RuntimeInfo<object>): object => {
		const { serverStatus, ...rest } = describe(kind, item, routing) as { serverStatus?: object };
		const type = kind === 'routers' ? undefined : Object.keys(item.settings)[0]?.toLowerCase();
		const priorityStr =
			kind === 'routers' && version.since('3.6') ? goPriority(String((item.settings as Router).priority)) : undefined;
		return { ...rest, name: item.name, provider: providerOf(item.name), type, serverStatus, priorityStr };
	};
	if (wanted === undefined) return json(items.map(listed));
	const item = items.find(({ name }) => name === wanted);
	return item ? json(listed(item)) : json({ message: `${kind.slice(0, -1)} not found: ${wanted}` }, 404);
}

function json(value: unknown, status = 200): HttpResponse {
	const body = goJson(JSON.parse(JSON.stringify(value)), true).replace(/(?<="priority":)\d+/g, goPriority);
	return { status, headers: [['Content-Type', 'application/json']], body: `${body}\n` };
}

function goPriority(digits: string): string {
	const rank = MAX_PRIORITY - Number(digits);
	return rank >= 0 && rank < 3 ? `922337203685477580${7 - rank}` : digits;
}

function sorted(routing: Routing, kind: Kind): RuntimeInfo<object>[] {
	return [...routing[kind].values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

const statusOf = ({ isDisabled, errors }: RuntimeInfo<object>): string =>
	isDisabled ? 'disabled' : errors.length > 0 ? 'warning' : 'enabled';
const unlessEmpty = (list: readonly string[]): string[] | undefined => (list.length > 0 ? [...list] : undefined);

function describe(kind: Kind, item: RuntimeInfo<object>, routing: Routing): object {
	const state = { error: unlessEmpty(item.errors), status: statusOf(item) };
	const links = unlessEmpty(item.links)?.sort();
	if (kind === 'middlewares') return { ...item.settings, ...state, usedBy: links };
	if (kind === 'routers') {
		const { entryPoints, middlewares, service, rule, priority, tls } = item.settings as Router;
		const observability = routing.traefik.version.since('3.5')
			? { accessLogs: true, metrics: true, tracing: true, traceVerbosity: 'minimal' }
			: undefined;
		return {
			entryPoints,
			middlewares,
			service,
			rule,
			priority,
			tls: tls && { options: 'default', ...tls },
			observability,
			...state,
			using: links
		};
	}
	const { loadBalancer, ...others } = item.settings as Service;
	const balancer = routing.balancers.get(item.name);
	const described = loadBalancer && {
		sticky: balancer?.cookie ? { cookie: balancer.cookie } : loadBalancer.sticky,
		servers: loadBalancer.servers,
		strategy: routing.traefik.version.since('3.4') ? (loadBalancer.strategy ?? 'wrr') : undefined,
		healthCheck: loadBalancer.healthCheck && describeCheck(loadBalancer.healthCheck),
		passHostHeader: loadBalancer.passHostHeader ?? true,
		responseForwarding: { flushInterval: '100ms' }
	};
	const serverStatus =
		balancer && Object.fromEntries(balancer.servers.map(({ url, isUp }) => [url, isUp ? 'UP' : 'DOWN']));
	return { loadBalancer: described, ...others, ...state, usedBy: links, serverStatus };
}

function describeCheck({ interval = CHECK_INTERVAL_MS, timeout = CHECK_TIMEOUT_MS, ...rest }: HealthCheck): object {
	return {
		mode: 'http',
		...rest,
		interval: formatDuration(interval * 1e6),
		timeout: formatDuration(timeout * 1e6),
		followRedirects: true
	};
}

function overview(routing: Routing): object {
	const counts = KINDS.map((kind) => {
		const states = sorted(routing, kind).map(statusOf);
		const count = (status: string): number => states.filter((each) => each === status).length;
		return [kind, { total: states.length, warnings: count('warning'), errors: count('disabled') }] as const;
	});
	const providers = (['docker', 'swarm', 'file'] as const).filter(
		(name) => routing.traefik.configuration.providers?.[name]
	);
	return {
		http: Object.fromEntries(counts),
		providers: providers.map((name) => name[0]!.toUpperCase() + name.slice(1))
	};
}
