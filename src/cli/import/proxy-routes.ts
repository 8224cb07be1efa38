import { parseProxyConfig } from '../../core/images/haproxy/config.ts';
import type { Rule } from '../hiding/rule.ts';

/**
 * HAProxy doesn't start without its ports. This is a new file with only these, and with the servers that are in the swarm.
 * @returns undefined if the text isn't a configuration for HAProxy
 */
export function routesOf(text: string, rule: Rule): string | undefined {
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
				.filter(({ host }) => rule.isAddress(host))
				.map(
					({ host, port, checkMs, backup }, n) =>
						` server server${n + 1} ${host}:${port}${checkMs === undefined ? '' : ' check'}${backup ? ' backup' : ''}`
				)
		];
	});
	return `${lines.join('\n')}\n`;
}
