import { parseProxyConfig } from '../../core/images/haproxy/config.ts';
import type { Redactor } from '../../core/redaction/redactor.ts';

/**
 * Reduces a HAProxy config to its ports and the servers inside the swarm. We can't mask the whole file, because HAProxy
 * won't start without ports.
 * @returns undefined if `text` isn't a HAProxy config
 */
export function routesOf(text: string, redactor: Redactor): string | undefined {
	const { sections } = parseProxyConfig(text, '');
	if (!sections.some(({ binds }) => binds.length > 0)) return undefined;
	const lines = sections.flatMap(({ binds, mode, balance, defaultBackend, servers }, i) => {
		const backend = sections.findLastIndex(({ name }) => name === defaultBackend);
		return [
			`${binds.length === 0 ? 'backend' : servers.length === 0 ? 'frontend' : 'listen'} proxy${i + 1}`,
			` mode ${mode}`,
			...binds.map((port) => ` bind :${port}`),
			...(backend < 0 ? [] : [` default_backend proxy${backend + 1}`]),
			...(balance === 'roundrobin' ? [] : [` balance ${balance}`]),
			...servers
				.filter(({ host }) => redactor.isAddress(host))
				.map(
					({ host, port, checkMs, backup }, n) =>
						` server server${n + 1} ${host}:${port}${checkMs === undefined ? '' : ' check'}${backup ? ' backup' : ''}`
				)
		];
	});
	return `${lines.join('\n')}\n`;
}
