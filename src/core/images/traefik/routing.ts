import { goQuote } from '../../formats/go-quote.ts';
import { requireMemory, nest } from '../../sim/limits/limits.ts';
import { RoundRobin } from '../common/proxy/round-robin.ts';
import { internalHandler } from './api.ts';
import { Certificates } from './certificates.ts';
import {
	attempt,
	providerOf,
	TraefikError,
	type DynamicConfiguration,
	type Middleware,
	type Router,
	type Service
} from './configuration.ts';
import type { Predicate } from './expression.ts';
import type { Instance } from './instance.ts';
import { Balancer } from './load-balancer.ts';
import { applyMiddleware } from './middlewares.ts';
import { textError, type Handler, type Request } from './request.ts';
import { compileRule } from './rules.ts';
import { INTERNAL_ENTRY_POINT } from './static-configuration.ts';

/** A router, service or middleware, together with its run-time status. */
export interface RuntimeInfo<Settings> {
	/** The name qualified with its provider, such as 'web@swarm'. */
	name: string;
	settings: Settings;
	errors: string[];
	isDisabled: boolean;
	/** For a router, the valid entry points that it uses. For a service or middleware, the routers that use it. */
	links: string[];
}

interface Route {
	name: string;
	priority: number;
	isTls: boolean;
	test: Predicate<Request>;
	handler: Handler;
}

/** Qualifies `name` with the provider of `referrer`, unless it already has a provider. */
const qualified = (name: string, referrer: string): string =>
	name.includes('@') ? name : `${name}@${providerOf(referrer)}`;

/**
 * The routing table, compiled from the configurations of all providers. It's rebuilt on every change. Source: Traefik
 * pkg/server.
 */
export class Routing {
	readonly routers = new Map<string, RuntimeInfo<Router>>();
	readonly services = new Map<string, RuntimeInfo<Service>>();
	readonly middlewares = new Map<string, RuntimeInfo<Middleware>>();
	readonly balancers = new Map<string, Balancer>();
	readonly certificates: Certificates;
	/** The routes of each entry point, highest priority first. */
	private readonly routes = new Map<string, Route[]>();
	private handlers = 0;

	constructor(
		configurations: ReadonlyMap<string, DynamicConfiguration>,
		readonly traefik: Instance
	) {
		this.certificates = new Certificates([...configurations.values()], traefik);
		for (const [provider, { http = {} }] of configurations) {
			for (const [name, service] of Object.entries(http.services ?? {}))
				add(this.services, `${name}@${provider}`, service);
			for (const [name, middleware] of Object.entries(http.middlewares ?? {}))
				add(this.middlewares, `${name}@${provider}`, middleware);
			for (const [name, router] of Object.entries(http.routers ?? {})) this.addRouter(`${name}@${provider}`, router);
		}
		for (const router of this.routers.values()) this.buildRoutes(router);
		for (const routes of this.routes.values()) routes.sort((a, b) => b.priority - a.priority);
	}

	/**
	 * Returns the first route that matches a request. TLS routers only match TLS requests, and other routers only match
	 * plain HTTP.
	 */
	find(entryPoint: string, request: Request): Route | undefined {
		const isTls = request.client.tls !== undefined;
		return this.routes.get(entryPoint)?.find((route) => route.isTls === isTls && route.test(request));
	}

	/**
	 * Adds a router. If an entry point defines default TLS settings or middlewares, it gets a separate copy of the router
	 * with those applied.
	 */
	private addRouter(name: string, given: Router): void {
		const { entryPoints } = this.traefik;
		const marked = Object.keys(entryPoints).filter((each) => entryPoints[each]!.asDefault);
		const defaults =
			marked.length > 0 ? marked : Object.keys(entryPoints).filter((each) => each !== INTERNAL_ENTRY_POINT);
		const wanted = given.entryPoints ?? defaults.sort();
		const router = {
			...given,
			...(given.middlewares && { middlewares: given.middlewares.map((each) => qualified(each, name)) }),
			priority: given.priority || (given.rule ?? '').length
		};
		const special = wanted.filter((each) => entryPoints[each]?.http?.tls ?? entryPoints[each]?.http?.middlewares);
		for (const entryPoint of special) {
			const { tls: defaultTls, middlewares: first = [] } = entryPoints[entryPoint]!.http!;
			const middlewares = [...first.map((each) => qualified(each, name)), ...(router.middlewares ?? [])];
			const tls = router.tls ?? defaultTls;
			const copy = {
				...router,
				entryPoints: [entryPoint],
				...(middlewares.length > 0 && { middlewares }),
				...(tls && { tls })
			};
			add(this.routers, wanted.length > 1 ? `${entryPoint}-${name}` : name, copy);
		}
		const others = wanted.filter((each) => !special.includes(each));
		if (others.length > 0) add(this.routers, name, { ...router, entryPoints: others });
	}

	private buildRoutes(router: RuntimeInfo<Router>): void {
		const { name, settings, errors } = router;
		const { log, entryPoints, configuration, version } = this.traefik;
		const routerName = { routerName: name };
		this.services.get(qualified(settings.service ?? '', name))?.links.push(name);
		for (const middleware of settings.middlewares ?? []) this.middlewares.get(middleware)?.links.push(name);
		for (const entryPointName of settings.entryPoints!) {
			if (entryPoints[entryPointName]) router.links.push(entryPointName);
			else {
				errors.push(`entryPoint ${goQuote(entryPointName)} doesn't exist`);
				log.add('error', version.isV2 ? errors.at(-1)! : "EntryPoint doesn't exist", { entryPointName, ...routerName });
			}
		}
		if (router.links.length === 0) {
			disable(router, 'no valid entryPoint for this router');
			return log.add('error', version.isV2 ? errors.at(-1)! : 'No valid entryPoint for this router', routerName);
		}
		const certificateResolver = settings.tls?.certResolver;
		if (certificateResolver && !configuration.certificatesResolvers?.[certificateResolver])
			log.add('error', 'Router uses a nonexistent certificate resolver', { certificateResolver, ...routerName });
		const syntax =
			providerOf(name) === 'internal' ? undefined : (settings.ruleSyntax ?? configuration.core?.defaultRuleSyntax);
		const route = attempt((): Route => {
			if (!settings.service) throw new TraefikError('the service is missing on the router');
			const handler = this.chain(
				settings.middlewares ?? [],
				this.serviceHandler(qualified(settings.service, name), []),
				[]
			);
			const test = compileRule(settings.rule ?? '', version.isV2 || syntax === 'v2');
			return { name, priority: settings.priority!, isTls: settings.tls !== undefined, test, handler };
		});
		if (route instanceof TraefikError) disable(router, route.message);
		for (const entryPointName of router.links) {
			if (route instanceof TraefikError) log.add('error', '', { error: route.message, entryPointName, ...routerName });
			else this.routes.set(entryPointName, [...(this.routes.get(entryPointName) ?? []), route]);
		}
	}

	/**
	 * Wraps the handler `last` in the named middlewares.
	 * @param outer the enclosing `chain` middlewares, used to detect cycles
	 * @throws TraefikError
	 */
	private chain(names: readonly string[], last: Handler, outer: readonly string[]): Handler {
		return names.reduceRight((next, name) => {
			const middleware = this.middlewares.get(name);
			if (!middleware) throw new TraefikError(`middleware ${goQuote(name)} does not exist`);
			if (outer.includes(name))
				throw new TraefikError(
					`could not instantiate middleware ${name}: recursion detected in ${[...outer, name].join('->')}`
				);
			this.countHandler();
			const inner = middleware.settings.chain?.middlewares?.map((each) => qualified(each, name));
			const handler = attempt(() =>
				inner
					? nest(() => this.chain(inner, next, [...outer, name]))
					: applyMiddleware(middleware.settings, next, this.traefik.sys)
			);
			if (!(handler instanceof TraefikError)) return handler;
			disable(middleware, handler.message);
			throw handler;
		}, last);
	}

	/**
	 * Builds the request handler for a service.
	 * @param outer the enclosing weighted services, used to detect cycles
	 * @throws TraefikError
	 */
	private serviceHandler(name: string, outer: readonly string[]): Handler {
		const service = this.services.get(name);
		if (providerOf(name) === 'internal') return internalHandler(name, this);
		if (!service) throw new TraefikError(`the service ${goQuote(name)} does not exist`);
		if (outer.includes(name))
			throw new TraefikError(
				`could not instantiate service ${name}: recursion detected in ${[...outer, name].join('->')}`
			);
		this.countHandler();
		const { loadBalancer, weighted } = service.settings;
		if (loadBalancer) {
			const balancer = this.balancers.get(name) ?? new Balancer(name, loadBalancer, this.traefik);
			this.balancers.set(name, balancer);
			return (request) => balancer.handle(request);
		}
		const parts = (weighted?.services ?? []).map(({ name: part = '', weight = 1 }) => ({
			weight,
			handler: nest(() => this.serviceHandler(qualified(part, name), [...outer, name]))
		}));
		const roundRobin = new RoundRobin<(typeof parts)[number]>();
		return function* (request) {
			if (!weighted) return textError(501, `swarmlab does not simulate this kind of Traefik service: ${name}`);
			const part = roundRobin.choose(
				parts.filter(({ weight }) => weight > 0),
				({ weight }) => weight
			);
			return part ? yield* part.handler(request) : textError(503, 'no available server');
		};
	}

	/** Counts a handler against the memory limit, because nested chains can grow exponentially. */
	private countHandler(): void {
		requireMemory(++this.handlers * 4096);
	}
}

function add<Settings>(items: Map<string, RuntimeInfo<Settings>>, name: string, settings: Settings): void {
	items.set(name, { name, settings, errors: [], isDisabled: false, links: [] });
}

function disable(item: RuntimeInfo<unknown>, error: string): void {
	item.isDisabled = true;
	if (!item.errors.includes(error)) item.errors.push(error);
}
