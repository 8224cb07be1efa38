import type { ClusterView } from '../../../core/view/cluster.ts';
import type { Address } from '../../simulation/session/web-page.svelte.ts';

/**
 * Parses the text in the address bar. Returns undefined if it isn't an HTTP or HTTPS URL.
 * @param machine the machine to use if the URL's host isn't one of `machines`
 */
export function parseAddress(
	text: string,
	machines: readonly { name: string; address: string }[],
	machine: string
): Address | undefined {
	let url: URL;
	try {
		// Like a real address bar, accept addresses without a scheme, such as `mgr1:8081`.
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

/** Formats an address as browsers do: without `http://`, the default port or a lone slash. */
export function formatAddress({ machine, host = machine, isSecure, port, path }: Address): string {
	return `${isSecure ? 'https://' : ''}${host}${port === (isSecure ? 443 : 80) ? '' : `:${port}`}${path === '/' ? '' : path}`;
}

/** Adds a user name and password to a URL. Only `%` and URL delimiters are escaped. */
export function withLogin(url: string, user: string, password: string): string {
	const login = `${user}:${password}`.replace(/[%@/?#]/g, encodeURIComponent);
	return url.replace('://', () => `://${login}@`);
}

/** Well-known ports that don't serve HTTP: SSH, mail, databases and message queues. */
const NOT_HTTP = [22, 25, 1433, 3306, 5432, 5672, 6379, 11211, 27017];

/**
 * Returns suggestions for the address bar: sites with simulated visitors first, then each machine's published HTTP
 * ports.
 */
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
			.map(({ port }) => formatAddress({ machine: name, port, isSecure: port === 443, path: '/' }))
	);
	return [...new Set([...named, ...published])];
}
