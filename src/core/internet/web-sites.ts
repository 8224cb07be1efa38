import { httpDate, type HttpRequest, type HttpResponse } from '../formats/http/server.ts';
import { escapeText } from '../formats/html.ts';
import type { Notes } from '../sim/notes.ts';
import { nameOf } from './addresses.ts';
import { dockerDownload } from './docker-downloads.ts';
import { download } from './downloads.ts';

/** Sites that redirect their bare domain to the www subdomain. */
const MOVED: Readonly<Record<string, string>> = {
	'docker.com': 'www.docker.com',
	'google.com': 'www.google.com',
	'baidu.com': 'www.baidu.com',
	'wikipedia.org': 'www.wikipedia.org'
};
/** Sites that serve plain HTTP. Nearly all other sites redirect to HTTPS. */
const PLAIN = /^(www\.)?example\.(com|net|org)$|^(neverssl|info\.cern|captive\.apple)\.(com|ch)$/;
/** Services that respond with the client's public IP address. */
const WHAT_IS_MY_ADDRESS =
	/^(ifconfig\.(me|io|co)|icanhazip\.com|(api\.)?ipify\.org|ipinfo\.io|checkip\.amazonaws\.com)$/;
/** The cluster's public IP address, from a range reserved for documentation (RFC 5737). */
const ROUTER_ADDRESS = '203.0.113.42';

/** Handles a request to a simulated public website. Most requests get a redirect or a placeholder page. */
export function respond(
	request: HttpRequest,
	scheme: 'http' | 'https',
	address: string,
	nowMs: number,
	notes: Notes
): HttpResponse {
	const host = (request.headers.get('host') ?? address).replace(/:\d+$/, '').toLowerCase();
	const answer = (status: number, body: string, ...more: [string, string][]): HttpResponse => ({
		status,
		headers: [['Date', httpDate(nowMs)], ['Content-Type', contentType(body)], ...more],
		body
	});
	if (WHAT_IS_MY_ADDRESS.test(host)) return answer(200, `${ROUTER_ADDRESS}\n`);
	const moved = MOVED[host];
	if (moved !== undefined || (scheme === 'http' && !PLAIN.test(host) && nameOf(address) === undefined)) {
		const location = `https://${moved ?? host}${request.target}`;
		return answer(301, page('Moved', `This page is now at ${location}`), ['Location', location]);
	}
	if (!['GET', 'HEAD', 'POST'].includes(request.method)) return answer(405, page('Method not allowed', ''));
	const file =
		request.method === 'GET'
			? (dockerDownload(host + request.target) ?? download(host, request.target, notes))
			: undefined;
	return answer(200, file ?? page(host, `Swarmlab simulates the internet. This page stands for ${host}.`));
}

function contentType(body: string): string {
	return body.startsWith('<') ? 'text/html; charset=utf-8' : 'text/plain; charset=utf-8';
}

function page(title: string, text: string): string {
	return `<!doctype html>\n<title>${escapeText(title)}</title>\n<p>${escapeText(text)}</p>\n`;
}
