import type { ServiceSettings, ServiceSummary, ServiceWiring } from '../trace-events.ts';
import { withoutStack } from './stacks.ts';

/** Variables with such names hold addresses. Others, such as a user's name, may only look like a service. */
const ADDRESS = /(^|_)(PG)?(HOST(NAME)?|ADDR(ESS)?|SERVER|URL|URI|DSN|ENDPOINT|UPSTREAM|BACKEND|BROKER)S?$/i;
const URL_HOST = /^[a-z][\w+.:-]*:\/\/(?:.*@)?([\w.-]+)(:\d+)?(?:[/?]|$)/i;
const PLAIN_HOST = /^([\w.-]+)(:\d+)?$/;

/**
 * What a service's settings say about its place in the application. Nobody has seen these links being used.
 * @returns undefined if its settings aren't known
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

/** Only the names and IDs of objects: no path, and no text from a variable or a label. */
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

/** The services that have a name on `client`'s networks. If there's none, the one that was probably meant. */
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
