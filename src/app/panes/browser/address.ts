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

/** The named sites that have had visitors, then each published port on each machine. */
export function suggestedAddresses({ machines, visitors }: Pick<ClusterView, 'machines' | 'visitors'>): string[] {
	const named = [...visitors.keys()].filter((site) => /^[a-z]/i.test(site)).map((site) => site.replace('http://', ''));
	const published = [...machines.values()].flatMap(({ name, ports }) =>
		ports.map(({ port }) => addressText({ machine: name, port, isSecure: port === 443, path: '/' }))
	);
	return [...new Set([...named, ...published])];
}
