import type { ClusterView } from '../../../core/view/cluster.ts';
import type { Address } from '../../simulation/session/web-page.svelte.ts';

/**
 * What the address bar shows for a URL; undefined if it's none.
 * @param machine stays chosen if the URL has a host name
 */
export function addressIn(
	text: string,
	machines: readonly { name: string; address: string }[],
	machine: string
): Address | undefined {
	let url: URL;
	try {
		// As in a real address bar, `mgr1:8081` needs no scheme.
		url = new URL(/^[\w.-]+(:\d+)?([/?#]|$)/.test(text) ? `http://${text}` : text);
	} catch {
		return undefined;
	}
	const isSecure = url.protocol === 'https:';
	if (!isSecure && url.protocol !== 'http:') return undefined;
	const known = machines.find(({ name, address }) => [name, address].includes(url.hostname));
	return {
		machine: known?.name ?? machine,
		...(!known && { host: url.hostname }),
		isSecure,
		port: Number(url.port || (isSecure ? 443 : 80)),
		path: `${url.pathname}${url.search}`
	};
}

/** An address as browsers show it: without `http://`, the usual port or a lone slash. */
export function addressText({ machine, host = machine, isSecure, port, path }: Address): string {
	return `${isSecure ? 'https://' : ''}${host}${port === (isSecure ? 443 : 80) ? '' : `:${port}`}${path === '/' ? '' : path}`;
}

/** A URL with a user name and a password. Only the characters that would end them early are escaped. */
export function withLogin(url: string, user: string, password: string): string {
	const login = `${user}:${password}`.replace(/[%@/?#]/g, encodeURIComponent);
	return url.replace('://', () => `://${login}@`);
}

/** The usual ports of SSH, mail, databases and queues, which have no pages. */
const NOT_HTTP = [22, 25, 1433, 3306, 5432, 5672, 6379, 11211, 27017];

/** The sites that have had visitors, then each published web port on each machine. */
export function suggestedAddresses(view: ClusterView): string[] {
	const sites = [...view.visitors.keys()];
	const named = sites.filter((site) => /^[a-z]/i.test(site)).map((site) => site.replace('http://', ''));
	const others = [...(view.bestStore()?.services.values() ?? [])]
		.flatMap(({ ports }) => ports)
		.flatMap(({ target, published }) => (NOT_HTTP.includes(target) ? published : []));
	const rank = (port: number): number => sites.findIndex((site) => Number.parseInt(site) === port);
	const published = [...view.machines.values()].flatMap(({ name, ports }) =>
		ports
			.filter(({ port, protocol }) => protocol === 'tcp' && !others.includes(port))
			.sort((a, b) => rank(b.port) - rank(a.port))
			.map(({ port }) => addressText({ machine: name, port, isSecure: port === 443, path: '/' }))
	);
	return [...new Set([...named, ...published])];
}
