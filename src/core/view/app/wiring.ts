import type { ServiceSettings, ServiceSummary, ServiceWiring } from '../../trace-events.ts';
import { withoutStack } from '../stacks.ts';

/**
 * Matches names of variables that hold addresses. Other values, such as user names, may equal a service's name by
 * coincidence.
 */
const ADDRESS = /(^|_)(PG)?(HOST(NAME)?|ADDR(ESS)?|SERVER|URL|URI|DSN|ENDPOINT|UPSTREAM|BACKEND|BROKER)S?$/i;
const URL_HOST = /^[a-z][\w+.:-]*:\/\/(?:.*@)?([\w.-]+)(:\d+)?(?:[/?]|$)/i;
const PLAIN_HOST = /^([\w.-]+)(:\d+)?$/;

/**
 * Infers a service's dependencies, mounts and proxies from its settings, not from observed traffic. Returns undefined
 * if they're unknown.
 */
export function wiringOf(service: ServiceSummary, all: readonly ServiceSummary[]): ServiceWiring | undefined {
	const settings = service.settings?.value;
	if (!settings) return service.wiring;
	return {
		secrets: settings.secrets,
		configs: settings.configs,
		mounts: settings.mounts.flatMap(({ type, source }) => (type !== 'tmpfs' && source !== '' ? source : [])),
		uses: addressesIn(settings).flatMap(({ host, port }) =>
			servicesCalled(host, service, all).map(({ id }) => ({ id, names: [`${host}${port}`] }))
		),
		proxies: proxiesOf(service, settings, all)
	};
}

/** Removes paths and all text taken from variables or labels, leaving only the names and IDs of objects. */
export function withoutValues(wiring: ServiceWiring): ServiceWiring {
	const bare = ({ id }: { id: string }): ServiceWiring['uses'][number] => ({ id, names: [] });
	return {
		secrets: wiring.secrets,
		configs: wiring.configs,
		mounts: wiring.mounts.filter((source) => !/[/\\]/.test(source)),
		uses: wiring.uses.map(bare),
		proxies: wiring.proxies.map(bare)
	};
}

/**
 * Returns the services that `host` refers to for `client`. If there are none, falls back to a service with that short
 * name in the same stack.
 */
function servicesCalled(host: string, client: ServiceSummary, all: readonly ServiceSummary[]): ServiceSummary[] {
	const name = host.replace(/^tasks\./, '');
	const others = all.filter(({ id }) => id !== client.id);
	const found = others.filter(
		(other) =>
			other.name === name || other.networks?.some(({ id, aliases }) => aliases.includes(name) && isOn(client, id))
	);
	return found.length > 0 ? found : others.filter((one) => one.stack === client.stack && withoutStack(one) === name);
}

const isOn = ({ networks = [] }: ServiceSummary, network: string): boolean => networks.some(({ id }) => id === network);

export function addressesIn({ env }: ServiceSettings): { key: string; host: string; port: string }[] {
	return Object.entries(env).flatMap(([name, value]) =>
		(ADDRESS.test(name) ? value.split(value.includes('@') ? /\s+/ : /[\s,]+/) : []).flatMap((part) => {
			const [, host, port = ''] = URL_HOST.exec(part) ?? PLAIN_HOST.exec(part) ?? [];
			return host ? { key: name, host, port } : [];
		})
	);
}

export const isTraefik = ({ image }: { image: string }): boolean => /(^|\/)traefik([:@]|$)/.test(image);

function proxiesOf(
	service: ServiceSummary,
	{ labels }: ServiceSettings,
	all: readonly ServiceSummary[]
): ServiceWiring['proxies'] {
	const enable = labels['traefik.enable']?.toLowerCase();
	const rules = Object.keys(labels).filter((key) => /^traefik\.(http|tcp)\.routers\.[^.]+\.rule$/i.test(key));
	if (enable === 'false' || (enable !== 'true' && rules.length === 0) || isTraefik(service)) return [];
	const names = rules.flatMap((key) =>
		labels[key]!.split('||').map((rule) =>
			[/(?<!!)Host(?:SNI)?\([`"]([^`"]+)/, /(?<!!)Path(?:Prefix)?\([`"]([^`"]+)/]
				.map((matcher) => matcher.exec(rule)?.[1] ?? '')
				.join('')
		)
	);
	return all.filter(isTraefik).map(({ id }) => ({ id, names: [...new Set(names)].filter((name) => name !== '') }));
}
