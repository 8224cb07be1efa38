import { LimitError } from '../../sim/limits/limits.ts';

/** Types for the simulated Traefik settings, as decoded by decode.ts. Durations are in milliseconds. */

type ByName<T> = Record<string, T>;

export interface StaticConfiguration {
	entryPoints?: ByName<EntryPoint>;
	providers?: {
		docker?: DockerSettings;
		swarm?: DockerSettings;
		file?: { directory?: string; filename?: string; watch?: boolean };
	};
	api?: { insecure?: boolean; dashboard?: boolean };
	ping?: { entryPoint?: string; manualRouting?: boolean; terminatingStatusCode?: number };
	log?: { level?: string; format?: string; filePath?: string };
	accessLog?: { filePath?: string; format?: string; addInternals?: boolean; filters?: { statusCodes?: string[] } };
	serversTransport?: {
		insecureSkipVerify?: boolean;
		forwardingTimeouts?: { dialTimeout?: number; responseHeaderTimeout?: number };
	};
	certificatesResolvers?: ByName<{ acme?: AcmeSettings }>;
	core?: { defaultRuleSyntax?: string };
	metrics?: object;
}

export interface AcmeSettings {
	email?: string;
	caServer?: string;
	storage?: string;
	keyType?: string;
	httpChallenge?: { entryPoint?: string; delay?: number };
	tlsChallenge?: { delay?: number };
	dnsChallenge?: object;
}

/** The domain names covered by one certificate. */
export interface Domain {
	main?: string;
	sans?: string[];
}

export interface EntryPoint {
	address?: string;
	asDefault?: boolean;
	forwardedHeaders?: { insecure?: boolean; trustedIPs?: string[] };
	transport?: { lifeCycle?: { requestAcceptGraceTimeout?: number; graceTimeOut?: number } };
	http?: {
		redirections?: { entryPoint?: { to?: string; scheme?: string; permanent?: boolean; priority?: number } };
		middlewares?: string[];
		tls?: RouterTls;
	};
}

export interface DockerSettings {
	endpoint?: string;
	exposedByDefault?: boolean;
	constraints?: string;
	network?: string;
	defaultRule?: string;
	watch?: boolean;
	allowEmptyServices?: boolean;
	refreshSeconds?: number;
	swarmMode?: boolean;
	swarmModeRefreshSeconds?: number;
}

export interface DynamicConfiguration {
	http?: HttpConfiguration;
	tcp?: unknown;
	udp?: unknown;
	tls?: { certificates?: KeyPair[]; stores?: ByName<{ defaultCertificate?: KeyPair }> };
}

export interface HttpConfiguration {
	routers?: ByName<Router>;
	services?: ByName<Service>;
	middlewares?: ByName<Middleware>;
}

export interface KeyPair {
	certFile?: string;
	keyFile?: string;
}

interface RouterTls {
	options?: string;
	certResolver?: string;
	domains?: Domain[];
}

export interface Router {
	entryPoints?: string[];
	middlewares?: string[];
	service?: string;
	rule?: string;
	ruleSyntax?: string;
	priority?: number;
	tls?: RouterTls;
}

export interface Service {
	loadBalancer?: LoadBalancer;
	weighted?: { services?: { name?: string; weight?: number }[] };
}

export interface LoadBalancer {
	sticky?: { cookie?: Cookie };
	/**
	 * The backend servers. With labels, the provider builds each `url` from `scheme`, `port` and the container's address.
	 */
	servers?: { url?: string; weight?: number; scheme?: string; port?: string }[];
	strategy?: string;
	healthCheck?: HealthCheck;
	passHostHeader?: boolean;
}

export interface Cookie {
	name?: string;
	secure?: boolean;
	httpOnly?: boolean;
	sameSite?: string;
	maxAge?: number;
	path?: string;
	domain?: string;
}

export interface HealthCheck {
	scheme?: string;
	path?: string;
	method?: string;
	status?: number;
	port?: number;
	interval?: number;
	timeout?: number;
	hostname?: string;
	headers?: ByName<string>;
}

export interface Middleware {
	addPrefix?: { prefix?: string };
	stripPrefix?: { prefixes?: string[] };
	replacePath?: { path?: string };
	replacePathRegex?: { regex?: string; replacement?: string };
	redirectScheme?: { scheme?: string; port?: string; permanent?: boolean };
	redirectRegex?: { regex?: string; replacement?: string; permanent?: boolean };
	chain?: { middlewares?: string[] };
	basicAuth?: { users?: string[]; usersFile?: string; realm?: string; removeHeader?: boolean; headerField?: string };
	ipAllowList?: IpList;
	ipWhiteList?: IpList;
	retry?: { attempts?: number; initialInterval?: number };
	headers?: Headers;
}

export interface IpList {
	sourceRange?: string[];
	rejectStatusCode?: number;
}

export interface Headers {
	customRequestHeaders?: ByName<string>;
	customResponseHeaders?: ByName<string>;
	stsSeconds?: number;
	stsIncludeSubdomains?: boolean;
	stsPreload?: boolean;
	forceSTSHeader?: boolean;
	frameDeny?: boolean;
	customFrameOptionsValue?: string;
	contentTypeNosniff?: boolean;
	browserXssFilter?: boolean;
	customBrowserXSSValue?: string;
	contentSecurityPolicy?: string;
	referrerPolicy?: string;
	permissionsPolicy?: string;
}

/** A configuration or provider error. The message matches Traefik's. */
export class TraefikError extends Error {
	override name = 'TraefikError';
}

/** Creates an object without a prototype, so that user-chosen keys such as `constructor` are safe. */
export function byName<T>(): ByName<T> {
	return Object.create(null) as ByName<T>;
}

/** Calls `run` and returns its result. A TraefikError is returned instead of thrown. */
export function attempt<T>(run: () => T): T | TraefikError {
	try {
		return run();
	} catch (error) {
		if (error instanceof TraefikError) return error;
		// Also return limit errors, so that one oversized rule or file doesn't stop the whole provider.
		if (error instanceof LimitError) return new TraefikError(error.message);
		throw error;
	}
}

/** Returns the provider part of a qualified name, such as 'swarm' for 'web@swarm'. */
export function providerOf(name: string): string {
	return name.slice(name.lastIndexOf('@') + 1);
}
