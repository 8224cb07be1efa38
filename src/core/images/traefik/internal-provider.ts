import { CHALLENGE_PATH } from './acme/validation.ts';
import { byName, type DynamicConfiguration, type Middleware, type Router, type Service } from './configuration.ts';
import type { Instance } from './instance.ts';
import { INTERNAL_ENTRY_POINT, portOf } from './static-configuration.ts';

/** The highest router priority. It stands in for Go's maximum int64, which a JavaScript number can't represent. */
export const MAX_PRIORITY = Number.MAX_SAFE_INTEGER;

export const normalize = (name: string): string =>
	name
		.split(/[^\p{L}\p{N}]+/u)
		.filter(Boolean)
		.join('-');

/**
 * Builds the internal routers for the API, ping, ACME challenges and entry point redirects. Source:
 * pkg/provider/traefik/internal.go.
 */
export function internalConfiguration({
	configuration: { api, ping, metrics, certificatesResolvers = {} },
	entryPoints,
	version,
	log
}: Instance): DynamicConfiguration {
	const routers = byName<Router>();
	const middlewares = byName<Middleware>();
	const services: Record<string, Service> = { noop: {} };
	const route = (name: string, path: string, rank: number, entryPoint = INTERNAL_ENTRY_POINT): Router =>
		(routers[name] = {
			entryPoints: [entryPoint],
			service: `${name}@internal`,
			rule: `PathPrefix(\`${path}\`)`,
			priority: MAX_PRIORITY - rank
		});
	if (api) services.api = {};
	if (api && api.dashboard !== false) services.dashboard = {};
	if (api?.insecure) route('api', '/api', 1);
	if (api?.insecure && services.dashboard) {
		route('dashboard', '/', 2).middlewares = ['dashboard_redirect@internal', 'dashboard_stripprefix@internal'];
		middlewares.dashboard_redirect = {
			redirectRegex: { regex: '^(http://[^/]+)/$', replacement: '${1}/dashboard/', permanent: true }
		};
		middlewares.dashboard_stripprefix = { stripPrefix: { prefixes: ['/dashboard/', '/dashboard'] } };
	}
	if (ping) services.ping = {};
	if (ping && !ping.manualRouting) route('ping', '/ping', 0, ping.entryPoint);
	if (metrics && 'prometheus' in metrics) {
		services.prometheus = {};
		route('prometheus', '/metrics', 0);
	}
	const challenged = Object.values(certificatesResolvers).flatMap(({ acme }) => acme?.httpChallenge?.entryPoint || []);
	if (challenged.length > 0) {
		services['acme-http'] = {};
		route('acme-http', CHALLENGE_PATH, 0).entryPoints = [...new Set(challenged)];
	}
	for (const [from, { http }] of Object.entries(entryPoints)) {
		if (!http?.redirections) continue;
		const {
			to = '',
			scheme = 'https',
			permanent = true,
			priority = MAX_PRIORITY - 1
		} = http.redirections.entryPoint ?? {};
		const port = portOf(entryPoints[to] ?? { address: to });
		const fields = { entryPointName: from, providerName: 'internal' };
		if (to === '') log.add('error', 'Unable to create redirection: the entry point or the port is missing', fields);
		else if (port === undefined)
			log.add('error', '', { error: `'to' entry point field references a non-existing entry point: ${to}`, ...fields });
		else {
			const name = normalize(`${from}-to-${to}`);
			const rule = version.isV2 ? 'HostRegexp(`{host:.+}`)' : 'HostRegexp(`^.+$`)';
			routers[name] = {
				entryPoints: [from],
				middlewares: [`redirect-${name}`],
				service: 'noop@internal',
				rule,
				priority
			};
			middlewares[`redirect-${name}`] = { redirectScheme: { scheme, port, permanent } };
		}
	}
	return { http: { routers, middlewares, services } };
}
