import type { Process } from '../../sim/process.ts';
import { isInSubnet } from '../../sim/net/ip-address.ts';
import { canonicalHeader, reason, type HttpResponse } from '../../formats/http/server.ts';
import type { Client } from '../common/proxy/client.ts';
import { withoutHeaders } from '../common/proxy/forward.ts';
import { headerOf, type Header } from '../../formats/http/message.ts';

/** A request on its way through a router's middlewares. */
export interface Request {
	readonly client: Client;
	readonly method: string;
	/** As it came, with the port. */
	host: string;
	path: string;
	query: string;
	/** Without Host. */
	headers: Header[];
	readonly body: string;
	/** For the access log. */
	user?: string;
	serverUrl?: string;
	/** No connection to the server came about, so it's safe to try again. */
	wasNotSent?: boolean;
}

export type Handler = (request: Request) => Process<HttpResponse>;

export const NOT_FOUND = textError(404, '404 page not found');

/** Go's http.Error */
export function textError(status: number, text: string): HttpResponse {
	return {
		status,
		headers: [
			['Content-Type', 'text/plain; charset=utf-8'],
			['X-Content-Type-Options', 'nosniff']
		],
		body: `${text}\n`
	};
}

/** Only the words of the status. */
export function bare(status: number, headers: Header[] = []): HttpResponse {
	return { status, headers, body: reason(status) };
}

export function targetOf({ path, query }: Request): string {
	return query === '' ? path : `${path}?${query}`;
}

export function hostnameOf({ host }: Request): string {
	return host.toLowerCase().replace(/\.?(:\d*)?$/, '');
}

export function schemeOf({ headers }: Request): string {
	return headerOf(headers, 'x-forwarded-proto') ?? 'http';
}

/** An empty value removes the header. */
export function withHeader(headers: readonly Header[], name: string, value: string): Header[] {
	return [...withoutHeaders(headers, name), ...(value === '' ? [] : [[canonicalHeader(name), value] as const])];
}

export function isAmong(address: string, ranges: readonly string[]): boolean {
	return ranges.some((range) => range === address || (/^[\d.]+\/\d+$/.test(range) && isInSubnet(address, range)));
}
