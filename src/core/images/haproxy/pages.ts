import { escapeHtml } from '../../formats/html.ts';
import { reason, type HttpResponse } from '../../formats/http/server.ts';
import { isUsable, type Backend, type ServerState } from './servers.ts';

const TEXTS: Readonly<Record<number, string>> = {
	200: 'Service ready.',
	401: 'You need a valid user and password to access this content.',
	403: 'Request forbidden by administrative rules.',
	404: 'The resource could not be found.',
	429: 'You have sent too many requests in a given amount of time.',
	502: 'The server returned an invalid or incomplete response.',
	503: 'No server is available to handle this request.',
	504: "The server didn't respond in time."
};
const HEADERS = [
	['cache-control', 'no-cache'],
	['content-type', 'text/html']
] as const;

/** Returns HAProxy's built-in page for an HTTP status. */
export function builtInPage(status: number): HttpResponse {
	const title = status === 504 ? 'Gateway Time-out' : reason(status);
	return {
		status,
		reason: title,
		headers: HEADERS,
		body: `<html><body><h1>${status} ${title}</h1>\n${TEXTS[status] ?? ''}\n</body></html>\n`
	};
}

function statusOf({ address, isDisabled, checkMs, isUp }: ServerState): string {
	if (isDisabled || address === undefined) return isDisabled ? 'MAINT' : 'MAINT (resolution)';
	return checkMs === undefined ? 'no check' : isUp ? 'UP' : 'DOWN';
}

/** Renders the `stats uri` page, which lists each server with its status and session count. */
export function statisticsPage(backends: readonly Backend[]): HttpResponse {
	const row = (server: ServerState): string => {
		const cells = [
			server.name,
			`${server.address ?? server.host}:${server.port}`,
			statusOf(server),
			String(server.sessions)
		];
		const colour = isUsable(server) ? '#c0ffc0' : '#ff9090';
		return `<tr style="background:${colour}">${cells.map((cell) => `<td style="padding:.2em .8em">${escapeHtml(cell)}</td>`).join('')}</tr>`;
	};
	const tables = backends
		.filter(({ servers }) => servers.length > 0)
		.map(
			({ section, servers }) =>
				`<h2>${escapeHtml(section.name)}</h2>\n<table>\n<tr><th>Server</th><th>Address</th><th>Status</th><th>Sessions</th></tr>\n${servers.map(row).join('\n')}\n</table>`
		);
	const body = `<!DOCTYPE html>\n<html><head><title>Statistics Report for HAProxy</title></head>\n<body>\n<h1>HAProxy</h1>\n${tables.join('\n')}\n</body></html>\n`;
	return { status: 200, headers: HEADERS, body };
}
