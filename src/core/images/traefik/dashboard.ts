import { escapeHtml } from '../../formats/html.ts';
import type { HttpResponse } from '../../formats/http/server.ts';
import type { RuntimeInfo, Routing } from './routing.ts';

const STYLE = `body{font-family:system-ui,sans-serif;margin:1.5em}table{border-collapse:collapse}
th,td{padding:.3em .8em;border-bottom:1px solid #ccc;text-align:left;vertical-align:top}`;

/** Renders a simplified, single-page version of Traefik's dashboard. */
export function dashboardPage({ routers, services, middlewares, balancers, traefik }: Routing): HttpResponse {
	const state = ({ errors }: RuntimeInfo<unknown>): string => errors.join('; ') || 'enabled';
	const serversOf = (name: string): string[] =>
		balancers.get(name)?.servers.map(({ url, isUp }) => `${url} (${isUp ? 'UP' : 'DOWN'})`) ??
		(services.get(name)!.settings.loadBalancer?.servers ?? []).map(({ url = '' }) => url);
	const tables = [
		table(
			'Entry points',
			['Name', 'Address'],
			Object.entries(traefik.entryPoints).map(([name, { address = '' }]) => [name, address])
		),
		table(
			'HTTP routers',
			['Name', 'Rule', 'Entry points', 'TLS', 'Middlewares', 'Service', 'Status'],
			[...routers.values()].map((router) => {
				const { rule = '', entryPoints = [], tls, middlewares: used = [], service = '' } = router.settings;
				return [router.name, rule, entryPoints.join(', '), tls ? 'yes' : 'no', used.join(', '), service, state(router)];
			})
		),
		table(
			'HTTP services',
			['Name', 'Servers', 'Routers'],
			[...services.values()].map(({ name, links }) => [name, serversOf(name).join(', '), links.join(', ')])
		),
		table(
			'HTTP middlewares',
			['Name', 'Type', 'Status'],
			[...middlewares.values()].map((each) => [each.name, Object.keys(each.settings).join(', '), state(each)])
		)
	];
	const body = `<!DOCTYPE html>
<html lang="en"><head><title>Traefik dashboard</title><style>${STYLE}</style></head>
<body>
<h1>Traefik ${escapeHtml(traefik.version.text)}</h1>
<p>This is Swarmlab's short version of the dashboard. Reload the page to see changes.</p>
${tables.join('\n')}
</body></html>
`;
	return { status: 200, headers: [['Content-Type', 'text/html; charset=utf-8']], body };
}

function table(title: string, heads: readonly string[], rows: string[][]): string {
	const row = (cells: readonly string[], tag: string): string =>
		`<tr>${cells.map((cell) => `<${tag}>${escapeHtml(cell)}</${tag}>`).join('')}</tr>`;
	const lines = rows.sort((a, b) => (a[0]! < b[0]! ? -1 : 1)).map((cells) => row(cells, 'td'));
	return [`<h2>${title}</h2>`, '<table>', row(heads, 'th'), ...lines, '</table>'].join('\n');
}
